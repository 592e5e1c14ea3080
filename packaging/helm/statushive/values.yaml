image:
  # Required: where you pushed the image that the Dockerfile builds, such as registry.example.com/statushive.
  repository: ""
  # The chart's appVersion when empty.
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

# Three nodes tolerate one failure, and five tolerate two. Two nodes tolerate none.
replicaCount: 3
# To lower replicaCount, first remove the last members from the cluster, then set this to the new count as well.
scaledDownTo: 0

# A Secret of your own with the key cluster-secret (at least 32 characters) and, if you like, admin-password.
# When this is empty, the chart generates both and keeps them across upgrades. Argo CD and `helm template` cannot
# read the earlier values back, so they need existingSecret.
existingSecret: ""
# The first administrator. This value and admin-password take effect at the cluster's first start only.
adminEmail: admin@localhost

# Private ranges that checks and notifications may reach, such as the ranges of your pods and services.
# This takes effect at the first start; later, use `statushivectl settings set allow_targets`.
allowTargets: []
# The address ranges of your Ingress controller. Without them, all visitors share the controller's address and limits.
trustedProxies: []
# The URL for links in alerts and feeds. The Ingress's host when empty.
publicUrl: ""

# Further options of statushived, and what they need.
extraArgs: []
extraEnv: []
extraVolumes: []
extraVolumeMounts: []

service:
  type: ClusterIP
  port: 8080
  annotations: {}

ingress:
  enabled: false
  className: ""
  host: ""
  # The domains of status pages.
  extraHosts: []
  # A Secret with a certificate for all these hosts. Plain HTTP when empty.
  tlsSecretName: ""
  annotations: {}

# One volume for each node. Kubernetes does not let an upgrade change these two.
persistence:
  size: 10Gi
  storageClass: ""

# The number of worker threads follows a CPU limit.
resources:
  requests:
    cpu: 100m
    memory: 256Mi

# These meet the pod security level `restricted`. On OpenShift, set the three IDs to null.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault
  # Ping monitors need this. Kubernetes counts it among the safe sysctls.
  sysctls:
    - name: net.ipv4.ping_group_range
      value: 10001 10001
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]

podAnnotations: {}
podLabels: {}
nodeSelector: {}
tolerations: []
# When empty, the pods prefer different machines.
affinity: {}
topologySpreadConstraints: []
priorityClassName: ""

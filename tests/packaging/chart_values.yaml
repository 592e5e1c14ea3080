# A value for everything that the chart passes on to Kubernetes. tests/packaging/chart.sh lets the API server check them.
image: {repository: localhost/statushive, tag: 20260101, pullPolicy: Always}
imagePullSecrets: [{name: registry}]
publicUrl: https://status.example.com/
extraArgs: [--connections-per-address, 0]
extraEnv: [{name: SSL_CERT_FILE, value: /authorities/ca.pem}]
extraVolumes: [{name: authorities, configMap: {name: authorities}}]
extraVolumeMounts: [{name: authorities, mountPath: /authorities}]
service: {type: NodePort, port: 80, annotations: {example.com/team: operations}}
ingress:
  enabled: true
  className: nginx
  host: " Status.example.com"
  extraHosts: [status.example.org, status.example.com, "*.example.net"]
  tlsSecretName: certificate
  annotations: {example.com/team: operations}
persistence: {size: 1.5Gi, storageClass: fast}
resources: {limits: {cpu: 2, memory: 1Gi}}
podAnnotations: {example.com/team: operations}
podLabels: {team: operations}
nodeSelector: {kubernetes.io/arch: arm64}
tolerations: [{key: dedicated, operator: Exists}]
affinity:
  nodeAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      nodeSelectorTerms: [{matchExpressions: [{key: disk, operator: Exists}]}]
topologySpreadConstraints:
  - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {team: operations}}}
priorityClassName: high

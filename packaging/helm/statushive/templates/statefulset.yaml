{{- $name := include "statushive.name" . }}
{{- $replicas := int .Values.replicaCount }}
{{- $repository := required "image.repository is empty: build the Dockerfile, push the image to your registry, and pass --set image.repository=REGISTRY/statushive" (trim .Values.image.repository) }}
{{- $before := lookup "apps/v1" "StatefulSet" .Release.Namespace $name | dig "spec" "replicas" 0 | int }}
{{- if and (lt $replicas $before) (ne (int .Values.scaledDownTo) $replicas) }}
{{- fail (printf "replicaCount is %d, but %d nodes run, and stopped members still count for the quorum: remove %s-%d and all later ones with `statushivectl member remove`, then pass --set scaledDownTo=%d" $replicas $before $name $replicas $replicas) }}
{{- end }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "statushive.labels" . | nindent 4 }}
spec:
  replicas: {{ $replicas }}
  serviceName: {{ $name }}-nodes
  # No node is ready before the others have started.
  podManagementPolicy: Parallel
  # An update lets a node take its shards back before it stops the next one.
  minReadySeconds: 20
  selector:
    matchLabels: {{- include "statushive.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "statushive.selector" . | nindent 8 }}
        {{- with .Values.podLabels }}{{ toYaml . | nindent 8 }}{{ end }}
      {{- with .Values.podAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      automountServiceAccountToken: false
      # A Service named statushive would otherwise define variables that look like the node's options.
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      securityContext: {{- toYaml .Values.podSecurityContext | nindent 8 }}
      containers:
        - name: statushive
          {{- /* Helm reads a tag of digits as a float, which would print as 2.0260101e+07. */}}
          {{- $tag := .Values.image.tag | default .Chart.AppVersion }}
          image: {{ printf "%s:%s" $repository (kindIs "string" $tag | ternary $tag (int64 $tag) | toString | trim) | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args:
            - --node-name=$(POD_NAME)
            - --cluster=$(POD_NAME){{ include "statushive.addressSuffix" . }}
            - --peers={{ include "statushive.peers" . }}
            {{- range .Values.allowTargets }}
            - {{ printf "--allow-target=%s" . | quote }}
            {{- end }}
            {{- range .Values.trustedProxies }}
            - {{ printf "--trusted-proxy=%s" . | quote }}
            {{- end }}
            {{- with include "statushive.publicUrl" . }}
            - {{ printf "--public-url=%s" . | quote }}
            {{- end }}
            {{- range .Values.extraArgs }}
            - {{ . | quote }}
            {{- end }}
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            - name: STATUSHIVE_CLUSTER_SECRET
              valueFrom:
                secretKeyRef: {name: {{ include "statushive.secretName" . | quote }}, key: cluster-secret}
            - name: STATUSHIVE_ADMIN_EMAIL
              value: {{ .Values.adminEmail | quote }}
            - name: STATUSHIVE_ADMIN_PASSWORD
              valueFrom:
                secretKeyRef: {name: {{ include "statushive.secretName" . | quote }}, key: admin-password, optional: true}
            {{- with .Values.extraEnv }}{{ toYaml . | nindent 12 }}{{ end }}
          ports:
            - {name: http, containerPort: 8080}
            - {name: cluster, containerPort: 7400}
          # A node replays its journal before it answers.
          startupProbe:
            httpGet: {path: /healthz, port: http}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 300
          # Never /readyz here: the loss of the leader would restart all nodes.
          livenessProbe:
            httpGet: {path: /healthz, port: http}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: http}
            periodSeconds: 3
            timeoutSeconds: 3
          {{- if semverCompare ">=1.30.0-0" .Capabilities.KubeVersion.Version }}
          # Proxies need a moment to stop sending requests here. The image has no shell, and `sleep` came with 1.30.
          lifecycle:
            preStop:
              sleep: {seconds: 5}
          {{- end }}
          securityContext: {{- toYaml .Values.securityContext | nindent 12 }}
          resources: {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts:
            - {name: data, mountPath: /data}
            {{- with .Values.extraVolumeMounts }}{{ toYaml . | nindent 12 }}{{ end }}
      affinity:
        {{- if .Values.affinity }}{{ toYaml .Values.affinity | nindent 8 }}{{ else }}
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {{- include "statushive.selector" . | nindent 20 }}
        {{- end }}
      {{- with .Values.extraVolumes }}
      volumes: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- range $field := list "imagePullSecrets" "nodeSelector" "tolerations" "topologySpreadConstraints" "priorityClassName" }}
      {{- with get $.Values $field }}
      {{ $field }}: {{ toJson . }}
      {{- end }}
      {{- end }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ . | quote }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.persistence.size }}

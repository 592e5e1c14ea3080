apiVersion: v1
kind: Service
metadata:
  name: {{ include "statushive.name" . }}-nodes
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "statushive.labels" . | nindent 4 }}
spec:
  clusterIP: None
  # A node becomes ready only after it has found the others.
  publishNotReadyAddresses: true
  selector: {{- include "statushive.selector" . | nindent 4 }}
  ports:
    - {name: cluster, port: 7400, targetPort: cluster}

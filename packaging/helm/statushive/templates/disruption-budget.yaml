{{- if gt (int .Values.replicaCount) 1 }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "statushive.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "statushive.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "statushive.selector" . | nindent 6 }}
{{- end }}

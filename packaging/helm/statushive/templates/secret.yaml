{{- if not .Values.existingSecret }}
{{- $before := (lookup "v1" "Secret" .Release.Namespace (include "statushive.name" .)).data | default dict }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "statushive.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "statushive.labels" . | nindent 4 }}
  annotations:
    # The volumes outlive `helm uninstall`, and so must the password that belongs to their data.
    helm.sh/resource-policy: keep
data:
  cluster-secret: {{ get $before "cluster-secret" | default (randAlphaNum 48 | b64enc) | quote }}
  admin-password: {{ get $before "admin-password" | default (randAlphaNum 24 | b64enc) | quote }}
{{- end }}

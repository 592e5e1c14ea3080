{{- if .Values.ingress.enabled }}
{{- $first := required "ingress.host is empty: set it to the dashboard's host name, such as status.example.com" (trim .Values.ingress.host) }}
{{- $hosts := list }}
{{- range prepend .Values.ingress.extraHosts $first }}
{{- $hosts = append $hosts (. | trim | lower) | compact | uniq }}
{{- end }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ include "statushive.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "statushive.labels" . | nindent 4 }}
  {{- with .Values.ingress.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ . | quote }}
  {{- end }}
  {{- with .Values.ingress.tlsSecretName }}
  tls:
    - secretName: {{ . | quote }}
      hosts: {{ toJson $hosts }}
  {{- end }}
  rules:
    {{- range $hosts }}
    - host: {{ . | quote }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: {{ include "statushive.name" $ }}
                port: {name: http}
    {{- end }}
{{- end }}

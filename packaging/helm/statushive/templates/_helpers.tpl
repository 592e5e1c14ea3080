{{/* At most 52 characters: Kubernetes appends 11 to a StatefulSet's name for a label, which may have 63. */}}
{{- define "statushive.name" -}}
{{- $name := contains "statushive" .Release.Name | ternary .Release.Name (printf "%s-statushive" .Release.Name) -}}
{{- $name | replace "." "-" | trunc 52 | trimSuffix "-" -}}
{{- end -}}

{{- define "statushive.secretName" -}}
{{- .Values.existingSecret | default (include "statushive.name" .) -}}
{{- end -}}

{{/* No version here: an upgrade cannot change a selector (helm/charts#7803). */}}
{{- define "statushive.selector" -}}
app.kubernetes.io/name: statushive
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end -}}

{{- define "statushive.labels" -}}
{{ include "statushive.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" }}
{{- end -}}

{{/* What follows a pod's name in its address. The pod's search list adds the cluster's domain, whatever it is. */}}
{{- define "statushive.addressSuffix" -}}
.{{ include "statushive.name" . }}-nodes.{{ .Release.Namespace }}.svc:7400
{{- end -}}

{{- define "statushive.peers" -}}
{{- range $ordinal := until (int .Values.replicaCount) -}}
{{ if $ordinal }},{{ end }}{{ include "statushive.name" $ }}-{{ $ordinal }}{{ include "statushive.addressSuffix" $ }}
{{- end -}}
{{- end -}}

{{- define "statushive.publicUrl" -}}
{{- if trim .Values.publicUrl -}}
{{ trim .Values.publicUrl }}
{{- else if .Values.ingress.enabled -}}
http{{ if .Values.ingress.tlsSecretName }}s{{ end }}://{{ .Values.ingress.host | trim | lower }}
{{- end -}}
{{- end -}}

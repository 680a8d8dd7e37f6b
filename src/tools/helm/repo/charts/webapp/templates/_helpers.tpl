{{/* The name of the objects: RELEASE-webapp, or just RELEASE if that already contains "webapp". */}}
{{- define "webapp.fullname" -}}
{{- ternary .Release.Name (printf "%s-webapp" .Release.Name) (contains "webapp" .Release.Name) | trunc 52 | trimSuffix "-" }}
{{- end }}

{{/* The labels that select the pods. They never change during an upgrade. */}}
{{- define "webapp.selectorLabels" -}}
app.kubernetes.io/name: webapp
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{/* The labels of every object. */}}
{{- define "webapp.labels" -}}
{{ include "webapp.selectorLabels" . }}
app.kubernetes.io/version: {{ quote .Chart.AppVersion }}
helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version | replace "+" "_" }}
{{- end }}

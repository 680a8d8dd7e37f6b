{{/* The name of the objects: RELEASE-hello, or just RELEASE if that already contains "hello". */}}
{{- define "hello.fullname" -}}
{{- ternary .Release.Name (printf "%s-hello" .Release.Name) (contains "hello" .Release.Name) | trunc 52 | trimSuffix "-" }}
{{- end }}

{{/* The labels that select the pods. They never change during an upgrade. */}}
{{- define "hello.selectorLabels" -}}
app.kubernetes.io/name: hello
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{/* The labels of every object. */}}
{{- define "hello.labels" -}}
{{ include "hello.selectorLabels" . }}
app.kubernetes.io/version: {{ quote .Chart.AppVersion }}
helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version | replace "+" "_" }}
{{- end }}

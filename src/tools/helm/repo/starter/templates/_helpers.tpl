{{/*
This file defines named templates, which the other files use with "include".
Helm creates no objects from a file whose name starts with an underscore.
*/}}

{{/* The application's name. A label value can have at most 63 characters. */}}
{{- define "<CHARTNAME>.name" -}}
{{- .Values.nameOverride | default .Chart.Name | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* The name of the objects: RELEASE-CHART, or just RELEASE if that already contains the chart's name. */}}
{{- define "<CHARTNAME>.fullname" -}}
{{- $application := .Values.nameOverride | default .Chart.Name }}
{{- $name := .Release.Name }}
{{- if not (contains $application $name) }}
{{- $name = printf "%s-%s" $name $application }}
{{- end }}
{{- .Values.fullnameOverride | default $name | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* The chart's name and version as a label value, which can't contain a plus sign. */}}
{{- define "<CHARTNAME>.chart" -}}
{{- printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* The labels that select the pods. A Deployment's selector is immutable, so they leave out the versions. */}}
{{- define "<CHARTNAME>.selectorLabels" -}}
app.kubernetes.io/name: {{ include "<CHARTNAME>.name" . }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{/* The labels of every object. */}}
{{- define "<CHARTNAME>.labels" -}}
helm.sh/chart: {{ include "<CHARTNAME>.chart" . }}
{{ include "<CHARTNAME>.selectorLabels" . }}
{{- with .Chart.AppVersion }}
app.kubernetes.io/version: {{ quote . }}
{{- end }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{/* The ServiceAccount that the pods run as. */}}
{{- define "<CHARTNAME>.serviceAccountName" -}}
{{- if .Values.serviceAccount.name }}
{{- .Values.serviceAccount.name }}
{{- else if .Values.serviceAccount.create }}
{{- include "<CHARTNAME>.fullname" . }}
{{- else -}}
default
{{- end }}
{{- end }}

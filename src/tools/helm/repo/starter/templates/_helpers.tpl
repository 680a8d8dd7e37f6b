{{- /*
Helm makes no object from a file whose name starts with "_". This one holds the
names and labels that the other files share. To use one, write:

  {{ include "<CHARTNAME>.fullname" . }}

A label value or a Service name has at most 63 characters and can't end in "-".
*/ -}}

{{- /* The application's name, which is the same in every release. */ -}}
{{- define "<CHARTNAME>.name" -}}
  {{- or .Values.nameOverride .Chart.Name | trunc 63 | trimSuffix "-" -}}
{{- end -}}

{{- /* The objects' name. With the release in it, you can install the chart twice in one namespace. */ -}}
{{- define "<CHARTNAME>.fullname" -}}
  {{- $application := or .Values.nameOverride .Chart.Name -}}
  {{- $suffix := contains $application .Release.Name | ternary "" (print "-" $application) -}}
  {{- or .Values.fullnameOverride (print .Release.Name $suffix) | trunc 63 | trimSuffix "-" -}}
{{- end -}}

{{- /* The pods' ServiceAccount: the one you name, the chart's own, or the namespace's default. */ -}}
{{- define "<CHARTNAME>.serviceAccountName" -}}
  {{- $own := and .Values.serviceAccount.create (include "<CHARTNAME>.fullname" .) -}}
  {{- coalesce .Values.serviceAccount.name $own "default" -}}
{{- end -}}

{{- /* The chart and its version as a label value, which can't contain "+". */ -}}
{{- define "<CHARTNAME>.chart" -}}
  {{- print .Chart.Name "-" (replace "+" "_" .Chart.Version) | trunc 63 | trimSuffix "-" -}}
{{- end -}}

{{- /* The labels that select this release's pods. A Deployment's selector can't change, so add no version here. */ -}}
{{- define "<CHARTNAME>.selectorLabels" -}}
app.kubernetes.io/instance: {{ toYaml .Release.Name }}
app.kubernetes.io/name: {{ include "<CHARTNAME>.name" . | toYaml }}
{{- end -}}

{{- /* The labels of every object. Add your own here, one per line. */ -}}
{{- define "<CHARTNAME>.labels" -}}
{{ include "<CHARTNAME>.selectorLabels" . }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ include "<CHARTNAME>.chart" . }}
{{- with .Chart.AppVersion }}
app.kubernetes.io/version: {{ quote . }}
{{- end }}
{{- end -}}

{{- /* The pods' identity for the API server. To give them permissions, bind a Role to it. */ -}}
{{- $account := .Values.serviceAccount -}}
{{- if $account.create -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "<CHARTNAME>.serviceAccountName" . }}
  labels: {{- include "<CHARTNAME>.labels" . | nindent 4 }}
  {{- if $account.annotations }}
  annotations: {{- toYaml $account.annotations | nindent 4 }}
  {{- end }}
automountServiceAccountToken: {{ $account.automount }}
{{- end }}

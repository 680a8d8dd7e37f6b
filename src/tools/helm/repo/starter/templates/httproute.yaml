{{- /* The HTTPRoute takes its rules from the values, and adds the Service to each rule as its backend. */ -}}
{{- $route := .Values.httpRoute -}}
{{- if $route.enabled -}}
{{- $name := include "<CHARTNAME>.fullname" . -}}
{{- $backend := dict "name" $name "port" (int .Values.service.port) "weight" 1 -}}
{{- $rules := list -}}
{{- range $rule := $route.rules -}}
  {{- $rules = append $rules (set (pick $rule "matches" "filters") "backendRefs" (list $backend)) -}}
{{- end -}}
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: {{ $name }}
  labels: {{- include "<CHARTNAME>.labels" . | nindent 4 }}
  {{- if $route.annotations }}
  annotations: {{- toYaml $route.annotations | nindent 4 }}
  {{- end }}
spec:
  {{- range $field, $value := dict "hostnames" $route.hostnames "parentRefs" $route.parentRefs "rules" $rules }}
    {{- if $value }}{{ dict $field $value | toYaml | nindent 2 }}{{ end }}
  {{- end }}
{{- end }}

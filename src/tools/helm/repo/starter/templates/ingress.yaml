{{- /* The Ingress takes its hosts and paths from the values, and adds the Service to each path as its backend. */ -}}
{{- $ingress := .Values.ingress -}}
{{- if $ingress.enabled -}}
{{- $name := include "<CHARTNAME>.fullname" . -}}
{{- $backend := dict "service" (dict "name" $name "port" (dict "number" (int .Values.service.port))) -}}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ $name }}
  labels: {{- include "<CHARTNAME>.labels" . | nindent 4 }}
  {{- if $ingress.annotations }}
  annotations: {{- toYaml $ingress.annotations | nindent 4 }}
  {{- end }}
spec:
  rules:
    {{- range $site := $ingress.hosts }}
    - host: {{ quote $site.host }}
      http:
        paths:
          {{- range $path := $site.paths }}
          - {{ pick $path "path" "pathType" | toYaml | indent 12 | trim }}
            backend: {{- toYaml $backend | nindent 14 }}
          {{- end }}
    {{- end }}
  {{- range $field, $value := dict "ingressClassName" $ingress.className "tls" $ingress.tls }}
    {{- if $value }}{{ dict $field $value | toYaml | nindent 2 }}{{ end }}
  {{- end }}
{{- end }}

{{- /* The autoscaler resizes the Deployment to keep the pods' usage near each target, in percent of their requests. */ -}}
{{- $scaling := .Values.autoscaling -}}
{{- if $scaling.enabled -}}
{{- $name := include "<CHARTNAME>.fullname" . -}}
{{- $targets := dict "cpu" $scaling.targetCPUUtilizationPercentage "memory" $scaling.targetMemoryUtilizationPercentage -}}
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: {{ $name }}
  labels: {{- include "<CHARTNAME>.labels" . | nindent 4 }}
spec:
  minReplicas: {{ $scaling.minReplicas }}
  maxReplicas: {{ $scaling.maxReplicas }}
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: {{ $name }}
  metrics:
    {{- range $resource, $percent := $targets }}
    {{- if not $percent }}{{ continue }}{{ end }}
    - type: Resource
      resource:
        name: {{ $resource }}
        target:
          type: Utilization
          averageUtilization: {{ $percent }}
    {{- end }}
{{- end }}

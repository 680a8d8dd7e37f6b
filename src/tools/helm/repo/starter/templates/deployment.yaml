{{- /*
The Deployment runs the application's pods.

Many values go into it unchanged. $podFields and $containerFields collect them,
and the two loops at the end write those that aren't empty. To pass on another
one, such as "env", add its name here and set it in values.yaml.
*/ -}}
{{- $containerFields := pick .Values "livenessProbe" "readinessProbe" "resources" "securityContext" "volumeMounts" -}}
{{- $podFields := pick .Values "affinity" "imagePullSecrets" "nodeSelector" "tolerations" "volumes" -}}
{{- $podFields = set $podFields "securityContext" .Values.podSecurityContext -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "<CHARTNAME>.fullname" . }}
  labels: {{- include "<CHARTNAME>.labels" . | nindent 4 }}
spec:
  selector:
    matchLabels: {{- include "<CHARTNAME>.selectorLabels" . | nindent 6 }}
  {{- if .Values.autoscaling.enabled }}
  # The autoscaler sets the number of pods. A number here would reset it with each upgrade.
  {{- else }}
  replicas: {{ .Values.replicaCount }}
  {{- end }}
  template:
    metadata:
      labels: {{- include "<CHARTNAME>.labels" . | nindent 8 }}
        {{- range $key, $value := .Values.podLabels }}
        {{ toYaml $key }}: {{ toYaml $value }}
        {{- end }}
      {{- if .Values.podAnnotations }}
      annotations: {{- toYaml .Values.podAnnotations | nindent 8 }}
      {{- end }}
    spec:
      serviceAccountName: {{ include "<CHARTNAME>.serviceAccountName" . }}
      containers:
        - name: {{ .Chart.Name }}
          image: "{{ .Values.image.repository }}:{{ or .Values.image.tag .Chart.AppVersion }}"
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          ports:
            {{- /* The Service and the probes refer to this port by its name. */}}
            - name: http
              containerPort: {{ .Values.service.port }}
              protocol: TCP
          {{- range $field, $value := $containerFields }}
            {{- if $value }}{{ dict $field $value | toYaml | nindent 10 }}{{ end }}
          {{- end }}
      {{- range $field, $value := $podFields }}
        {{- if $value }}{{ dict $field $value | toYaml | nindent 6 }}{{ end }}
      {{- end }}

apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "hello.fullname" . }}
  labels:
    {{- include "hello.labels" . | nindent 4 }}
data:
  index.html: |
    {{- printf "%s\nchart %s, nginx %v" .Values.message .Chart.Version (.Values.image.tag | default .Chart.AppVersion) | nindent 4 }}

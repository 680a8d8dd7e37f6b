{{- with .Values.password }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $.Release.Name }}-redis
data:
  password: {{ toString . | b64enc | quote }}
{{- end }}

apiVersion: charts.tabernetes.example/v1
kind: CronTab
metadata:
  name: {{ .Release.Name }}
spec:
  schedule: {{ quote .Values.schedule }}
  command: {{ quote .Values.command }}

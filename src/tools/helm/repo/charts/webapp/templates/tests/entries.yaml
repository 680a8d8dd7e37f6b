{{- /* "helm test" creates this pod. The test passes if the pod exits with code 0. */}}
apiVersion: v1
kind: Pod
metadata:
  name: {{ include "webapp.fullname" . }}-test
  annotations:
    helm.sh/hook: test
spec:
  restartPolicy: Never
  containers:
    - name: test
      image: busybox:1.36
      command: [wget, -O, "-", "http://{{ include "webapp.fullname" . }}:{{ .Values.service.port }}/entries"]

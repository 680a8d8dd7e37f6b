apiVersion: v1
kind: Pod
metadata:
  name: canteen
  labels:
    app: canteen
spec:
  containers:
    - name: web
      image: nginx:1.27

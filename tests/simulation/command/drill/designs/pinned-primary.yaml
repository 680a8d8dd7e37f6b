apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: kv
spec:
  replicas: 3
  selector:
    matchLabels:
      app: kv
  serviceName: kv
  template:
    metadata:
      labels:
        app: kv
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: kv
      containers:
        - name: kv
          image: registry.example.com/kv:1.4.2
          ports:
            - name: http
              containerPort: 8080
          readinessProbe:
            httpGet:
              path: /ready
              port: 8080
            initialDelaySeconds: 5
            periodSeconds: 5
---
apiVersion: v1
kind: Service
metadata:
  name: kv
spec:
  selector:
    app: kv
  ports:
    - name: http
      port: 80
      targetPort: 8080
  clusterIP: None
---
apiVersion: v1
kind: Service
metadata:
  name: kv-primary
spec:
  selector:
    app: kv
    statefulset.kubernetes.io/pod-name: kv-0
  ports:
    - name: http
      port: 80
      targetPort: 8080
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: kv
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: kv

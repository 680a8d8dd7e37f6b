apiVersion: apps/v1
kind: Deployment
metadata:
  name: flags
spec:
  replicas: 2
  selector:
    matchLabels:
      app: flags
  template:
    metadata:
      labels:
        app: flags
    spec:
      containers:
        - name: flags
          image: registry.example.com/flags:1.4.2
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
  name: flags
spec:
  selector:
    app: flags
  ports:
    - name: http
      port: 80
      targetPort: 8080
  internalTrafficPolicy: Local
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: flags
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: flags
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 3
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
        - name: web
          image: registry.example.com/web:1.4.2
          ports:
            - name: http
              containerPort: 8080
          readinessProbe:
            httpGet:
              path: /ready
              port: 8080
            initialDelaySeconds: 5
            periodSeconds: 5
          env:
            - name: FLAGS_URL
              value: http://flags
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector:
    app: web
  ports:
    - name: http
      port: 80
      targetPort: 8080
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: web
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: web

apiVersion: apps/v1
kind: Deployment
metadata:
  name: s60
spec:
  replicas: 1
  selector:
    matchLabels:
      app: s60
  template:
    metadata:
      labels:
        app: s60
    spec:
      containers:
        - name: c
          image: nginx:1.27
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - -c
                  - sleep 60
          readinessProbe:
            tcpSocket:
              port: 80
            initialDelaySeconds: 20
            periodSeconds: 1
      terminationGracePeriodSeconds: 90
---
apiVersion: v1
kind: Service
metadata:
  name: s60
spec:
  selector:
    app: s60
  ports:
    - port: 80
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: s1m
spec:
  replicas: 1
  selector:
    matchLabels:
      app: s1m
  template:
    metadata:
      labels:
        app: s1m
    spec:
      containers:
        - name: c
          image: nginx:1.27
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - -c
                  - sleep 1m
          readinessProbe:
            tcpSocket:
              port: 80
            initialDelaySeconds: 20
            periodSeconds: 1
      terminationGracePeriodSeconds: 90
---
apiVersion: v1
kind: Service
metadata:
  name: s1m
spec:
  selector:
    app: s1m
  ports:
    - port: 80
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: senv
spec:
  replicas: 1
  selector:
    matchLabels:
      app: senv
  template:
    metadata:
      labels:
        app: senv
    spec:
      containers:
        - name: c
          image: nginx:1.27
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - -c
                  - sleep $WAIT
          readinessProbe:
            tcpSocket:
              port: 80
            initialDelaySeconds: 20
            periodSeconds: 1
          env:
            - name: WAIT
              value: '60'
      terminationGracePeriodSeconds: 90
---
apiVersion: v1
kind: Service
metadata:
  name: senv
spec:
  selector:
    app: senv
  ports:
    - port: 80

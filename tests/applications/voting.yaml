# Votes go through Redis and a worker into PostgreSQL, shaped like Docker's voting app. All addresses are built into the images.
apiVersion: apps/v1
kind: Deployment
metadata: {name: vote}
spec:
  selector: {matchLabels: {app: vote}}
  template:
    metadata: {labels: {app: vote}}
    spec:
      containers:
      - name: main
        image: dockersamples/examplevotingapp_vote
        ports: [{containerPort: 80}]
---
apiVersion: v1
kind: Service
metadata: {name: vote}
spec: {type: NodePort, selector: {app: vote}, ports: [{port: 8080, targetPort: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: redis}
spec:
  selector: {matchLabels: {app: redis}}
  template:
    metadata: {labels: {app: redis}}
    spec:
      containers:
      - name: main
        image: redis:alpine
        ports: [{containerPort: 6379}]
        volumeMounts: [{name: data, mountPath: /data}]
      volumes: [{name: data, emptyDir: {}}]
---
apiVersion: v1
kind: Service
metadata: {name: redis}
spec: {selector: {app: redis}, ports: [{port: 6379}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: worker}
spec:
  selector: {matchLabels: {app: worker}}
  template:
    metadata: {labels: {app: worker}}
    spec:
      containers:
      - name: main
        image: dockersamples/examplevotingapp_worker
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers:
      - name: main
        image: postgres:15-alpine
        ports: [{containerPort: 5432}]
        env:
        - {name: POSTGRES_USER, value: "postgres"}
        - {name: POSTGRES_PASSWORD, value: "postgres"}
        volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]
        readinessProbe: {exec: {command: [pg_isready, -U, postgres]}}
      volumes: [{name: data, emptyDir: {}}]
---
apiVersion: v1
kind: Service
metadata: {name: db}
spec: {selector: {app: db}, ports: [{port: 5432}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: result}
spec:
  selector: {matchLabels: {app: result}}
  template:
    metadata: {labels: {app: result}}
    spec:
      containers:
      - name: main
        image: dockersamples/examplevotingapp_result
        ports: [{containerPort: 80}]
---
apiVersion: v1
kind: Service
metadata: {name: result}
spec: {type: NodePort, selector: {app: result}, ports: [{port: 8081, targetPort: 80}]}

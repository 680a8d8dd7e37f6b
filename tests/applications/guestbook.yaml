# A guestbook on a Redis leader and its follower, shaped like Kubernetes' tutorial.
apiVersion: apps/v1
kind: Deployment
metadata: {name: redis-leader}
spec:
  selector: {matchLabels: {app: redis-leader}}
  template:
    metadata: {labels: {app: redis-leader}}
    spec:
      containers:
      - name: main
        image: docker.io/redis:6.0.5
        ports: [{containerPort: 6379}]
---
apiVersion: v1
kind: Service
metadata: {name: redis-leader}
spec: {selector: {app: redis-leader}, ports: [{port: 6379}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: redis-follower}
spec:
  selector: {matchLabels: {app: redis-follower}}
  template:
    metadata: {labels: {app: redis-follower}}
    spec:
      containers:
      - name: main
        image: us-docker.pkg.dev/google-samples/containers/gke/gb-redis-follower:v2
        ports: [{containerPort: 6379}]
---
apiVersion: v1
kind: Service
metadata: {name: redis-follower}
spec: {selector: {app: redis-follower}, ports: [{port: 6379}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: frontend}
spec:
  replicas: 2
  selector: {matchLabels: {app: frontend}}
  template:
    metadata: {labels: {app: frontend}}
    spec:
      containers:
      - name: main
        image: us-docker.pkg.dev/google-samples/containers/gke/gb-frontend:v5
        ports: [{containerPort: 80}]
        env:
        - {name: GET_HOSTS_FROM, value: "dns"}
---
apiVersion: v1
kind: Service
metadata: {name: frontend}
spec: {selector: {app: frontend}, ports: [{port: 80}]}

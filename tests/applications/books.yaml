# Book reviews in three versions behind one Service, shaped like Bookinfo. Only v2 and v3 ask for ratings.
apiVersion: apps/v1
kind: Deployment
metadata: {name: productpage-v1}
spec:
  selector: {matchLabels: {app: productpage, version: v1}}
  template:
    metadata: {labels: {app: productpage, version: v1}}
    spec:
      containers:
      - name: main
        image: docker.io/istio/examples-bookinfo-productpage-v1:1.20.2
        ports: [{containerPort: 9080}]
        securityContext: {runAsUser: 1000}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: details-v1}
spec:
  selector: {matchLabels: {app: details, version: v1}}
  template:
    metadata: {labels: {app: details, version: v1}}
    spec:
      containers:
      - name: main
        image: docker.io/istio/examples-bookinfo-details-v1:1.20.2
        ports: [{containerPort: 9080}]
        securityContext: {runAsUser: 1000}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: ratings-v1}
spec:
  selector: {matchLabels: {app: ratings, version: v1}}
  template:
    metadata: {labels: {app: ratings, version: v1}}
    spec:
      containers:
      - name: main
        image: docker.io/istio/examples-bookinfo-ratings-v1:1.20.2
        ports: [{containerPort: 9080}]
        securityContext: {runAsUser: 1000}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: reviews-v1}
spec:
  selector: {matchLabels: {app: reviews, version: v1}}
  template:
    metadata: {labels: {app: reviews, version: v1}}
    spec:
      containers:
      - name: main
        image: docker.io/istio/examples-bookinfo-reviews-v1:1.20.2
        ports: [{containerPort: 9080}]
        securityContext: {runAsUser: 1000}
        env:
        - {name: LOG_DIR, value: "/tmp/logs"}
        volumeMounts: [{name: data, mountPath: /tmp}]
      volumes: [{name: data, emptyDir: {}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: reviews-v2}
spec:
  selector: {matchLabels: {app: reviews, version: v2}}
  template:
    metadata: {labels: {app: reviews, version: v2}}
    spec:
      containers:
      - name: main
        image: docker.io/istio/examples-bookinfo-reviews-v2:1.20.2
        ports: [{containerPort: 9080}]
        securityContext: {runAsUser: 1000}
        env:
        - {name: LOG_DIR, value: "/tmp/logs"}
        volumeMounts: [{name: data, mountPath: /tmp}]
      volumes: [{name: data, emptyDir: {}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: reviews-v3}
spec:
  selector: {matchLabels: {app: reviews, version: v3}}
  template:
    metadata: {labels: {app: reviews, version: v3}}
    spec:
      containers:
      - name: main
        image: docker.io/istio/examples-bookinfo-reviews-v3:1.20.2
        ports: [{containerPort: 9080}]
        securityContext: {runAsUser: 1000}
        env:
        - {name: LOG_DIR, value: "/tmp/logs"}
        volumeMounts: [{name: data, mountPath: /tmp}]
      volumes: [{name: data, emptyDir: {}}]
---
apiVersion: v1
kind: Service
metadata: {name: productpage}
spec: {selector: {app: productpage}, ports: [{port: 9080}]}
---
apiVersion: v1
kind: Service
metadata: {name: details}
spec: {selector: {app: details}, ports: [{port: 9080}]}
---
apiVersion: v1
kind: Service
metadata: {name: ratings}
spec: {selector: {app: ratings}, ports: [{port: 9080}]}
---
apiVersion: v1
kind: Service
metadata: {name: reviews}
spec: {selector: {app: reviews}, ports: [{port: 9080}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: books}
spec:
  ingressClassName: nginx
  rules:
  - host: books.example.com
    http:
      paths:
      - {path: /productpage, pathType: Exact, backend: {service: {name: productpage, port: {number: 9080}}}}

# Two podinfos behind an Ingress with TLS. Needs the add-on ingress, and a Secret site for site.example.com.
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: main
        image: ghcr.io/stefanprodan/podinfo:6.7.1
        ports: [{containerPort: 9898}]
        command: [./podinfo, --port=9898, --level=info, "--backend-url=http://api:9898/echo"]
        readinessProbe: {exec: {command: [podcli, check, http, "localhost:9898/readyz"]}}
        livenessProbe: {exec: {command: [podcli, check, http, "localhost:9898/healthz"]}}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 9898}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: api}
spec:
  selector: {matchLabels: {app: api}}
  template:
    metadata: {labels: {app: api}}
    spec:
      containers:
      - name: main
        image: ghcr.io/stefanprodan/podinfo:6.7.1
        ports: [{containerPort: 9898}]
        command: [./podinfo, --port=9898, --level=info]
        readinessProbe: {exec: {command: [podcli, check, http, "localhost:9898/readyz"]}}
        livenessProbe: {exec: {command: [podcli, check, http, "localhost:9898/healthz"]}}
---
apiVersion: v1
kind: Service
metadata: {name: api}
spec: {selector: {app: api}, ports: [{port: 9898}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: site}
spec:
  ingressClassName: nginx
  tls: [{hosts: [site.example.com], secretName: site}]
  rules:
  - host: site.example.com
    http:
      paths:
      - {path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 9898}}}}
      - {path: /api, pathType: Prefix, backend: {service: {name: api, port: {number: 9898}}}}

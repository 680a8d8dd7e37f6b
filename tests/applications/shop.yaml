# A shop with ten services, Redis and simulated customers. Each service is a stand-in that calls the addresses in its environment variables.
# The names, images, ports and variables are those of Google's Online Boutique demo.
#   curl worker-1:30081
#   kubectl scale deploy/cartservice --replicas=0
#   kubectl logs deploy/frontend
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: frontend
spec:
  selector:
    matchLabels: {app: frontend}
  template:
    metadata:
      labels: {app: frontend}
    spec:
      securityContext: {runAsNonRoot: true, runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000}
      containers:
      - name: main
        image: us-central1-docker.pkg.dev/google-samples/microservices-demo/frontend:v0.10.2
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        resources:
          requests: {cpu: 50m, memory: 64Mi}
          limits: {cpu: 200m, memory: 128Mi}
        ports:
        - containerPort: 8080
        readinessProbe:
          httpGet: {path: /_healthz, port: 8080}
        livenessProbe:
          httpGet: {path: /_healthz, port: 8080}
        env:
        - {name: PORT, value: "8080"}
        - {name: AD_SERVICE_ADDR, value: "adservice:9555"}
        - {name: CART_SERVICE_ADDR, value: "cartservice:7070"}
        - {name: CHECKOUT_SERVICE_ADDR, value: "checkoutservice:5050"}
        - {name: CURRENCY_SERVICE_ADDR, value: "currencyservice:7000"}
        - {name: PRODUCTCATALOG_SERVICE_ADDR, value: "productcatalogservice:3550"}
        - {name: RECOMMENDATION_SERVICE_ADDR, value: "recommendationservice:8080"}
        - {name: SHIPPING_SERVICE_ADDR, value: "shippingservice:50051"}
---
apiVersion: v1
kind: Service
metadata:
  name: frontend
spec:
  type: LoadBalancer
  selector: {app: frontend}
  ports:
  - {name: http, port: 80, targetPort: 8080, nodePort: 30081}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: adservice
spec:
  selector:
    matchLabels: {app: adservice}
  template:
    metadata:
      labels: {app: adservice}
    spec:
      securityContext: {runAsNonRoot: true, runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000}
      containers:
      - name: main
        image: us-central1-docker.pkg.dev/google-samples/microservices-demo/adservice:v0.10.2
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        resources:
          requests: {cpu: 50m, memory: 64Mi}
          limits: {cpu: 200m, memory: 128Mi}
        ports:
        - containerPort: 9555
        readinessProbe:
          grpc: {port: 9555}
        livenessProbe:
          grpc: {port: 9555}
        env:
        - {name: PORT, value: "9555"}
---
apiVersion: v1
kind: Service
metadata:
  name: adservice
spec:
  type: ClusterIP
  selector: {app: adservice}
  ports:
  - {name: grpc, port: 9555}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: cartservice
spec:
  selector:
    matchLabels: {app: cartservice}
  template:
    metadata:
      labels: {app: cartservice}
    spec:
      securityContext: {runAsNonRoot: true, runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000}
      containers:
      - name: main
        image: us-central1-docker.pkg.dev/google-samples/microservices-demo/cartservice:v0.10.2
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        resources:
          requests: {cpu: 50m, memory: 64Mi}
          limits: {cpu: 200m, memory: 128Mi}
        ports:
        - containerPort: 7070
        readinessProbe:
          grpc: {port: 7070}
        livenessProbe:
          grpc: {port: 7070}
        env:
        - {name: PORT, value: "7070"}
        - {name: REDIS_ADDR, value: "redis-cart:6379"}
---
apiVersion: v1
kind: Service
metadata:
  name: cartservice
spec:
  type: ClusterIP
  selector: {app: cartservice}
  ports:
  - {name: grpc, port: 7070}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: checkoutservice
spec:
  selector:
    matchLabels: {app: checkoutservice}
  template:
    metadata:
      labels: {app: checkoutservice}
    spec:
      securityContext: {runAsNonRoot: true, runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000}
      containers:
      - name: main
        image: us-central1-docker.pkg.dev/google-samples/microservices-demo/checkoutservice:v0.10.2
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        resources:
          requests: {cpu: 50m, memory: 64Mi}
          limits: {cpu: 200m, memory: 128Mi}
        ports:
        - containerPort: 5050
        readinessProbe:
          grpc: {port: 5050}
        livenessProbe:
          grpc: {port: 5050}
        env:
        - {name: PORT, value: "5050"}
        - {name: CART_SERVICE_ADDR, value: "cartservice:7070"}
        - {name: CURRENCY_SERVICE_ADDR, value: "currencyservice:7000"}
        - {name: EMAIL_SERVICE_ADDR, value: "emailservice:8080"}
        - {name: PAYMENT_SERVICE_ADDR, value: "paymentservice:50051"}
        - {name: PRODUCTCATALOG_SERVICE_ADDR, value: "productcatalogservice:3550"}
        - {name: SHIPPING_SERVICE_ADDR, value: "shippingservice:50051"}
---
apiVersion: v1
kind: Service
metadata:
  name: checkoutservice
spec:
  type: ClusterIP
  selector: {app: checkoutservice}
  ports:
  - {name: grpc, port: 5050}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: currencyservice
spec:
  selector:
    matchLabels: {app: currencyservice}
  template:
    metadata:
      labels: {app: currencyservice}
    spec:
      securityContext: {runAsNonRoot: true, runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000}
      containers:
      - name: main
        image: us-central1-docker.pkg.dev/google-samples/microservices-demo/currencyservice:v0.10.2
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        resources:
          requests: {cpu: 50m, memory: 64Mi}
          limits: {cpu: 200m, memory: 128Mi}
        ports:
        - containerPort: 7000
        readinessProbe:
          grpc: {port: 7000}
        livenessProbe:
          grpc: {port: 7000}
        env:
        - {name: PORT, value: "7000"}
---
apiVersion: v1
kind: Service
metadata:
  name: currencyservice
spec:
  type: ClusterIP
  selector: {app: currencyservice}
  ports:
  - {name: grpc, port: 7000}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: emailservice
spec:
  selector:
    matchLabels: {app: emailservice}
  template:
    metadata:
      labels: {app: emailservice}
    spec:
      securityContext: {runAsNonRoot: true, runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000}
      containers:
      - name: main
        image: us-central1-docker.pkg.dev/google-samples/microservices-demo/emailservice:v0.10.2
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        resources:
          requests: {cpu: 50m, memory: 64Mi}
          limits: {cpu: 200m, memory: 128Mi}
        ports:
        - containerPort: 8080
        readinessProbe:
          grpc: {port: 8080}
        livenessProbe:
          grpc: {port: 8080}
        env:
        - {name: PORT, value: "8080"}
---
apiVersion: v1
kind: Service
metadata:
  name: emailservice
spec:
  type: ClusterIP
  selector: {app: emailservice}
  ports:
  - {name: grpc, port: 8080}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: paymentservice
spec:
  selector:
    matchLabels: {app: paymentservice}
  template:
    metadata:
      labels: {app: paymentservice}
    spec:
      securityContext: {runAsNonRoot: true, runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000}
      containers:
      - name: main
        image: us-central1-docker.pkg.dev/google-samples/microservices-demo/paymentservice:v0.10.2
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        resources:
          requests: {cpu: 50m, memory: 64Mi}
          limits: {cpu: 200m, memory: 128Mi}
        ports:
        - containerPort: 50051
        readinessProbe:
          grpc: {port: 50051}
        livenessProbe:
          grpc: {port: 50051}
        env:
        - {name: PORT, value: "50051"}
---
apiVersion: v1
kind: Service
metadata:
  name: paymentservice
spec:
  type: ClusterIP
  selector: {app: paymentservice}
  ports:
  - {name: grpc, port: 50051}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: productcatalogservice
spec:
  selector:
    matchLabels: {app: productcatalogservice}
  template:
    metadata:
      labels: {app: productcatalogservice}
    spec:
      securityContext: {runAsNonRoot: true, runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000}
      containers:
      - name: main
        image: us-central1-docker.pkg.dev/google-samples/microservices-demo/productcatalogservice:v0.10.2
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        resources:
          requests: {cpu: 50m, memory: 64Mi}
          limits: {cpu: 200m, memory: 128Mi}
        ports:
        - containerPort: 3550
        readinessProbe:
          grpc: {port: 3550}
        livenessProbe:
          grpc: {port: 3550}
        env:
        - {name: PORT, value: "3550"}
---
apiVersion: v1
kind: Service
metadata:
  name: productcatalogservice
spec:
  type: ClusterIP
  selector: {app: productcatalogservice}
  ports:
  - {name: grpc, port: 3550}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: recommendationservice
spec:
  selector:
    matchLabels: {app: recommendationservice}
  template:
    metadata:
      labels: {app: recommendationservice}
    spec:
      securityContext: {runAsNonRoot: true, runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000}
      containers:
      - name: main
        image: us-central1-docker.pkg.dev/google-samples/microservices-demo/recommendationservice:v0.10.2
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        resources:
          requests: {cpu: 50m, memory: 64Mi}
          limits: {cpu: 200m, memory: 128Mi}
        ports:
        - containerPort: 8080
        readinessProbe:
          grpc: {port: 8080}
        livenessProbe:
          grpc: {port: 8080}
        env:
        - {name: PORT, value: "8080"}
        - {name: PRODUCTCATALOG_SERVICE_ADDR, value: "productcatalogservice:3550"}
---
apiVersion: v1
kind: Service
metadata:
  name: recommendationservice
spec:
  type: ClusterIP
  selector: {app: recommendationservice}
  ports:
  - {name: grpc, port: 8080}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shippingservice
spec:
  selector:
    matchLabels: {app: shippingservice}
  template:
    metadata:
      labels: {app: shippingservice}
    spec:
      securityContext: {runAsNonRoot: true, runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000}
      containers:
      - name: main
        image: us-central1-docker.pkg.dev/google-samples/microservices-demo/shippingservice:v0.10.2
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        resources:
          requests: {cpu: 50m, memory: 64Mi}
          limits: {cpu: 200m, memory: 128Mi}
        ports:
        - containerPort: 50051
        readinessProbe:
          grpc: {port: 50051}
        livenessProbe:
          grpc: {port: 50051}
        env:
        - {name: PORT, value: "50051"}
---
apiVersion: v1
kind: Service
metadata:
  name: shippingservice
spec:
  type: ClusterIP
  selector: {app: shippingservice}
  ports:
  - {name: grpc, port: 50051}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: redis-cart
spec:
  selector:
    matchLabels: {app: redis-cart}
  template:
    metadata:
      labels: {app: redis-cart}
    spec:
      securityContext: {runAsNonRoot: true, runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000}
      containers:
      - name: main
        image: redis:alpine
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        resources:
          requests: {cpu: 50m, memory: 64Mi}
          limits: {cpu: 200m, memory: 128Mi}
        ports:
        - containerPort: 6379
        readinessProbe:
          tcpSocket: {port: 6379}
        livenessProbe:
          tcpSocket: {port: 6379}
        volumeMounts:
        - {name: data, mountPath: /data}
      volumes:
      - {name: data, emptyDir: {}}
---
apiVersion: v1
kind: Service
metadata:
  name: redis-cart
spec:
  type: ClusterIP
  selector: {app: redis-cart}
  ports:
  - {name: redis, port: 6379}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: loadgenerator
spec:
  selector:
    matchLabels: {app: loadgenerator}
  template:
    metadata:
      labels: {app: loadgenerator}
    spec:
      securityContext: {runAsNonRoot: true, runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000}
      containers:
      - name: main
        image: us-central1-docker.pkg.dev/google-samples/microservices-demo/loadgenerator:v0.10.2
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        resources:
          requests: {cpu: 50m, memory: 64Mi}
          limits: {cpu: 200m, memory: 128Mi}
        env:
        - {name: FRONTEND_ADDR, value: "frontend:80"}
        - {name: USERS, value: "10"}
      initContainers:
      - name: wait
        image: busybox:1.36
        command:
        - sh
        - -ec
        - |
          until [ "$(wget --server-response --spider http://frontend 2>&1 | awk '/^  HTTP/{print $2}')" = 200 ]; do
            echo the shop is not open yet
            sleep 3
          done

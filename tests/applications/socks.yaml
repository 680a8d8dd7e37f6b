# A shop with databases and a queue, shaped like Sock Shop. Most addresses are built into the images.
apiVersion: apps/v1
kind: Deployment
metadata: {name: front-end}
spec:
  selector: {matchLabels: {app: front-end}}
  template:
    metadata: {labels: {app: front-end}}
    spec:
      containers:
      - name: main
        image: weaveworksdemos/front-end:0.3.12
        ports: [{containerPort: 8079}]
        env:
        - {name: SESSION_REDIS, value: "true"}
        securityContext:
          runAsNonRoot: true
          runAsUser: 10001
          readOnlyRootFilesystem: true
          capabilities: {drop: [all], add: [NET_BIND_SERVICE]}
        readinessProbe: {httpGet: {path: /, port: 8079}}
        livenessProbe: {httpGet: {path: /, port: 8079}, initialDelaySeconds: 300}
---
apiVersion: v1
kind: Service
metadata: {name: front-end}
spec: {type: NodePort, selector: {app: front-end}, ports: [{port: 80, targetPort: 8079}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: session-db}
spec:
  selector: {matchLabels: {app: session-db}}
  template:
    metadata: {labels: {app: session-db}}
    spec:
      containers:
      - name: main
        image: redis:alpine
        ports: [{containerPort: 6379}]
        securityContext: {readOnlyRootFilesystem: true, capabilities: {drop: [all], add: [CHOWN, SETGID, SETUID]}}
---
apiVersion: v1
kind: Service
metadata: {name: session-db}
spec: {selector: {app: session-db}, ports: [{port: 6379}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: carts}
spec:
  selector: {matchLabels: {app: carts}}
  template:
    metadata: {labels: {app: carts}}
    spec:
      containers:
      - name: main
        image: weaveworksdemos/carts:0.4.8
        ports: [{containerPort: 80}]
        env:
        - {name: JAVA_OPTS, value: "-Xmx128m -Djava.security.egd=file:/dev/urandom -Dspring.zipkin.enabled=false"}
        securityContext:
          runAsNonRoot: true
          runAsUser: 10001
          readOnlyRootFilesystem: true
          capabilities: {drop: [all], add: [NET_BIND_SERVICE]}
        volumeMounts: [{name: data, mountPath: /tmp}]
      nodeSelector: {beta.kubernetes.io/os: linux}
      volumes: [{name: data, emptyDir: {medium: Memory}}]
---
apiVersion: v1
kind: Service
metadata: {name: carts}
spec: {selector: {app: carts}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: orders}
spec:
  selector: {matchLabels: {app: orders}}
  template:
    metadata: {labels: {app: orders}}
    spec:
      containers:
      - name: main
        image: weaveworksdemos/orders:0.4.7
        ports: [{containerPort: 80}]
        env:
        - {name: JAVA_OPTS, value: "-Xmx128m -Djava.security.egd=file:/dev/urandom -Dspring.zipkin.enabled=false"}
        securityContext:
          runAsNonRoot: true
          runAsUser: 10001
          readOnlyRootFilesystem: true
          capabilities: {drop: [all], add: [NET_BIND_SERVICE]}
        volumeMounts: [{name: data, mountPath: /tmp}]
      nodeSelector: {beta.kubernetes.io/os: linux}
      volumes: [{name: data, emptyDir: {medium: Memory}}]
---
apiVersion: v1
kind: Service
metadata: {name: orders}
spec: {selector: {app: orders}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: shipping}
spec:
  selector: {matchLabels: {app: shipping}}
  template:
    metadata: {labels: {app: shipping}}
    spec:
      containers:
      - name: main
        image: weaveworksdemos/shipping:0.4.8
        ports: [{containerPort: 80}]
        env:
        - {name: JAVA_OPTS, value: "-Xmx128m -Djava.security.egd=file:/dev/urandom -Dspring.zipkin.enabled=false"}
        securityContext:
          runAsNonRoot: true
          runAsUser: 10001
          readOnlyRootFilesystem: true
          capabilities: {drop: [all], add: [NET_BIND_SERVICE]}
        volumeMounts: [{name: data, mountPath: /tmp}]
      nodeSelector: {beta.kubernetes.io/os: linux}
      volumes: [{name: data, emptyDir: {medium: Memory}}]
---
apiVersion: v1
kind: Service
metadata: {name: shipping}
spec: {selector: {app: shipping}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: carts-db}
spec:
  selector: {matchLabels: {app: carts-db}}
  template:
    metadata: {labels: {app: carts-db}}
    spec:
      containers:
      - name: main
        image: mongo
        ports: [{containerPort: 27017}]
        securityContext: {readOnlyRootFilesystem: true, capabilities: {drop: [all], add: [CHOWN, SETGID, SETUID]}}
        volumeMounts: [{name: data, mountPath: /tmp}]
      nodeSelector: {beta.kubernetes.io/os: linux}
      volumes: [{name: data, emptyDir: {medium: Memory}}]
---
apiVersion: v1
kind: Service
metadata: {name: carts-db}
spec: {selector: {app: carts-db}, ports: [{port: 27017}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: orders-db}
spec:
  selector: {matchLabels: {app: orders-db}}
  template:
    metadata: {labels: {app: orders-db}}
    spec:
      containers:
      - name: main
        image: mongo
        ports: [{containerPort: 27017}]
        securityContext: {readOnlyRootFilesystem: true, capabilities: {drop: [all], add: [CHOWN, SETGID, SETUID]}}
        volumeMounts: [{name: data, mountPath: /tmp}]
      nodeSelector: {beta.kubernetes.io/os: linux}
      volumes: [{name: data, emptyDir: {medium: Memory}}]
---
apiVersion: v1
kind: Service
metadata: {name: orders-db}
spec: {selector: {app: orders-db}, ports: [{port: 27017}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: user-db}
spec:
  selector: {matchLabels: {app: user-db}}
  template:
    metadata: {labels: {app: user-db}}
    spec:
      containers:
      - name: main
        image: weaveworksdemos/user-db:0.3.0
        ports: [{containerPort: 27017}]
        securityContext: {readOnlyRootFilesystem: true, capabilities: {drop: [all], add: [CHOWN, SETGID, SETUID]}}
        volumeMounts: [{name: data, mountPath: /tmp}]
      nodeSelector: {beta.kubernetes.io/os: linux}
      volumes: [{name: data, emptyDir: {medium: Memory}}]
---
apiVersion: v1
kind: Service
metadata: {name: user-db}
spec: {selector: {app: user-db}, ports: [{port: 27017}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: catalogue}
spec:
  selector: {matchLabels: {app: catalogue}}
  template:
    metadata: {labels: {app: catalogue}}
    spec:
      containers:
      - name: main
        image: weaveworksdemos/catalogue:0.3.5
        ports: [{containerPort: 80}]
        command: [/app]
        args: [-port=80]
        securityContext:
          runAsNonRoot: true
          runAsUser: 10001
          readOnlyRootFilesystem: true
          capabilities: {drop: [all], add: [NET_BIND_SERVICE]}
        readinessProbe: {httpGet: {path: /health, port: 80}}
        livenessProbe: {httpGet: {path: /health, port: 80}, initialDelaySeconds: 300}
---
apiVersion: v1
kind: Service
metadata: {name: catalogue}
spec: {selector: {app: catalogue}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: catalogue-db}
spec:
  selector: {matchLabels: {app: catalogue-db}}
  template:
    metadata: {labels: {app: catalogue-db}}
    spec:
      containers:
      - name: main
        image: weaveworksdemos/catalogue-db:0.3.0
        ports: [{containerPort: 3306}]
        env:
        - {name: MYSQL_ROOT_PASSWORD, value: "wool"}
        - {name: MYSQL_DATABASE, value: "socksdb"}
---
apiVersion: v1
kind: Service
metadata: {name: catalogue-db}
spec: {selector: {app: catalogue-db}, ports: [{port: 3306}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: payment}
spec:
  selector: {matchLabels: {app: payment}}
  template:
    metadata: {labels: {app: payment}}
    spec:
      containers:
      - name: main
        image: weaveworksdemos/payment:0.4.3
        ports: [{containerPort: 80}]
        securityContext:
          runAsNonRoot: true
          runAsUser: 10001
          readOnlyRootFilesystem: true
          capabilities: {drop: [all], add: [NET_BIND_SERVICE]}
        readinessProbe: {httpGet: {path: /health, port: 80}}
        livenessProbe: {httpGet: {path: /health, port: 80}, initialDelaySeconds: 300}
---
apiVersion: v1
kind: Service
metadata: {name: payment}
spec: {selector: {app: payment}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: user}
spec:
  selector: {matchLabels: {app: user}}
  template:
    metadata: {labels: {app: user}}
    spec:
      containers:
      - name: main
        image: weaveworksdemos/user:0.4.7
        ports: [{containerPort: 80}]
        env:
        - {name: mongo, value: "user-db:27017"}
        securityContext:
          runAsNonRoot: true
          runAsUser: 10001
          readOnlyRootFilesystem: true
          capabilities: {drop: [all], add: [NET_BIND_SERVICE]}
        readinessProbe: {httpGet: {path: /health, port: 80}}
        livenessProbe: {httpGet: {path: /health, port: 80}, initialDelaySeconds: 300}
---
apiVersion: v1
kind: Service
metadata: {name: user}
spec: {selector: {app: user}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: queue-master}
spec:
  selector: {matchLabels: {app: queue-master}}
  template:
    metadata: {labels: {app: queue-master}}
    spec:
      containers:
      - name: main
        image: weaveworksdemos/queue-master:0.3.1
        ports: [{containerPort: 80}]
        env:
        - {name: JAVA_OPTS, value: "-Xmx128m -Djava.security.egd=file:/dev/urandom -Dspring.zipkin.enabled=false"}
---
apiVersion: v1
kind: Service
metadata: {name: queue-master}
spec: {selector: {app: queue-master}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: rabbitmq}
spec:
  selector: {matchLabels: {app: rabbitmq}}
  template:
    metadata: {labels: {app: rabbitmq}}
    spec:
      containers:
      - name: main
        image: rabbitmq:3.6.8-management
        ports: [{containerPort: 5672}]
        securityContext: {readOnlyRootFilesystem: true, capabilities: {drop: [all], add: [CHOWN, SETGID, SETUID]}}
      - {name: exporter, image: kbudde/rabbitmq-exporter, ports: [{containerPort: 9090}]}
---
apiVersion: v1
kind: Service
metadata: {name: rabbitmq}
spec: {selector: {app: rabbitmq}, ports: [{port: 5672}]}

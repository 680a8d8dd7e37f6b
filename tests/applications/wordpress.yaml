# WordPress and MySQL, each on a claim, shaped like Kubernetes' tutorial.
apiVersion: v1
kind: Secret
metadata: {name: database}
stringData: {password: quill}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: tables}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: pages}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: wordpress-mysql}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: wordpress-mysql}}
  template:
    metadata: {labels: {app: wordpress-mysql}}
    spec:
      containers:
      - name: main
        image: mysql:8.0
        ports: [{containerPort: 3306}]
        env:
        - {name: MYSQL_ROOT_PASSWORD, valueFrom: {secretKeyRef: {name: database, key: password}}}
        - {name: MYSQL_DATABASE, value: "wordpress"}
        - {name: MYSQL_USER, value: "wordpress"}
        - {name: MYSQL_PASSWORD, valueFrom: {secretKeyRef: {name: database, key: password}}}
        volumeMounts: [{name: data, mountPath: /var/lib/mysql}]
        readinessProbe: {exec: {command: [sh, -c, 'mysqladmin ping -uroot -p$MYSQL_ROOT_PASSWORD']}}
      volumes: [{name: data, persistentVolumeClaim: {claimName: tables}}]
---
apiVersion: v1
kind: Service
metadata: {name: wordpress-mysql}
spec: {clusterIP: None, selector: {app: wordpress-mysql}, ports: [{port: 3306}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: wordpress}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: wordpress}}
  template:
    metadata: {labels: {app: wordpress}}
    spec:
      containers:
      - name: main
        image: wordpress:6.2.1-apache
        ports: [{containerPort: 80}]
        env:
        - {name: WORDPRESS_DB_HOST, value: "wordpress-mysql"}
        - {name: WORDPRESS_DB_USER, value: "wordpress"}
        - {name: WORDPRESS_DB_PASSWORD, valueFrom: {secretKeyRef: {name: database, key: password}}}
        volumeMounts: [{name: data, mountPath: /var/www/html}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: pages}}]
---
apiVersion: v1
kind: Service
metadata: {name: wordpress}
spec: {type: LoadBalancer, selector: {app: wordpress}, ports: [{port: 80}]}

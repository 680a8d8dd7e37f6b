# A ring of three that find their seed by its stable name, shaped like Kubernetes' tutorial. For the namespace cassandra.
apiVersion: v1
kind: Service
metadata: {name: cassandra}
spec: {clusterIP: None, selector: {app: cassandra}, ports: [{port: 9042}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: cassandra}
spec:
  replicas: 3
  serviceName: cassandra
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  selector: {matchLabels: {app: cassandra}}
  template:
    metadata: {labels: {app: cassandra}}
    spec:
      containers:
      - name: main
        image: gcr.io/google-samples/cassandra:v13
        ports: [{name: gossip, containerPort: 7000}, {name: jmx, containerPort: 7199}, {name: cql, containerPort: 9042}]
        env:
        - {name: CASSANDRA_SEEDS, value: "cassandra-0.cassandra.cassandra.svc.cluster.local"}
        - {name: CASSANDRA_CLUSTER_NAME, value: "Ring"}
        - {name: MAX_HEAP_SIZE, value: "512M"}
        - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
        securityContext: {capabilities: {add: [IPC_LOCK]}}
        lifecycle: {preStop: {exec: {command: [/bin/sh, -c, nodetool drain]}}}
        readinessProbe: {exec: {command: [/bin/bash, -c, /ready-probe.sh]}, initialDelaySeconds: 5, timeoutSeconds: 5}
        volumeMounts: [{name: data, mountPath: /cassandra_data}]

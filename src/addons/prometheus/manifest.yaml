# Prometheus scrapes metrics from every component, keeps them for an hour, and raises alerts.
#   kubectl get --raw '/api/v1/namespaces/monitoring/services/prometheus:9090/proxy/api/v1/query?query=up'
apiVersion: v1
kind: Namespace
metadata: {name: monitoring}
---
# Prometheus needs permission to discover its targets in the API, and to read their metrics.
apiVersion: v1
kind: ServiceAccount
metadata: {name: prometheus, namespace: monitoring}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: prometheus}
rules:
- apiGroups: [""]
  resources: [nodes, pods, services, endpoints]
  verbs: [list, watch]
- apiGroups: ["discovery.k8s.io"]
  resources: [endpointslices]
  verbs: [list, watch]
- apiGroups: [""]
  resources: [nodes/metrics]
  verbs: [get]
- nonResourceURLs: [/metrics]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: prometheus}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: prometheus}
subjects:
- {kind: ServiceAccount, name: prometheus, namespace: monitoring}
---
# After a change: kubectl -n monitoring rollout restart deployment prometheus
apiVersion: v1
kind: ConfigMap
metadata: {name: prometheus, namespace: monitoring}
data:
  prometheus.yml: |
    global:
      scrape_interval: 15s
      scrape_timeout: 5s
      evaluation_interval: 5s
    rule_files: [/etc/prometheus/alerts.yml]
    scrape_configs:
    # Each job lists nodes or pods, filters them, and sets the address to scrape.
    - job_name: apiserver
      scheme: https
      tls_config: {ca_file: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt}
      authorization: {credentials_file: /var/run/secrets/kubernetes.io/serviceaccount/token}
      kubernetes_sd_configs: [{role: node}]
      relabel_configs:
      - source_labels: [__meta_kubernetes_node_labelpresent_node_role_kubernetes_io_control_plane]
        regex: "true"
        action: keep
      - source_labels: [__meta_kubernetes_node_address_InternalIP]
        replacement: $1:6443
        target_label: __address__
      # Each bucket of each resource is a series, and series use memory, so keep the durations for only a few resources.
      metric_relabel_configs:
      - source_labels: [__name__, resource]
        regex: .*_(total|requests);.*|etcd_.*|.*;(pods|nodes|leases|deployments)
        action: keep
      - source_labels: [le]
        regex: (0.05|0.2|0.6|0.8|1.25|1.5|3|4|6|8|15|20|30|45)(.0)?
        action: drop
    # The next three listen only on 127.0.0.1, so Prometheus scrapes them through control-plane-proxy.
    - job_name: etcd
      scrape_interval: 5s
      scheme: https
      tls_config: {insecure_skip_verify: true}
      kubernetes_sd_configs: [{role: pod, namespaces: {names: [kube-system]}}]
      relabel_configs:
      - source_labels: [__meta_kubernetes_pod_label_component]
        regex: etcd
        action: keep
      - source_labels: [__meta_kubernetes_pod_ip]
        replacement: $1:9381
        target_label: __address__
      - source_labels: [__meta_kubernetes_pod_node_name]
        target_label: instance
    - job_name: kube-scheduler
      scheme: https
      tls_config: {insecure_skip_verify: true}
      authorization: {credentials_file: /var/run/secrets/kubernetes.io/serviceaccount/token}
      kubernetes_sd_configs: [{role: node}]
      relabel_configs:
      - source_labels: [__meta_kubernetes_node_labelpresent_node_role_kubernetes_io_control_plane]
        regex: "true"
        action: keep
      - source_labels: [__meta_kubernetes_node_address_InternalIP]
        replacement: $1:9259
        target_label: __address__
      metric_relabel_configs:
      - {source_labels: [__name__], regex: kubernetes_feature_enabled, action: drop}
    - job_name: kube-controller-manager
      scheme: https
      tls_config: {insecure_skip_verify: true}
      authorization: {credentials_file: /var/run/secrets/kubernetes.io/serviceaccount/token}
      kubernetes_sd_configs: [{role: node}]
      relabel_configs:
      - source_labels: [__meta_kubernetes_node_labelpresent_node_role_kubernetes_io_control_plane]
        regex: "true"
        action: keep
      - source_labels: [__meta_kubernetes_node_address_InternalIP]
        replacement: $1:9257
        target_label: __address__
      metric_relabel_configs:
      - source_labels: [__name__]
        regex: workqueue_.*_bucket|kubernetes_feature_enabled
        action: drop
    # External etcd hosts aren't nodes, so the API doesn't list them and no pod runs there.
    # Open the metrics port on one host at a time, because the member restarts:
    #   ssh etcd-1 sed -i s,//127.0.0.1:2381,//0.0.0.0:2381, /etc/kubernetes/manifests/etcd.yaml
    # Then remove "#etcd " from these lines (the addresses are in /etc/hosts), apply, and restart Prometheus.
    #etcd - job_name: external-etcd
    #etcd   scrape_interval: 5s
    #etcd   static_configs:
    #etcd   - {targets: ["10.0.0.31:2381"], labels: {job: etcd, instance: etcd-1}}
    #etcd   - {targets: ["10.0.0.32:2381"], labels: {job: etcd, instance: etcd-2}}
    #etcd   - {targets: ["10.0.0.33:2381"], labels: {job: etcd, instance: etcd-3}}
    # Kubelets use self-signed certificates, which can't be verified.
    - job_name: kubelet
      scheme: https
      tls_config: {insecure_skip_verify: true}
      authorization: {credentials_file: /var/run/secrets/kubernetes.io/serviceaccount/token}
      kubernetes_sd_configs: [{role: node}]
      metric_relabel_configs:
      - {source_labels: [__name__], regex: kubernetes_feature_enabled, action: drop}
    - job_name: cadvisor
      metrics_path: /metrics/cadvisor
      scheme: https
      tls_config: {insecure_skip_verify: true}
      authorization: {credentials_file: /var/run/secrets/kubernetes.io/serviceaccount/token}
      kubernetes_sd_configs: [{role: node}]
    - job_name: coredns
      kubernetes_sd_configs: [{role: pod, namespaces: {names: [kube-system]}}]
      relabel_configs:
      - source_labels: [__meta_kubernetes_pod_label_k8s_app, __meta_kubernetes_pod_container_port_name, __meta_kubernetes_pod_phase]
        regex: kube-dns;metrics;Running
        action: keep
      - source_labels: [__meta_kubernetes_pod_name]
        target_label: pod
    - job_name: kube-state-metrics
      kubernetes_sd_configs: [{role: pod, namespaces: {names: [monitoring]}}]
      relabel_configs:
      - source_labels: [__meta_kubernetes_pod_label_app, __meta_kubernetes_pod_container_port_name, __meta_kubernetes_pod_phase]
        regex: kube-state-metrics;metrics;Running
        action: keep
    - job_name: node-exporter
      kubernetes_sd_configs: [{role: pod, namespaces: {names: [monitoring]}}]
      relabel_configs:
      - source_labels: [__meta_kubernetes_pod_label_app, __meta_kubernetes_pod_container_port_name, __meta_kubernetes_pod_phase]
        regex: node-exporter;metrics;Running
        action: keep
      - source_labels: [__meta_kubernetes_pod_node_name]
        target_label: instance
  alerts.yml: |
    # An alert is pending while its expression returns a result, and fires once that has lasted for the "for" duration.
    # Real clusters wait 5 to 15 minutes before they page someone.
    groups:
    - name: cluster
      rules:
      - alert: EtcdNoLeader
        expr: etcd_server_has_leader == 0
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: "etcd on {{ $labels.instance }} has no leader."
      - alert: EtcdSlowDisk
        expr: histogram_quantile(0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket[1m])) > 0.256
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "etcd on {{ $labels.instance }} waits long for its disk."
      - alert: KubeNodeNotReady
        expr: max by (node) (kube_node_status_condition{condition="Ready",status="true"}) == 0
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} is not ready."
      - alert: KubePodCrashLooping
        expr: max by (namespace, pod, container) (max_over_time(kube_pod_container_status_waiting_reason{reason="CrashLoopBackOff"}[2m])) >= 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Pod {{ $labels.namespace }}/{{ $labels.pod }} crashes again and again."
      - alert: KubeAPIErrorsHigh
        expr: sum by (instance) (rate(apiserver_request_total{code=~"5.."}[1m])) / sum by (instance) (rate(apiserver_request_total[1m])) > 0.05
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "The API server on {{ $labels.instance }} fails more than 5 % of its requests."
      - alert: NodeFilesystemAlmostOutOfSpace
        expr: node_filesystem_avail_bytes / node_filesystem_size_bytes < 0.15
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} has less than 15 % left."
      - alert: TargetDown
        expr: up == 0
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }} on {{ $labels.instance }} cannot be scraped."
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: prometheus
  namespace: monitoring
  labels: {app: prometheus}
spec:
  selector:
    matchLabels: {app: prometheus}
  template:
    metadata:
      labels: {app: prometheus}
    spec:
      # The kubelet doesn't evict this pod under pressure, which is when you need it most.
      priorityClassName: system-cluster-critical
      serviceAccountName: prometheus
      # Prefer a worker node, so that it survives control plane failures.
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            preference:
              matchExpressions:
              - {key: node-role.kubernetes.io/control-plane, operator: DoesNotExist}
      tolerations:
      - {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}
      containers:
      - name: prometheus
        image: quay.io/prometheus/prometheus:v3.5.0
        args:
        - --config.file=/etc/prometheus/prometheus.yml
        - --storage.tsdb.retention.time=1h
        - --web.enable-lifecycle
        ports:
        - {name: http, containerPort: 9090}
        readinessProbe:
          httpGet: {path: /-/ready, port: http}
        resources:
          requests: {cpu: 50m, memory: 128Mi}
        volumeMounts:
        - {name: config, mountPath: /etc/prometheus}
      volumes:
      - name: config
        configMap: {name: prometheus}
---
apiVersion: v1
kind: Service
metadata: {name: prometheus, namespace: monitoring}
spec:
  selector: {app: prometheus}
  ports:
  - {name: http, port: 9090}
---
# kube-state-metrics turns objects into metrics, such as pod phases, node conditions and replica counts.
apiVersion: v1
kind: ServiceAccount
metadata: {name: kube-state-metrics, namespace: monitoring}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: kube-state-metrics}
rules:
- apiGroups: [""]
  resources: [nodes, pods, namespaces, services, persistentvolumeclaims]
  verbs: [list, watch]
- apiGroups: ["apps"]
  resources: [deployments, replicasets, statefulsets, daemonsets]
  verbs: [list, watch]
- apiGroups: ["batch"]
  resources: [jobs]
  verbs: [list, watch]
- apiGroups: ["autoscaling"]
  resources: [horizontalpodautoscalers]
  verbs: [list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: kube-state-metrics}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: kube-state-metrics}
subjects:
- {kind: ServiceAccount, name: kube-state-metrics, namespace: monitoring}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: kube-state-metrics
  namespace: monitoring
  labels: {app: kube-state-metrics}
spec:
  selector:
    matchLabels: {app: kube-state-metrics}
  template:
    metadata:
      labels: {app: kube-state-metrics}
    spec:
      # The kubelet doesn't evict this pod under pressure, which is when you need it most.
      priorityClassName: system-cluster-critical
      serviceAccountName: kube-state-metrics
      # Prefer a worker node, so that it survives control plane failures.
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            preference:
              matchExpressions:
              - {key: node-role.kubernetes.io/control-plane, operator: DoesNotExist}
      tolerations:
      - {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}
      containers:
      - name: kube-state-metrics
        image: registry.k8s.io/kube-state-metrics/kube-state-metrics:v2.16.0
        ports:
        - {name: metrics, containerPort: 8080}
        resources:
          requests: {cpu: 10m, memory: 32Mi}
---
apiVersion: v1
kind: Service
metadata: {name: kube-state-metrics, namespace: monitoring}
spec:
  selector: {app: kube-state-metrics}
  ports:
  - {name: http, port: 8080}
---
# The node exporter reports each node's CPU, memory and disk metrics. It doesn't use the API.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: node-exporter
  namespace: monitoring
  labels: {app: node-exporter}
spec:
  selector:
    matchLabels: {app: node-exporter}
  template:
    metadata:
      labels: {app: node-exporter}
    spec:
      # The kubelet doesn't evict this pod under pressure, which is when you need it most.
      priorityClassName: system-cluster-critical
      automountServiceAccountToken: false
      hostNetwork: true
      tolerations:
      - operator: Exists
      containers:
      - name: node-exporter
        image: quay.io/prometheus/node-exporter:v1.9.1
        ports:
        - {name: metrics, containerPort: 9100}
---
# kubeadm binds the metrics of etcd, the scheduler and the controller manager to 127.0.0.1, where a pod on the
# host network can reach them. This proxy authorizes requests through the API server, except for /metrics.
# The scheduler and the controller manager check the token themselves. etcd's metrics are open to the
# cluster network, because you need them most when no API server is available to check a token.
apiVersion: v1
kind: ServiceAccount
metadata: {name: control-plane-proxy, namespace: monitoring}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: control-plane-proxy}
rules:
- apiGroups: ["authentication.k8s.io"]
  resources: [tokenreviews]
  verbs: [create]
- apiGroups: ["authorization.k8s.io"]
  resources: [subjectaccessreviews]
  verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: control-plane-proxy}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: control-plane-proxy}
subjects:
- {kind: ServiceAccount, name: control-plane-proxy, namespace: monitoring}
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: control-plane-proxy
  namespace: monitoring
  labels: {app: control-plane-proxy}
spec:
  selector:
    matchLabels: {app: control-plane-proxy}
  template:
    metadata:
      labels: {app: control-plane-proxy}
    spec:
      # The kubelet doesn't evict this pod under pressure, which is when you need it most.
      priorityClassName: system-cluster-critical
      serviceAccountName: control-plane-proxy
      hostNetwork: true
      nodeSelector: {node-role.kubernetes.io/control-plane: ""}
      tolerations:
      - operator: Exists
      containers:
      - name: for-etcd
        image: quay.io/brancz/kube-rbac-proxy:v0.19.1
        args:
        - --secure-listen-address=:9381
        - --upstream=http://127.0.0.1:2381/
        - --ignore-paths=/metrics
        ports:
        - {containerPort: 9381}
      - name: for-scheduler
        image: quay.io/brancz/kube-rbac-proxy:v0.19.1
        args:
        - --secure-listen-address=:9259
        - --upstream=https://127.0.0.1:10259/
        - --ignore-paths=/metrics
        ports:
        - {containerPort: 9259}
      - name: for-controller-manager
        image: quay.io/brancz/kube-rbac-proxy:v0.19.1
        args:
        - --secure-listen-address=:9257
        - --upstream=https://127.0.0.1:10257/
        - --ignore-paths=/metrics
        ports:
        - {containerPort: 9257}

# metrics-server collects the pods' resource usage from every kubelet, and keeps only the latest metrics.
# kubectl top and HorizontalPodAutoscalers read them.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: metrics-server
  namespace: kube-system
  labels: {k8s-app: metrics-server}
---
# The labels add this rule to three built-in roles, so that their users can read the metrics.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: system:aggregated-metrics-reader
  labels:
    k8s-app: metrics-server
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
- apiGroups: [metrics.k8s.io]
  resources: [pods, nodes]
  verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: system:metrics-server
  labels: {k8s-app: metrics-server}
rules:
# Each kubelet checks this permission before it returns its metrics.
- apiGroups: [""]
  resources: [nodes/metrics]
  verbs: [get]
- apiGroups: [""]
  resources: [pods, nodes]
  verbs: [get, list, watch]
---
# The API server forwards each request with the user's name.
# To recognize the API server, metrics-server reads a CA certificate from a ConfigMap.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: metrics-server-auth-reader
  namespace: kube-system
  labels: {k8s-app: metrics-server}
subjects:
- {kind: ServiceAccount, name: metrics-server, namespace: kube-system}
roleRef: {kind: Role, name: extension-apiserver-authentication-reader, apiGroup: rbac.authorization.k8s.io}
---
# It then asks the API server whether that user has permission.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: metrics-server:system:auth-delegator
  labels: {k8s-app: metrics-server}
subjects:
- {kind: ServiceAccount, name: metrics-server, namespace: kube-system}
roleRef: {kind: ClusterRole, name: "system:auth-delegator", apiGroup: rbac.authorization.k8s.io}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: system:metrics-server
  labels: {k8s-app: metrics-server}
subjects:
- {kind: ServiceAccount, name: metrics-server, namespace: kube-system}
roleRef: {kind: ClusterRole, name: "system:metrics-server", apiGroup: rbac.authorization.k8s.io}
---
# The API server forwards every request for metrics.k8s.io to this Service.
apiVersion: v1
kind: Service
metadata:
  name: metrics-server
  namespace: kube-system
  labels: {k8s-app: metrics-server}
spec:
  selector: {k8s-app: metrics-server}
  ports:
  - {name: https, port: 443, protocol: TCP, targetPort: https}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: metrics-server
  namespace: kube-system
  labels: {k8s-app: metrics-server}
spec:
  selector:
    matchLabels: {k8s-app: metrics-server}
  # During an update, the old pod serves metrics until the new one is ready.
  strategy:
    rollingUpdate: {maxUnavailable: 0}
  template:
    metadata:
      labels: {k8s-app: metrics-server}
    spec:
      serviceAccountName: metrics-server
      # Autoscalers need metrics most when the nodes are full, so this pod can preempt others.
      priorityClassName: system-cluster-critical
      nodeSelector: {kubernetes.io/os: linux}
      # Added for the lab: it can run on a control plane node, so that it also starts without worker nodes.
      tolerations: [{key: node-role.kubernetes.io/control-plane, effect: NoSchedule}]
      containers:
      - name: metrics-server
        image: registry.k8s.io/metrics-server/metrics-server:v0.8.0
        imagePullPolicy: IfNotPresent
        args:
        - --cert-dir=/tmp
        - --secure-port=10250
        - --kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname
        - --kubelet-use-node-status-port
        - --metric-resolution=15s
        # Added for the lab: kubeadm's kubelets use self-signed serving certificates, which can't be verified.
        # Without this flag the pod stays unready. In production, give them signed certificates instead.
        - --kubelet-insecure-tls
        # If you change the port above, change it here too. The probes and the Service use its name.
        ports:
        - name: https
          containerPort: 10250
          protocol: TCP
        resources:
          requests: {cpu: 100m, memory: 200Mi}
        # CPU usage is the difference between two samples, so the first probe waits for the second sample.
        readinessProbe:
          initialDelaySeconds: 20
          httpGet: {scheme: HTTPS, port: https, path: /readyz}
          periodSeconds: 10
          failureThreshold: 3
        livenessProbe:
          httpGet: {scheme: HTTPS, port: https, path: /livez}
          periodSeconds: 10
          failureThreshold: 3
        # It gets all its data over the network, so it needs no privileges. Only the directory for its certificate is writable.
        securityContext:
          runAsUser: 1000
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          capabilities: {drop: [ALL]}
          seccompProfile: {type: RuntimeDefault}
          readOnlyRootFilesystem: true
        volumeMounts:
        - {name: tmp-dir, mountPath: /tmp}
      volumes:
      - {name: tmp-dir, emptyDir: {}}
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata:
  name: v1beta1.metrics.k8s.io
  labels: {k8s-app: metrics-server}
spec:
  service: {name: metrics-server, namespace: kube-system}
  # The server signs its own certificate, so the API server has no CA to verify it with.
  insecureSkipTLSVerify: true
  group: metrics.k8s.io
  version: v1beta1
  # This API has "nodes" and "pods" too. A low priority lists it after the built-in groups.
  groupPriorityMinimum: 100
  versionPriority: 100

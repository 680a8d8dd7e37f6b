# A pod network with flannel, adapted to this lab. Each node gets a route to the pods of every other node.
apiVersion: v1
kind: Namespace
metadata:
  name: kube-flannel
  # The pods change the node's network and files, which the stricter Pod Security levels forbid.
  labels: {k8s-app: flannel, pod-security.kubernetes.io/enforce: privileged}
---
# The daemon's permissions. In this lab, it only reads.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: flannel
  namespace: kube-flannel
  labels: {k8s-app: flannel}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: flannel
  labels: {k8s-app: flannel}
rules:
# A route needs a node's pod range and IP address, and the Node object has both.
- apiGroups: [""]
  resources: [nodes]
  verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: flannel
  labels: {k8s-app: flannel}
subjects:
- {kind: ServiceAccount, name: flannel, namespace: kube-flannel}
roleRef: {kind: ClusterRole, name: flannel, apiGroup: rbac.authorization.k8s.io}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: kube-flannel-cfg
  namespace: kube-flannel
  labels: {app: flannel, k8s-app: flannel}
data:
  # For the daemon. The range has to contain the one that you gave to kubeadm init with --pod-network-cidr.
  net-conf.json: |
    {
      "Network": "10.244.0.0/16",
      "Backend": {
        "Type": "vxlan"
      }
    }
  # For the container runtime. The first plugin connects a new pod, and the second opens its host ports.
  cni-conf.json: |
    {
      "name": "cbr0",
      "cniVersion": "1.0.0",
      "plugins": [
        { "type": "flannel", "delegate": { "isDefaultGateway": true } },
        { "type": "portmap", "capabilities": { "portMappings": true } }
      ]
    }
---
# One pod on each node.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: kube-flannel-ds
  namespace: kube-flannel
  labels: {app: flannel, k8s-app: flannel}
spec:
  selector:
    matchLabels: {app: flannel}
  template:
    metadata:
      labels: {app: flannel, k8s-app: flannel}
    spec:
      serviceAccountName: flannel
      # The pod has to start on a node that has no pod network yet, is tainted as not ready, and may be full.
      hostNetwork: true
      tolerations:
      - {operator: Exists, effect: NoSchedule}
      priorityClassName: system-node-critical
      # Each of the three containers puts one file on the node, into one of these directories.
      volumes:
      - {name: flannel-cfg, configMap: {name: kube-flannel-cfg}}
      - {name: cni, hostPath: {path: /etc/cni/net.d, type: DirectoryOrCreate}}
      - {name: cni-plugin, hostPath: {path: /opt/cni/bin, type: DirectoryOrCreate}}
      - {name: run, hostPath: {path: /run/flannel, type: DirectoryOrCreate}}
      initContainers:
      # The plugin, which the container runtime runs for each new pod.
      - name: install-cni-plugin
        image: ghcr.io/flannel-io/flannel-cni-plugin:v1.8.0-flannel1
        volumeMounts:
        - {name: cni-plugin, mountPath: /opt/cni/bin}
        command: [cp, -f, /flannel, /opt/cni/bin/flannel]
      # The configuration that tells the runtime to use it. Once this file exists, the node becomes ready.
      - name: install-cni
        image: ghcr.io/flannel-io/flannel:v0.27.4
        volumeMounts:
        - {name: cni, mountPath: /etc/cni/net.d}
        - {name: flannel-cfg, mountPath: /etc/kube-flannel/}
        command: [cp, -f, /etc/kube-flannel/cni-conf.json, /etc/cni/net.d/10-flannel.conflist]
      containers:
      # The daemon writes subnet.env, where the plugin finds this node's pod range. Then it keeps the routes up to date.
      - name: kube-flannel
        image: ghcr.io/flannel-io/flannel:v0.27.4
        volumeMounts:
        - {name: run, mountPath: /run/flannel}
        - {name: flannel-cfg, mountPath: /etc/kube-flannel/}
        command: [/opt/bin/flanneld]
        args:
        - --ip-masq
        - --kube-subnet-mgr
        env:
        - {name: NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
        # Changing routes and iptables rules takes these two capabilities.
        securityContext:
          capabilities: {add: [NET_ADMIN, NET_RAW]}
        resources:
          requests: {cpu: 100m, memory: 50Mi}

# Block disks, like those of a cloud. A disk is attached to one node at a time, and follows its pod. A claim requests one with
#
#   storageClassName: disk
#   accessModes: [ReadWriteOnce]
#
# To see where each disk is: kubectl get volumeattachments
# Removing this add-on deletes the data, so delete your claims first.
#
# A lost node keeps its disks until six minutes after its pods are gone. Once you're sure that it's off, free them at once with
#
#   kubectl taint node NAME node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
apiVersion: v1
kind: Namespace
metadata:
  name: disks
  labels:
    # Mounting requires a privileged container.
    pod-security.kubernetes.io/enforce: privileged
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: disk
provisioner: disks.csi.tabernetes.example
parameters:
  server: 10.96.0.48
reclaimPolicy: Delete
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
---
# A zonal disk stays in the zone of its first pod, as most cloud disks do. allowedTopologies can limit the zones.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: zonal-disk
provisioner: disks.csi.tabernetes.example
parameters:
  server: 10.96.0.48
  zoned: "true"
reclaimPolicy: Delete
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
---
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata:
  name: disks.csi.tabernetes.example
spec:
  # This makes kube-controller-manager create a VolumeAttachment for each disk, and the kubelet wait for it.
  attachRequired: true
  fsGroupPolicy: File
---
apiVersion: v1
kind: Service
metadata:
  name: disk-server
  namespace: disks
spec:
  # The IP address is fixed, because the node does the mounting and can't resolve Service names.
  clusterIP: 10.96.0.48
  selector:
    app: disk-server
  ports:
    - name: nfs
      port: 2049
---
# The server plays the part of a cloud's disk service. It stores all disks in a directory on its node.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: exports
  namespace: disks
spec:
  storageClassName: standard
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 20Gi
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: disk-server
  namespace: disks
spec:
  replicas: 1
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app: disk-server
  template:
    metadata:
      labels:
        app: disk-server
    spec:
      automountServiceAccountToken: false
      # Run on a control plane node, so that the data survives the loss of any worker node.
      nodeSelector:
        node-role.kubernetes.io/control-plane: ""
      tolerations:
        - key: node-role.kubernetes.io/control-plane
          effect: NoSchedule
      containers:
        - name: disk-server
          image: tabernetes.example/file-server:v1.0.0
          ports:
            - containerPort: 2049
          volumeMounts:
            - name: exports
              mountPath: /exports
      volumes:
        - name: exports
          persistentVolumeClaim:
            claimName: exports
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: disk-controller
  namespace: disks
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: disk-controller
rules:
  - apiGroups: [""]
    resources: [persistentvolumes]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [get, list, watch]
  - apiGroups: [""]
    resources: [persistentvolumeclaims/status]
    verbs: [patch]
  - apiGroups: [""]
    resources: [events]
    verbs: [create, patch]
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses]
    verbs: [get]
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get, list]
  - apiGroups: [storage.k8s.io]
    resources: [volumeattachments]
    verbs: [list, watch, patch]
  - apiGroups: [storage.k8s.io]
    resources: [volumeattachments/status]
    verbs: [patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: disk-controller
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: disk-controller
subjects:
  - kind: ServiceAccount
    name: disk-controller
    namespace: disks
---
# The driver's controller creates, expands and deletes disks for claims, and attaches them for VolumeAttachments.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: disk-controller
  namespace: disks
spec:
  replicas: 1
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app: disk-controller
  template:
    metadata:
      labels:
        app: disk-controller
    spec:
      serviceAccountName: disk-controller
      nodeSelector:
        node-role.kubernetes.io/control-plane: ""
      tolerations:
        - key: node-role.kubernetes.io/control-plane
          effect: NoSchedule
      containers:
        - name: provisioner
          image: tabernetes.example/csi-driver:v1.0.0
          args: [--role=provisioner, --disks, --drivername=disks.csi.tabernetes.example]
        - name: resizer
          image: tabernetes.example/csi-driver:v1.0.0
          args: [--role=resizer, --drivername=disks.csi.tabernetes.example]
        - name: attacher
          image: tabernetes.example/csi-driver:v1.0.0
          args: [--role=attacher, --drivername=disks.csi.tabernetes.example]
---
# The driver's node plugin registers with each kubelet (kubectl get csinodes), and mounts volumes for it.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: disk-node
  namespace: disks
spec:
  selector:
    matchLabels:
      app: disk-node
  template:
    metadata:
      labels:
        app: disk-node
    spec:
      automountServiceAccountToken: false
      hostNetwork: true
      dnsPolicy: ClusterFirstWithHostNet
      tolerations:
        - operator: Exists
      containers:
        - name: node
          image: tabernetes.example/csi-driver:v1.0.0
          args: [--role=node, --port=29654, --drivername=disks.csi.tabernetes.example]
          securityContext:
            privileged: true
          volumeMounts:
            - name: registration
              mountPath: /var/lib/kubelet/plugins_registry
      volumes:
        - name: registration
          hostPath:
            path: /var/lib/kubelet/plugins_registry
            type: DirectoryOrCreate

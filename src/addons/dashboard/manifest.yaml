# A dashboard is an API client, so it has the permissions of its account.
# The lab's dashboard runs in your browser, so this file defines only its accounts.
apiVersion: v1
kind: Namespace
metadata:
  name: dashboard
---
# This account has full access.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: admin
  namespace: dashboard
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: dashboard-admin
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
subjects:
- {kind: ServiceAccount, name: admin, namespace: dashboard}
---
# This account has read-only access, and can't read Secrets.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: viewer
  namespace: dashboard
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: dashboard-view
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {kind: ServiceAccount, name: viewer, namespace: dashboard}
---
# The dashboard also shows these resources, which the built-in "view" role omits.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: dashboard-viewer
rules:
- apiGroups: [""]
  resources: [nodes, persistentvolumes]
  verbs: [get, list, watch]
- apiGroups: [storage.k8s.io]
  resources: [storageclasses, volumeattachments]
  verbs: [get, list, watch]
- apiGroups: [scheduling.k8s.io]
  resources: [priorityclasses]
  verbs: [get, list, watch]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get, list, watch]
- apiGroups: [apiextensions.k8s.io]
  resources: [customresourcedefinitions]
  verbs: [get, list, watch]
# The dashboard reads charts and stored logs from these Services, through the API server's proxy.
- apiGroups: [""]
  resources: [services/proxy]
  resourceNames: [prometheus, "prometheus:9090", log-store, "log-store:80"]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: dashboard-viewer
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: dashboard-viewer}
subjects:
- {kind: ServiceAccount, name: viewer, namespace: dashboard}

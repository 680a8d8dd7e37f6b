# The Gateway API's CRDs, and a controller that serves Gateways of the class nginx.
#
#   kubectl apply -f ~/applications/gateway-demo.yaml
#   kubectl get gateway demo                # its ADDRESS
#   curl -H 'Host: demo.test' ADDRESS
#   kubectl describe httproute demo         # the conditions explain what's wrong
#   kubectl logs -n gateway-system deploy/gateway-controller
#
# To keep CRDs that you've already installed, apply this file with -l app.kubernetes.io/name=gateway-controller.
apiVersion: v1
kind: Namespace
metadata:
  name: gateway-system
  labels: {app.kubernetes.io/name: gateway-controller}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: gateway-controller
  namespace: gateway-system
  labels: {app.kubernetes.io/name: gateway-controller}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: gateway-controller
  labels: {app.kubernetes.io/name: gateway-controller}
rules:
  # The controller can read every Secret, because any of them may hold a certificate.
  - {apiGroups: [""], resources: [namespaces, services, secrets], verbs: [list, watch]}
  - {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list, watch]}
  - apiGroups: [gateway.networking.k8s.io]
    resources: [gatewayclasses, gateways, httproutes, grpcroutes, referencegrants]
    verbs: [list, watch]
  - apiGroups: [gateway.networking.k8s.io]
    resources: [gatewayclasses/status, gateways/status, httproutes/status, grpcroutes/status]
    verbs: [update]
  - {apiGroups: [gateway.networking.k8s.io], resources: [gatewayclasses], verbs: [create]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: gateway-controller
  labels: {app.kubernetes.io/name: gateway-controller}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: gateway-controller}
subjects:
  - {kind: ServiceAccount, name: gateway-controller, namespace: gateway-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: gateway-controller
  namespace: gateway-system
  labels: {app.kubernetes.io/name: gateway-controller}
rules:
  # Each Gateway gets a Service in this namespace, and the controller assigns its external IP.
  - {apiGroups: [""], resources: [services], verbs: [create, update, delete]}
  - {apiGroups: [""], resources: [services/status], verbs: [update]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: gateway-controller
  namespace: gateway-system
  labels: {app.kubernetes.io/name: gateway-controller}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: gateway-controller}
subjects:
  - {kind: ServiceAccount, name: gateway-controller, namespace: gateway-system}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: gateway-controller
  namespace: gateway-system
  labels: {app.kubernetes.io/name: gateway-controller}
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: gateway-controller}
  template:
    metadata:
      labels: {app.kubernetes.io/name: gateway-controller}
    spec:
      serviceAccountName: gateway-controller
      # Prefer a worker node.
      tolerations:
        - {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              preference:
                matchExpressions:
                  - {key: node-role.kubernetes.io/control-plane, operator: DoesNotExist}
      containers:
        - name: controller
          image: tabernetes.example/gateway-controller:v1.0.0
          args:
            # The controller creates this class unless another one has the controllerName tabernetes.example/gateway-controller.
            - --create-gateway-class=nginx
          env:
            - {name: POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
          readinessProbe:
            httpGet: {path: /healthz, port: 8081}
            periodSeconds: 5
          resources:
            requests: {cpu: 50m, memory: 64Mi}

# Two versions of an application behind a Gateway. Install the add-on first:
#
#   kubectl apply -f ~/addons/gateway.yaml
#   kubectl apply -f ~/applications/gateway-demo.yaml
#   kubectl wait --for=condition=Programmed gateway/demo --timeout=2m
#   IP=$(kubectl get gateway demo -o jsonpath='{.status.addresses[0].value}')
#   curl -H 'Host: demo.test' $IP                     # 80% go to v1, and 20% to v2
#   curl -H 'Host: demo.test' -H 'Version: two' $IP   # always v2
#   curl -H 'Host: demo.test' $IP/v2/hello            # v2 gets /hello
#   curl -H 'Host: demo.test' -i $IP/old              # a redirect
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: demo
spec:
  gatewayClassName: nginx
  listeners:
    - name: http
      protocol: HTTP
      port: 80
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: demo
spec:
  parentRefs:
    - name: demo
  hostnames:
    - demo.test
  rules:
    # A rule without matches gets the requests that no other rule matches.
    - backendRefs:
        - {name: demo-v1, port: 80, weight: 80}
        - {name: demo-v2, port: 80, weight: 20}
    - matches:
        - headers:
            - {name: Version, value: two}
      backendRefs:
        - {name: demo-v2, port: 80}
    - matches:
        - path: {type: PathPrefix, value: /v2}
      filters:
        - type: URLRewrite
          urlRewrite:
            path: {type: ReplacePrefixMatch, replacePrefixMatch: /}
      backendRefs:
        - {name: demo-v2, port: 80}
    - matches:
        - path: {type: Exact, value: /old}
      filters:
        - type: RequestRedirect
          requestRedirect:
            statusCode: 301
            path: {type: ReplaceFullPath, replaceFullPath: /v2/new}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: demo-v1
spec:
  selector:
    matchLabels: {app: demo, version: v1}
  template:
    metadata:
      labels: {app: demo, version: v1}
    spec:
      containers:
        - name: echo
          image: kicbase/echo-server:1.0
---
apiVersion: v1
kind: Service
metadata:
  name: demo-v1
spec:
  selector: {app: demo, version: v1}
  ports:
    - {port: 80, targetPort: 8080}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: demo-v2
spec:
  selector:
    matchLabels: {app: demo, version: v2}
  template:
    metadata:
      labels: {app: demo, version: v2}
    spec:
      containers:
        - name: echo
          image: kicbase/echo-server:1.0
---
apiVersion: v1
kind: Service
metadata:
  name: demo-v2
spec:
  selector: {app: demo, version: v2}
  ports:
    - {port: 80, targetPort: 8080}

# The first line of the page.
message: Hello from Helm

replicaCount: 1

image:
  repository: nginx
  # An empty tag means the chart's appVersion.
  tag: ""

service:
  # ClusterIP, NodePort or LoadBalancer.
  type: ClusterIP
  port: 80

# The container's requests and limits.
resources: {}

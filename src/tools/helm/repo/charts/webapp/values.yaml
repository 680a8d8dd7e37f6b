replicaCount: 2

image:
  repository: ghcr.io/tabernetes/guestbook
  # An empty tag means the chart's appVersion.
  tag: ""

service:
  # ClusterIP, NodePort or LoadBalancer.
  type: ClusterIP
  port: 80

# These values go to the subchart. "helm show values lab/redis" lists them all.
# Leave its password empty, because the guestbook can't authenticate.
redis:
  # Chart.yaml names this value as the condition for installing the subchart.
  enabled: true

# The HOST:PORT of the Redis server to use if redis.enabled is false.
externalRedis: ""

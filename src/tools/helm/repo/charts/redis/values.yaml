image:
  repository: redis
  # An empty tag means the chart's appVersion.
  tag: ""

# With a password, clients have to authenticate. The chart stores it in a Secret.
password: ""

persistence:
  # Keeps the data in a PersistentVolumeClaim. You can't change this in an upgrade.
  enabled: false
  size: 1Gi

# The container's requests and limits.
resources: {}

# The default values of <CHARTNAME>. Templates read them as .Values.
# Override them with --set or -f when you install or upgrade the chart.

# How many pods to run. It has no effect while autoscaling is enabled.
replicaCount: 1

image:
  repository: nginx
  # When the kubelet pulls the image: Always, IfNotPresent or Never.
  pullPolicy: IfNotPresent
  # An empty tag means the appVersion from Chart.yaml.
  tag: ""

# Secrets with the credentials for a private registry, such as [{name: regcred}].
imagePullSecrets: []
# Objects are named RELEASE-CHART. nameOverride replaces the second part, and
# fullnameOverride replaces the whole name.
nameOverride: ""
fullnameOverride: ""

serviceAccount:
  # Set this to false to use a ServiceAccount that already exists.
  create: true
  # Whether pods get the ServiceAccount's token as a file.
  automount: true
  annotations: {}
  # An empty name means the name of the other objects, or "default" if create is false.
  name: ""

# Extra annotations and labels for the pods.
podAnnotations: {}
podLabels: {}

# The security context of the whole pod.
podSecurityContext: {}
  # fsGroup: 2000

# The security context of the container.
securityContext: {}
  # runAsNonRoot: true
  # runAsUser: 1000
  # readOnlyRootFilesystem: true
  # capabilities:
  #   drop: [ALL]

service:
  # ClusterIP, NodePort or LoadBalancer.
  type: ClusterIP
  # The Service's port. The container has to listen on the same one.
  port: 80

# An Ingress routes HTTP traffic to the Service. It needs an ingress controller.
ingress:
  enabled: false
  className: ""
  annotations: {}
  hosts:
    - host: chart-example.local
      paths:
        - path: /
          pathType: ImplementationSpecific
  tls: []
  #  - secretName: chart-example-tls
  #    hosts: [chart-example.local]

# An HTTPRoute does the same with the Gateway API. It needs that API's CRDs, a
# controller and a Gateway.
httpRoute:
  enabled: false
  annotations: {}
  # The Gateways that the route attaches to. sectionName selects a listener.
  parentRefs:
    - name: gateway
      sectionName: http
  hostnames:
    - chart-example.local
  # Each rule has matches and can have filters. All rules route to the Service.
  rules:
    - matches:
        - path:
            type: PathPrefix
            value: /headers

# The container's requests and limits. To set them, remove the braces and
# uncomment the lines below.
resources: {}
  # limits:
  #   cpu: 100m
  #   memory: 128Mi
  # requests:
  #   cpu: 100m
  #   memory: 128Mi

# The kubelet restarts the container when this probe fails.
livenessProbe:
  httpGet:
    path: /
    port: http
# The pod gets traffic only while this probe succeeds.
readinessProbe:
  httpGet:
    path: /
    port: http

# A HorizontalPodAutoscaler. It needs metrics-server and requests in "resources".
autoscaling:
  enabled: false
  minReplicas: 1
  maxReplicas: 100
  targetCPUUtilizationPercentage: 80
  # targetMemoryUtilizationPercentage: 80

# The pod's volumes.
volumes: []
# - name: pages
#   configMap:
#     name: my-pages

# Where the container mounts them.
volumeMounts: []
# - name: pages
#   mountPath: /usr/share/nginx/html

# These three tell the scheduler which nodes the pods can run on.
nodeSelector: {}

tolerations: []

affinity: {}

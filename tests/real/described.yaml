# The objects that `kubectl describe` is compared on: a plain and a detailed one of most kinds. A `status` is written after the object.
# An owner's UID is filled in. Where the real kubectl prints a map in random order, the map has one entry.
# prettier-ignore
shared:
  time: &time '2025-03-04T05:06:07Z'
  later: &later '2025-03-04T08:31:07Z'
  labels: &labels { app: web }
  meta: &meta
    labels: { app: web, tier: front }
    annotations: { note: plain, kubectl.kubernetes.io/last-applied-configuration: '{}' }
  plain: &plain
    metadata: { labels: *labels }
    spec: &plainSpec { containers: [{ name: app, image: nginx }] }
  once: &once { spec: { <<: *plainSpec, restartPolicy: Never } }
  claim: &claim { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
  running: &running { image: nginx, imageID: 'nginx@sha256:1', containerID: 'containerd://1', ready: true, restartCount: 0, state: { running: { startedAt: *time } } }
  detailedSpec: &detailedSpec
    serviceAccountName: detailed
    priorityClassName: detailed
    nodeSelector: { disk: ssd, zone: a }
    tolerations:
      - { key: b, operator: Equal, value: c, effect: NoSchedule }
      - { key: a, operator: Exists, effect: NoExecute, tolerationSeconds: 0 }
      - { operator: Exists }
    topologySpreadConstraints:
      - { maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: *labels } }
      - { maxSkew: 2, topologyKey: rack, whenUnsatisfiable: ScheduleAnyway }
    securityContext: { seccompProfile: { type: Localhost, localhostProfile: audit.json } }
    readinessGates: [{ conditionType: example.com/ready }, { conditionType: example.com/unset }]
    initContainers:
      - { name: setup, image: busybox, command: [sh, -c, "echo one\necho two\n"], resources: { requests: { cpu: 700m } } }
      - { name: sidecar, image: busybox, restartPolicy: Always, resources: { requests: { memory: 10Mi } } }
    containers:
      - name: app
        image: nginx
        args: [--port, '80']
        securityContext: { seccompProfile: { type: RuntimeDefault } }
        ports: [{ name: http, containerPort: 80, hostPort: 8080 }, { containerPort: 53, protocol: UDP }]
        resources: { requests: { cpu: 100m, memory: 64Mi }, limits: { cpu: 1500m, memory: 1Gi, example.com/gpu: '1' } }
        livenessProbe: { httpGet: { path: '/healthz?full=1', port: http, scheme: HTTPS } }
        readinessProbe: { exec: { command: [cat, /tmp/ready] }, initialDelaySeconds: 5 }
        startupProbe: { tcpSocket: { port: 80 } }
        envFrom: [{ configMapRef: { name: plain } }, { prefix: DB_, secretRef: { name: plain, optional: true } }]
        env:
          - { name: PLAIN, value: "one\ntwo" }
          - { name: EMPTY }
          - { name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
          - { name: APP, valueFrom: { fieldRef: { fieldPath: "metadata.labels['app']" } } }
          - { name: NOTE, valueFrom: { fieldRef: { fieldPath: "metadata.annotations['note']" } } }
          - { name: NODE, valueFrom: { fieldRef: { fieldPath: spec.nodeName } } }
          - { name: CPU, valueFrom: { resourceFieldRef: { resource: limits.cpu } } }
          - { name: MEMORY, valueFrom: { resourceFieldRef: { resource: requests.memory, divisor: 1Mi } } }
          - { name: DISK, valueFrom: { resourceFieldRef: { resource: limits.ephemeral-storage } } }
          - { name: PASSWORD, valueFrom: { secretKeyRef: { name: plain, key: password } } }
          - { name: COLOR, valueFrom: { configMapKeyRef: { name: plain, key: color, optional: true } } }
        volumeMounts: [{ name: scratch, mountPath: /var/tmp }, { name: config, mountPath: /etc/app, subPath: color, readOnly: true }]
        volumeDevices: [{ name: data, devicePath: /dev/data }]
      - name: helper
        image: busybox
        livenessProbe: { grpc: { port: 9000, service: health } }
        env: [{ name: LIMIT, valueFrom: { resourceFieldRef: { resource: limits.memory } } }]
    volumes:
      - { name: scratch, emptyDir: { medium: Memory, sizeLimit: 1Mi } }
      - { name: config, configMap: { name: plain } }
      - { name: secret, secret: { secretName: plain, optional: true } }
      - { name: data, persistentVolumeClaim: { claimName: detailed } }
      - { name: host, hostPath: { path: /srv } }
      - { name: share, nfs: { server: nfs.example, path: /share } }
      - { name: inline, csi: { driver: csi.example.com, volumeAttributes: { b: '2', a: '1' } } }
      - { name: bare, csi: { driver: csi.example.com } }
      - { name: generic, ephemeral: { volumeClaimTemplate: { metadata: { labels: { a: b, c: d } }, spec: *claim } } }
      - name: facts
        downwardAPI:
          items:
            - { path: labels, fieldRef: { fieldPath: metadata.labels } }
            - { path: cpu, resourceFieldRef: { containerName: app, resource: limits.cpu } }
      - name: all
        projected: { sources: [{ secret: { name: plain } }, { configMap: { name: plain, optional: true } }, { serviceAccountToken: { path: token } }] }
  detailed: &detailed
    metadata: { labels: { app: web, tier: front }, annotations: { a: b, text: "one\ntwo" } }
    spec: *detailedSpec
  backend: &backend { service: { name: detailed, port: { name: http } } }
  event: &event { apiVersion: v1, kind: Event, type: Normal, reason: Noted, message: Something happened, source: { component: tester }, firstTimestamp: *time, lastTimestamp: *time, count: 1 }
  rules: &rules
    - { apiGroups: ['', apps], resources: [pods, deployments/scale], verbs: [get, list] }
    - { apiGroups: [''], resources: [pods], verbs: [watch] }
    - { apiGroups: [''], resources: [secrets], resourceNames: [a, b], verbs: [get] }

# prettier-ignore
objects:
  - { apiVersion: v1, kind: Namespace, metadata: { name: described, <<: *meta } }
  - { apiVersion: v1, kind: Namespace, metadata: { name: limited } }
  - { apiVersion: v1, kind: ServiceAccount, metadata: { name: default } }
  - { apiVersion: v1, kind: ServiceAccount, metadata: { name: detailed, <<: *meta }, imagePullSecrets: [{ name: plain }, { name: absent }], secrets: [{ name: plain }, { name: absent }] }
  - { apiVersion: v1, kind: Secret, metadata: { name: plain }, stringData: { password: example } }
  - { apiVersion: v1, kind: Secret, metadata: { name: token, annotations: { kubernetes.io/service-account.name: detailed } }, type: kubernetes.io/service-account-token, stringData: { token: example } }
  - { apiVersion: v1, kind: ConfigMap, metadata: { name: empty } }
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: plain
      annotations:
        lines: "one\ntwo\n"
        long: '0123456789012345678901234567890123456789012345678901234567890123456789012345678901234567890123456789012345678901234567890123456789012345678901234'
        nearly: 012345678901234567890123456789012345678901234567890123456789012345678901234567890123456789012345678901234567890123456789012345678-end
    data: { color: "red\n\tgreen\n" }
    binaryData: { logo: AAEC }
  - { apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: { name: detailed, <<: *meta }, value: 1000, description: Urgent work }
  - apiVersion: v1
    kind: Node
    metadata: { name: detailed, labels: { node-role.kubernetes.io/control-plane: '', kubernetes.io/role: edge } }
    spec: { unschedulable: true, podCIDR: 10.244.0.0/24, providerID: 'lab://1', taints: [{ key: b, value: c, effect: NoSchedule }, { key: a, effect: NoExecute }] }
    status:
      capacity: &capacity { cpu: '4', memory: 8Gi, ephemeral-storage: 60Gi, hugepages-2Mi: '0', example.com/gpu: '2', attachable-volumes-csi: '3', pods: '110' }
      allocatable: *capacity
      addresses: [{ type: InternalIP, address: 192.0.2.1 }, { type: Hostname, address: detailed }]
      conditions: [{ type: Ready, status: 'True', reason: KubeletReady, message: kubelet is posting ready status, lastHeartbeatTime: *later, lastTransitionTime: *time }]
      nodeInfo: { kubeletVersion: v1.33.4, osImage: Debian, architecture: amd64, operatingSystem: linux }
  - { apiVersion: v1, kind: Node, metadata: { name: plain } }
  - { apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: { name: detailed, namespace: kube-node-lease }, spec: { holderIdentity: detailed, renewTime: '2025-03-04T05:06:07.123456Z' } }

  - { apiVersion: apps/v1, kind: Deployment, metadata: { name: plain }, spec: { selector: &selector { matchLabels: *labels }, strategy: { type: Recreate }, template: *plain } }
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: detailed, <<: *meta }
    spec: { replicas: 3, minReadySeconds: 5, selector: { matchLabels: *labels, matchExpressions: [{ key: tier, operator: In, values: [front, back] }] }, template: *detailed }
    status: { replicas: 3, updatedReplicas: 2, readyReplicas: 1, availableReplicas: 1, unavailableReplicas: 2, conditions: [{ type: Available, status: 'False', reason: MinimumReplicasUnavailable }] }
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata: { name: current, labels: *labels, ownerReferences: [{ apiVersion: apps/v1, kind: Deployment, name: plain, controller: true }] }
    spec: { selector: *selector, template: *plain }
    status: { replicas: 1, conditions: [{ type: ReplicaFailure, status: 'True', reason: FailedCreate }] }
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata: { name: old, labels: *labels, ownerReferences: [{ apiVersion: apps/v1, kind: Deployment, name: plain, controller: true }] }
    spec: { replicas: 0, selector: *selector, template: { metadata: { labels: *labels }, spec: { containers: [{ name: app, image: 'nginx:1.26' }] } } }
  - { apiVersion: v1, kind: ReplicationController, metadata: { name: plain }, spec: { template: *plain } }
  - { apiVersion: apps/v1, kind: DaemonSet, metadata: { name: plain }, spec: { selector: *selector, template: *plain }, status: { desiredNumberScheduled: 3, currentNumberScheduled: 2, numberMisscheduled: 1, numberReady: 1 } }
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: { name: plain }
    spec: { selector: *selector, template: *plain, volumeClaimTemplates: [{ metadata: { name: data, labels: { a: b, c: d }, annotations: { e: f } }, spec: *claim }, { metadata: { name: logs }, spec: { <<: *claim, storageClassName: detailed } }] }
  - { apiVersion: batch/v1, kind: Job, metadata: { name: plain }, spec: { template: *once, parallelism: 2 } }
  - apiVersion: batch/v1
    kind: Job
    metadata: { name: detailed, <<: *meta }
    spec: { template: *once, completionMode: Indexed, completions: 3, backoffLimitPerIndex: 1, maxFailedIndexes: 2, activeDeadlineSeconds: 60, ttlSecondsAfterFinished: 0 }
    status: { startTime: *time, completionTime: *later, succeeded: 3, ready: 0, completedIndexes: 0-2, conditions: [{ type: SuccessCriteriaMet, status: 'True' }, { type: Complete, status: 'True' }] }
  - { apiVersion: batch/v1, kind: CronJob, metadata: { name: plain }, spec: { schedule: '* * * * *', jobTemplate: { spec: { template: *once } } } }
  - apiVersion: batch/v1
    kind: CronJob
    metadata: { name: detailed, <<: *meta }
    spec: { schedule: '@daily', timeZone: Etc/UTC, suspend: true, startingDeadlineSeconds: 30, jobTemplate: { spec: { template: *once, parallelism: 2, completions: 4, backoffLimit: 1, activeDeadlineSeconds: 9 } } }
    status: { lastScheduleTime: *time, active: [{ name: one }, { name: two }] }

  - { apiVersion: v1, kind: Pod, metadata: { name: plain, labels: *labels, ownerReferences: [{ apiVersion: apps/v1, kind: ReplicaSet, name: current, controller: true }] }, spec: *plainSpec }
  - apiVersion: v1
    kind: Pod
    metadata: { name: detailed, <<: *meta }
    spec: { <<: *detailedSpec, nodeName: detailed }
    status:
      phase: Running
      startTime: *time
      hostIP: 192.0.2.1
      podIP: 10.244.0.5
      conditions: [{ type: Ready, status: 'False' }, { type: example.com/ready, status: 'True' }]
      initContainerStatuses:
        - { <<: *running, name: setup, state: { terminated: { exitCode: 0, reason: Completed, startedAt: *time, finishedAt: *later } } }
        - { <<: *running, name: sidecar }
      containerStatuses:
        - { <<: *running, name: app }
        - { <<: *running, name: helper, ready: false, restartCount: 4, state: { waiting: { reason: CrashLoopBackOff, message: back-off 40s } }, lastState: { terminated: { exitCode: 137, signal: 9, reason: OOMKilled, message: "out of\nmemory\n" } } }
  - { apiVersion: v1, kind: Pod, metadata: { name: gated }, spec: { <<: *plainSpec, automountServiceAccountToken: false, schedulingGates: [{ name: example.com/wait }] } }
  - { apiVersion: v1, kind: Pod, metadata: { name: terminating }, spec: { <<: *plainSpec, nodeName: detailed }, isDeleted: true }
  - apiVersion: v1
    kind: Pod
    metadata: { name: evicted, finalizers: [example.com/hold] }
    spec: { <<: *plainSpec, nodeName: detailed }
    status: { phase: Failed, reason: Evicted, message: 'The node was low on resource: memory.' }
    isDeleted: true

  - { apiVersion: v1, kind: Service, metadata: { name: plain }, spec: { clusterIP: None } }
  - { apiVersion: v1, kind: Service, metadata: { name: external }, spec: { type: ExternalName, externalName: example.com, ports: [{ port: 80 }] } }
  - apiVersion: v1
    kind: Service
    metadata: { name: detailed, <<: *meta }
    spec:
      type: LoadBalancer
      selector: { app: web, tier: front }
      externalIPs: [192.0.2.7]
      loadBalancerIP: 192.0.2.8
      loadBalancerSourceRanges: [192.0.2.0/24]
      externalTrafficPolicy: Local
      trafficDistribution: PreferClose
      sessionAffinity: ClientIP
      ports: [{ name: http, port: 80, targetPort: http, appProtocol: http }, { name: dns, port: 53, protocol: UDP }]
    status: { loadBalancer: { ingress: [{ ip: 192.0.2.8 }, { hostname: lb.example }] } }
  - apiVersion: discovery.k8s.io/v1
    kind: EndpointSlice
    metadata: { name: detailed, labels: { kubernetes.io/service-name: detailed } }
    addressType: IPv4
    ports: [{ name: http, port: 8080 }]
    endpoints:
      - { addresses: [10.244.0.5], conditions: { ready: true, serving: true }, hostname: web, nodeName: detailed, zone: a, targetRef: { kind: Pod, name: detailed } }
      - { addresses: [10.244.0.6], conditions: { ready: false } }
      - { addresses: [10.244.0.7, 10.244.0.8] }
      - { addresses: [10.244.0.9] }
      - { addresses: [10.244.0.10] }
      - { addresses: [10.244.0.11] }
  - { apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, metadata: { name: plain }, addressType: IPv4 }
  - { apiVersion: v1, kind: Endpoints, metadata: { name: plain } }
  - { apiVersion: v1, kind: Endpoints, metadata: { name: detailed }, subsets: [{ addresses: [{ ip: 10.244.0.5 }, { ip: 10.244.0.7 }], ports: [{ port: 80 }] }, { notReadyAddresses: [{ ip: 10.244.0.6 }] }] }
  - { apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: { name: plain }, spec: { defaultBackend: *backend } }
  - { apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: { name: pathless }, spec: { rules: [{ host: a.example }] } }
  - apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: { name: detailed, <<: *meta }
    spec:
      ingressClassName: detailed
      tls: [{ hosts: [a.example, b.example], secretName: plain }, { hosts: [c.example] }]
      rules:
        - { host: a.example, http: { paths: [{ path: /, pathType: Prefix, backend: *backend }, { path: /gone, pathType: Exact, backend: { service: { name: absent, port: { number: 80 } } } }] } }
        - { http: { paths: [{ path: /port, pathType: Prefix, backend: { service: { name: detailed, port: { number: 81 } } } }, { path: /none, pathType: Prefix, backend: { service: { name: plain, port: { number: 80 } } } }] } }
        - { http: { paths: [{ pathType: ImplementationSpecific, backend: { resource: { kind: Bucket, name: files } } }] } }
    status: { loadBalancer: { ingress: [{ ip: 192.0.2.9 }, { ip: 192.0.2.10 }] } }
  - { apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: { name: detailed, <<: *meta }, spec: { controller: example.com/ingress, parameters: { apiGroup: example.com, kind: Settings, name: one } } }
  - { apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: { name: plain }, spec: { podSelector: {} } }
  - apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: { name: detailed, <<: *meta }
    spec:
      podSelector: *selector
      ingress:
        - { ports: [{ port: 80 }, { port: my-port }, { protocol: UDP }, { port: 90, endPort: 99 }], from: [{ podSelector: {} }, { namespaceSelector: *selector, podSelector: *selector }] }
        - {}
      egress: [{ to: [{ ipBlock: { cidr: 10.0.0.0/8, except: [10.1.0.0/16, 10.2.0.0/16] } }, { namespaceSelector: {} }] }]
  - { apiVersion: networking.k8s.io/v1, kind: ServiceCIDR, metadata: { name: detailed }, spec: { cidrs: [10.200.0.0/24] }, status: { conditions: [{ type: Ready, status: 'True', reason: Ready, message: It is ready, lastTransitionTime: *time }] } }
  - { apiVersion: networking.k8s.io/v1, kind: IPAddress, metadata: { name: 10.200.0.1 }, spec: { parentRef: { resource: services, namespace: described, name: plain } } }

  - { apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: { name: plain }, provisioner: example.com/disk }
  - apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: { name: detailed, <<: *meta }
    provisioner: example.com/disk
    parameters: { b: '2', a: '1' }
    allowVolumeExpansion: true
    mountOptions: [ro, noatime]
    allowedTopologies: [{ matchLabelExpressions: [{ key: zone, values: [a, b] }, { key: rack, values: [c] }] }]
  - { apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: plain, annotations: { volume.beta.kubernetes.io/storage-class: old } }, spec: *claim, isDeleted: true }
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: detailed, <<: *meta }
    spec: { <<: *claim, volumeName: local, storageClassName: detailed, dataSource: { kind: PersistentVolumeClaim, name: plain } }
    status: { phase: Bound, accessModes: [ReadWriteMany, ReadWriteOnce], capacity: { storage: 2Gi }, conditions: [{ type: Resizing, status: 'True', lastTransitionTime: *time }] }
  - { apiVersion: v1, kind: PersistentVolume, metadata: { name: plain }, spec: { <<: &volume { accessModes: [ReadWriteOnce], capacity: { storage: 2Gi } }, hostPath: { path: /srv } } }
  - { apiVersion: v1, kind: PersistentVolume, metadata: { name: csi }, spec: { <<: *volume, csi: { driver: csi.example.com, volumeHandle: one, volumeAttributes: { b: '2', a: '1' } } } }
  - apiVersion: v1
    kind: PersistentVolume
    metadata: { name: local, <<: *meta }
    spec:
      <<: *volume
      local: { path: /mnt }
      claimRef: { namespace: described, name: detailed }
      nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [{ key: zone, operator: In, values: [a, b] }, { key: disk, operator: Exists }] }] } }
    status: { phase: Failed, message: The disk is gone }
  - { apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: { name: detailed }, spec: { drivers: [{ name: csi.example.com, nodeID: one, topologyKeys: [zone], allocatable: { count: 3 } }] } }

  - { apiVersion: v1, kind: ResourceQuota, metadata: { name: plain, namespace: limited }, spec: { hard: { pods: '5' } } }
  - apiVersion: v1
    kind: ResourceQuota
    metadata: { name: scoped, namespace: limited }
    spec: { hard: &hard { pods: '5', requests.memory: 1Gi }, scopes: [NotTerminating, NotBestEffort] }
    status: { hard: *hard, used: { pods: '1', requests.memory: '134217728' } }
  - { apiVersion: v1, kind: LimitRange, metadata: { name: plain, namespace: limited }, spec: { limits: [{ type: Container, min: { cpu: 10m }, max: { cpu: '2' } }, { type: PersistentVolumeClaim, max: { storage: 1Gi } }] } }
  - { apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: { name: plain }, spec: { maxUnavailable: 1 } }
  - { apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: { name: detailed }, spec: { minAvailable: 50%, selector: *selector }, status: { disruptionsAllowed: 1, currentHealthy: 3, desiredHealthy: 2, expectedPods: 4 } }
  - { apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: { name: plain }, spec: { scaleTargetRef: &target { apiVersion: apps/v1, kind: Deployment, name: plain }, maxReplicas: 3 } }
  - apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata: { name: detailed, <<: *meta }
    spec:
      scaleTargetRef: *target
      maxReplicas: 9
      behavior: { scaleDown: { stabilizationWindowSeconds: 60 } }
      metrics:
        - { type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 50 } } }
        - { type: ContainerResource, containerResource: { name: memory, container: app, target: { type: AverageValue, averageValue: 1Gi } } }
        - { type: Pods, pods: { metric: { name: requests }, target: { type: AverageValue, averageValue: '10' } } }
        - { type: Object, object: { metric: { name: hits }, describedObject: { kind: Service, name: plain }, target: { type: Value, value: 2k } } }
        - { type: External, external: { metric: { name: queue }, target: { type: AverageValue, averageValue: '30' } } }
    status:
      currentReplicas: 2
      desiredReplicas: 3
      currentMetrics: [{ type: Resource, resource: { name: cpu, current: { averageUtilization: 70, averageValue: 70m } } }]
      conditions: [{ type: AbleToScale, status: 'True', reason: SucceededRescale, message: the scale was updated }]

  - { apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: { name: detailed, <<: *meta }, rules: *rules }
  - { apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: { name: detailed }, rules: [{ nonResourceURLs: [/healthz, /metrics], verbs: [get] }, { apiGroups: ['*'], resources: ['*'], verbs: [list] }] }
  - { apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: { name: detailed }, roleRef: { kind: Role, name: detailed }, subjects: [{ kind: User, name: ada }, { kind: ServiceAccount, name: detailed, namespace: described }] }
  - { apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: { name: plain }, roleRef: { kind: ClusterRole, name: detailed } }
  - apiVersion: certificates.k8s.io/v1
    kind: CertificateSigningRequest
    metadata: { name: detailed, <<: *meta }
    spec:
      signerName: example.com/signer
      expirationSeconds: 86400
      usages: [client auth]
      request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlJQlJqQ0I3Z0lCQURCVU1Rc3dDUVlEVlFRR0V3SkVSVEVOTUFzR0ExVUVCd3dFUW05dWJqRU1NQW9HQTFVRQpDZ3dEWkdWMk1Rd3dDZ1lEVlFRS0RBTnZjSE14RERBS0JnTlZCQXNNQTNkbFlqRU1NQW9HQTFVRUF3d0RZV1JoCk1Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRXM4dCsxWWkzN0hSQ1FMSmxkREZ0aysraHMyVGQKZkg3NTU4Z1NaczlzdGNBbFJ4NVhLb2c1SjVOU20wd3hQaEdRdjNjUVBzbG5jaDJiRTdDeGlPeGdSYUE0TURZRwpDU3FHU0liM0RRRUpEakVwTUNjd0pRWURWUjBSQkI0d0hJSUpZUzVsZUdGdGNHeGxnZ2xpTG1WNFlXMXdiR1dICkJBb0JBZ013Q2dZSUtvWkl6ajBFQXdJRFJ3QXdSQUlnTUFBM1dqMzM0THF0b0RWT2RzMlZvSGlpMGp3WWJITlEKMG5McVlacFlJK2dDSUdVVGptM2kyZDJrS01IRzdwbUc1aUR4YnpCckp2S0JxTWFlSmp3OGJWcFIKLS0tLS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg==
  # These kinds have no describer of their own.
  - { apiVersion: v1, kind: PodTemplate, metadata: { name: plain, <<: *meta }, template: { spec: { containers: [{ name: app, image: nginx, args: [a, b], ports: [{ containerPort: 80, hostIP: 192.0.2.1 }] }] } } }
  - { apiVersion: apps/v1, kind: ControllerRevision, metadata: { name: plain }, revision: 1, data: { ipv4Address: a, nested: [[1, 2], null], with_underscore: 1.5, serverURLs: [], large: 12345678901, text: "one\ntwo" } }

  - { <<: *event, metadata: { name: pod.1 }, involvedObject: { kind: Pod, name: detailed }, type: Warning, reason: BackOff, count: 7, lastTimestamp: '2025-06-01T00:00:00Z', message: "Back-off\n" }
  - { <<: *event, metadata: { name: pod.2 }, involvedObject: { kind: Pod, name: detailed } }
  - apiVersion: v1
    kind: Event
    metadata: { name: pod.3 }
    involvedObject: { kind: Pod, name: detailed }
    type: Warning
    reason: FailedScheduling
    action: Scheduling
    reportingComponent: default-scheduler
    reportingInstance: one
    eventTime: '2025-03-04T05:06:07.000000Z'
    series: { count: 3, lastObservedTime: '2025-05-01T00:00:00.000000Z' }
  - { <<: *event, metadata: { name: node.1, namespace: default }, involvedObject: { kind: Node, name: detailed } }
  - { <<: *event, metadata: { name: node.2, namespace: default }, involvedObject: { kind: Node, name: detailed, uid: detailed }, reason: Starting }
  - { <<: *event, metadata: { name: deployment.1 }, involvedObject: { kind: Deployment, name: plain } }
  # Only a release with the change in `since` gets these objects.
  - { since: VolumeAttributesClass, apiVersion: storage.k8s.io/v1, kind: VolumeAttributesClass, metadata: { name: fast }, driverName: a.test, parameters: { iops: '5', b: c } }
  - { since: DynamicResourceAllocation, apiVersion: resource.k8s.io/v1, kind: DeviceClass, metadata: { name: gpu }, spec: { selectors: [{ cel: { expression: 'true' } }] } }
  - { since: PreferSameTrafficDistribution, apiVersion: v1, kind: Service, metadata: { name: near }, spec: { ports: [{ port: 80 }], trafficDistribution: PreferSameNode } }
  - since: PodLevelResources
    apiVersion: v1
    kind: Pod
    metadata: { name: shared-limits, namespace: default }
    spec: { nodeName: detailed, resources: { limits: { cpu: 1, memory: 100Mi } }, containers: [{ name: a, image: nginx }] }

# The valid objects from which the cases are generated. `Base` in bases.ts explains the fields.
anchors:
  - &when '2025-03-04T05:06:07Z'
  - &selector { matchLabels: { app: web } }
  - &expressions { matchLabels: { app: web }, matchExpressions: [{ key: tier, operator: In, values: [front] }] }
  - &small { metadata: { labels: { app: web } }, spec: { containers: [{ name: app, image: 'nginx:1.27' }] } }
  - &template
    metadata: { labels: { app: web, tier: front }, annotations: { note: hello } }
    spec:
      containers:
        [
          {
            name: app,
            image: 'nginx:1.27',
            ports: [{ containerPort: 80 }],
            env: [{ name: MODE, value: fast }],
            resources: { requests: { cpu: 100m }, limits: { memory: 128Mi } },
            volumeMounts: [{ name: data, mountPath: /data }],
            readinessProbe: { httpGet: { path: /, port: 80 } },
          },
        ]
      volumes: [{ name: data, emptyDir: {} }]
  - &task { spec: { restartPolicy: Never, containers: [{ name: app, image: 'busybox:1.36', command: [sh, -c, date] }] } }
  - &conditions [{ type: Ready, status: 'True', reason: Fine, message: all is well, lastTransitionTime: *when }]
  - &rules [{ apiGroups: [nothing.example.com], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [things], scope: Namespaced }]
  - &hook {
      name: check.example.com,
      admissionReviewVersions: [v1],
      sideEffects: None,
      failurePolicy: Ignore,
      timeoutSeconds: 5,
      rules: *rules,
      clientConfig: { service: { name: hook, namespace: aside, path: /check, port: 443 } },
      namespaceSelector: *expressions,
      matchConditions: [{ name: named, expression: "object.metadata.name != 'x'" }],
    }
  - &subjects [
      { kind: User, name: learner, apiGroup: rbac.authorization.k8s.io },
      { kind: ServiceAccount, name: robot, namespace: compared },
      { kind: Group, name: class },
    ]
  - &nodeTerms { nodeSelectorTerms: [{ matchExpressions: [{ key: disk, operator: In, values: [ssd] }] }] }
  - &attributes { resourceAttributes: { verb: get, resource: pods, namespace: compared } }
bases:
  pod:
    weight: 8
    object: { apiVersion: v1, kind: Pod, metadata: { labels: { app: web } }, spec: { containers: [{ name: app, image: 'nginx:1.27' }] } }
    status:
      {
        phase: Running,
        podIP: 10.244.1.5,
        podIPs: [{ ip: 10.244.1.5 }],
        hostIP: 192.0.2.3,
        startTime: *when,
        conditions: *conditions,
        containerStatuses:
          [
            {
              name: app,
              image: 'nginx:1.27',
              imageID: '',
              ready: true,
              started: true,
              restartCount: 2,
              state: { running: { startedAt: *when } },
              lastState: { terminated: { exitCode: 1, reason: Error, startedAt: *when, finishedAt: *when } },
            },
          ],
      }
  pod-containers:
    weight: 14
    object:
      apiVersion: v1
      kind: Pod
      metadata: { labels: { app: web }, annotations: { note: hello } }
      spec:
        automountServiceAccountToken: false
        serviceAccountName: robot
        securityContext:
          {
            runAsUser: 1000,
            fsGroup: 2000,
            seccompProfile: { type: RuntimeDefault },
            sysctls: [{ name: net.ipv4.tcp_syncookies, value: '1' }],
          }
        initContainers:
          [{ name: prepare, image: 'busybox:1.36', command: [sh, -c, date] }, { name: side, image: 'busybox:1.36', restartPolicy: Always }]
        containers:
          - name: app
            image: nginx:1.27
            args: [--fast]
            ports: [{ name: http, containerPort: 80 }, { name: dns, containerPort: 53, protocol: UDP, hostPort: 5353 }]
            env:
              - { name: MODE, value: fast }
              - { name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
              - { name: COLOR, valueFrom: { configMapKeyRef: { name: settings, key: color } } }
              - { name: PASSWORD, valueFrom: { secretKeyRef: { name: credentials, key: password } } }
              - { name: MEMORY, valueFrom: { resourceFieldRef: { resource: limits.memory, divisor: 1Mi } } }
            envFrom: [{ prefix: APP_, configMapRef: { name: settings } }, { secretRef: { name: credentials } }]
            resources: { requests: { cpu: 100m, memory: 64Mi }, limits: { cpu: 500m, memory: 128Mi } }
            livenessProbe: { httpGet: { path: /healthz, port: http, httpHeaders: [{ name: X-Probe, value: live }] }, periodSeconds: 5 }
            readinessProbe: { tcpSocket: { port: 80 }, initialDelaySeconds: 3 }
            startupProbe: { exec: { command: [cat, /tmp/up] }, failureThreshold: 30 }
            lifecycle: { postStart: { exec: { command: [date] } }, preStop: { sleep: { seconds: 5 } } }
            securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL], add: [NET_BIND_SERVICE] } }
          - {
              name: second,
              image: redis,
              readinessProbe: { grpc: { port: 9000 } },
              resizePolicy: [{ resourceName: cpu, restartPolicy: NotRequired }],
            }
  pod-volumes:
    weight: 9
    object:
      apiVersion: v1
      kind: Pod
      spec:
        automountServiceAccountToken: false
        containers:
          [
            {
              name: app,
              image: 'nginx:1.27',
              volumeMounts:
                [{ name: data, mountPath: /data }, { name: settings, mountPath: /etc/app/a.conf, subPath: a.conf, readOnly: true }],
            },
          ]
        volumes:
          - { name: data, emptyDir: { sizeLimit: 1Gi } }
          - { name: settings, configMap: { name: settings, items: [{ key: a, path: a.conf, mode: 256 }] } }
          - { name: credentials, secret: { secretName: credentials, defaultMode: 256 } }
          - { name: host, hostPath: { path: /var/log, type: Directory } }
          - { name: claim, persistentVolumeClaim: { claimName: data } }
          - { name: share, nfs: { server: nfs.example.com, path: /exports } }
          - { name: facts, downwardAPI: { items: [{ path: labels, fieldRef: { fieldPath: metadata.labels } }] } }
          - {
              name: all,
              projected:
                {
                  sources:
                    [
                      { configMap: { name: settings } },
                      { secret: { name: credentials, items: [{ key: password, path: password }] } },
                      { serviceAccountToken: { path: token, expirationSeconds: 3600 } },
                    ],
                },
            }
          - { name: driver, csi: { driver: disk.example.com, volumeAttributes: { size: small } } }
          - {
              name: scratch,
              ephemeral: { volumeClaimTemplate: { spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } } },
            }
  pod-placement:
    weight: 9
    object:
      apiVersion: v1
      kind: Pod
      metadata: { labels: { app: web } }
      spec:
        containers: [{ name: app, image: 'nginx:1.27' }]
        nodeSelector: { disk: ssd }
        priorityClassName: high
        schedulingGates: [{ name: example.com/wait }]
        readinessGates: [{ conditionType: example.com/balanced }]
        tolerations:
          [
            { key: dedicated, operator: Equal, value: web, effect: NoSchedule },
            { key: gone, operator: Exists, effect: NoExecute, tolerationSeconds: 60 },
          ]
        affinity:
          nodeAffinity:
            {
              requiredDuringSchedulingIgnoredDuringExecution: *nodeTerms,
              preferredDuringSchedulingIgnoredDuringExecution:
                [{ weight: 10, preference: { matchExpressions: [{ key: cores, operator: Gt, values: ['4'] }] } }],
            }
          podAffinity:
            {
              preferredDuringSchedulingIgnoredDuringExecution:
                [{ weight: 50, podAffinityTerm: { topologyKey: topology.kubernetes.io/zone, labelSelector: *selector } }],
            }
          podAntiAffinity:
            { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname, labelSelector: *expressions }] }
        topologySpreadConstraints:
          [{ maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: *selector }]
        dnsPolicy: None
        dnsConfig: { nameservers: [192.0.2.53], searches: [example.com], options: [{ name: ndots, value: '2' }] }
        hostAliases: [{ ip: 192.0.2.9, hostnames: [db.example.com] }]
        hostname: web
        subdomain: shop
  pod-guarded:
    weight: 4
    object:
      {
        apiVersion: v1,
        kind: Pod,
        metadata: { namespace: guarded },
        spec:
          {
            securityContext: { runAsNonRoot: true, seccompProfile: { type: RuntimeDefault } },
            volumes: [{ name: data, emptyDir: {} }],
            containers:
              [
                {
                  name: app,
                  image: 'nginx:1.27',
                  ports: [{ containerPort: 80 }],
                  securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } },
                },
              ],
          },
      }
  pod-limited:
    weight: 2
    object:
      {
        apiVersion: v1,
        kind: Pod,
        metadata: { namespace: limited },
        spec:
          { containers: [{ name: app, image: 'nginx:1.27', resources: { requests: { cpu: 200m, memory: 64Mi }, limits: { cpu: 400m } } }] },
      }
  binding:
    {
      isTransient: true,
      subresource: pods/waiting/binding,
      object: { apiVersion: v1, kind: Binding, metadata: { name: waiting }, target: { kind: Node, name: nowhere } },
    }
  eviction:
    {
      isTransient: true,
      subresource: pods/waiting/eviction,
      object: { apiVersion: policy/v1, kind: Eviction, metadata: { name: waiting }, deleteOptions: { gracePeriodSeconds: 5 } },
    }
  tokenrequest:
    {
      isTransient: true,
      subresource: serviceaccounts/robot/token,
      object:
        {
          apiVersion: authentication.k8s.io/v1,
          kind: TokenRequest,
          metadata: { name: robot },
          spec: { audiences: [vault], expirationSeconds: 3600 },
        },
    }
  podtemplate: { object: { apiVersion: v1, kind: PodTemplate, template: *small } }
  replicationcontroller:
    {
      weight: 2,
      object: { apiVersion: v1, kind: ReplicationController, spec: { replicas: 2, selector: { app: web }, template: *small } },
      status: { replicas: 2, readyReplicas: 1 },
    }
  service: { weight: 5, object: { apiVersion: v1, kind: Service, spec: { selector: { app: web }, ports: [{ port: 80 }] } } }
  service-nodeport:
    {
      weight: 4,
      object:
        {
          apiVersion: v1,
          kind: Service,
          spec:
            {
              type: NodePort,
              selector: { app: web },
              sessionAffinity: ClientIP,
              sessionAffinityConfig: { clientIP: { timeoutSeconds: 600 } },
              ports: [{ name: http, port: 80, targetPort: http }, { name: dns, port: 53, protocol: UDP, targetPort: 5353 }],
            },
        },
    }
  service-balancer:
    weight: 3
    object:
      {
        apiVersion: v1,
        kind: Service,
        spec:
          {
            type: LoadBalancer,
            externalTrafficPolicy: Local,
            loadBalancerSourceRanges: [192.0.2.0/24],
            externalIPs: [192.0.2.7],
            selector: { app: web },
            ports: [{ port: 443, targetPort: 8443 }],
          },
      }
    status: { loadBalancer: { ingress: [{ ip: 192.0.2.80 }, { hostname: lb.example.com }] } }
  service-headless:
    { weight: 2, object: { apiVersion: v1, kind: Service, spec: { clusterIP: None, selector: { app: web }, ports: [{ port: 80 }] } } }
  service-external: { weight: 2, object: { apiVersion: v1, kind: Service, spec: { type: ExternalName, externalName: db.example.com } } }
  endpoints:
    {
      weight: 2,
      object:
        {
          apiVersion: v1,
          kind: Endpoints,
          subsets: [{ addresses: [{ ip: 192.0.2.1 }], notReadyAddresses: [{ ip: 192.0.2.2 }], ports: [{ name: http, port: 80 }] }],
        },
    }
  configmap:
    {
      weight: 2,
      object:
        {
          apiVersion: v1,
          kind: ConfigMap,
          metadata: { labels: { app: web }, annotations: { note: hello } },
          data: { color: blue },
          binaryData: { blob: AAEC },
        },
    }
  configmap-immutable: { object: { apiVersion: v1, kind: ConfigMap, immutable: true, data: { color: blue } } }
  secret: { weight: 2, object: { apiVersion: v1, kind: Secret, data: { password: aGVsbG8= }, stringData: { other: plain } } }
  secret-tls: { object: { apiVersion: v1, kind: Secret, type: kubernetes.io/tls, data: { tls.crt: aGVsbG8=, tls.key: aGVsbG8= } } }
  secret-registry:
    { object: { apiVersion: v1, kind: Secret, type: kubernetes.io/dockerconfigjson, stringData: { .dockerconfigjson: '{"auths":{}}' } } }
  serviceaccount:
    { object: { apiVersion: v1, kind: ServiceAccount, imagePullSecrets: [{ name: registry }], secrets: [{ name: credentials }] } }
  namespace:
    {
      weight: 2,
      object:
        {
          apiVersion: v1,
          kind: Namespace,
          metadata:
            { labels: { team: blue, pod-security.kubernetes.io/enforce: baseline, pod-security.kubernetes.io/enforce-version: latest } },
        },
      status: { phase: Active },
    }
  node:
    weight: 3
    object:
      {
        apiVersion: v1,
        kind: Node,
        metadata: { labels: { node-role.kubernetes.io/worker: '' } },
        spec: { podCIDR: 10.244.9.0/24, taints: [{ key: dedicated, value: web, effect: NoSchedule }] },
      }
    status:
      { capacity: { cpu: '4', memory: 8Gi, pods: '110' }, addresses: [{ type: InternalIP, address: 192.0.2.3 }], conditions: *conditions }
  event:
    {
      object:
        {
          apiVersion: v1,
          kind: Event,
          involvedObject: { kind: Pod, name: web, namespace: compared },
          reason: Started,
          message: it started,
          type: Normal,
          count: 1,
          source: { component: kubelet },
          firstTimestamp: *when,
          lastTimestamp: *when,
        },
    }
  event-new:
    {
      object:
        {
          apiVersion: events.k8s.io/v1,
          kind: Event,
          eventTime: '2025-03-04T05:06:07.000000Z',
          regarding: { kind: Pod, name: web, namespace: compared },
          reason: Started,
          action: Start,
          note: it started,
          type: Normal,
          reportingController: example.com/starter,
          reportingInstance: one,
        },
    }
  limitrange:
    {
      weight: 3,
      affectsOthers: true,
      object:
        {
          apiVersion: v1,
          kind: LimitRange,
          metadata: { namespace: aside },
          spec:
            {
              limits:
                [
                  {
                    type: Container,
                    min: { cpu: 50m },
                    max: { cpu: '1', memory: 1Gi },
                    default: { cpu: 500m },
                    defaultRequest: { cpu: 200m },
                    maxLimitRequestRatio: { cpu: '4' },
                  },
                  { type: PersistentVolumeClaim, max: { storage: 5Gi } },
                ],
            },
        },
    }
  resourcequota:
    weight: 3
    object:
      {
        apiVersion: v1,
        kind: ResourceQuota,
        metadata: { namespace: aside },
        spec:
          {
            hard: { pods: '10', requests.cpu: '2', limits.memory: 2Gi },
            scopes: [NotTerminating],
            scopeSelector: { matchExpressions: [{ scopeName: PriorityClass, operator: In, values: [high] }] },
          },
      }
    status: { hard: { pods: '10', requests.cpu: '2', limits.memory: 2Gi }, used: { pods: '1', requests.cpu: 100m, limits.memory: '0' } }
  claim:
    {
      weight: 4,
      object:
        { apiVersion: v1, kind: PersistentVolumeClaim, spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } },
      status: { phase: Pending },
    }
  claim-bound:
    weight: 3
    object:
      {
        apiVersion: v1,
        kind: PersistentVolumeClaim,
        spec:
          {
            accessModes: [ReadWriteOnce],
            storageClassName: growing,
            volumeName: disk,
            selector: *selector,
            dataSource: { kind: PersistentVolumeClaim, name: source },
            resources: { requests: { storage: 1Gi } },
          },
      }
    status: { phase: Bound, accessModes: [ReadWriteOnce], capacity: { storage: 1Gi } }
  claim-limited:
    {
      object:
        {
          apiVersion: v1,
          kind: PersistentVolumeClaim,
          metadata: { namespace: limited },
          spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } },
        },
    }
  volume:
    {
      weight: 3,
      object:
        {
          apiVersion: v1,
          kind: PersistentVolume,
          spec: { capacity: { storage: 1Gi }, accessModes: [ReadWriteOnce], hostPath: { path: /mnt/data } },
        },
      status: { phase: Available },
    }
  volume-local:
    {
      weight: 2,
      object:
        {
          apiVersion: v1,
          kind: PersistentVolume,
          spec:
            {
              capacity: { storage: 1Gi },
              accessModes: [ReadWriteOnce],
              storageClassName: local,
              local: { path: /mnt/disk },
              nodeAffinity: { required: *nodeTerms },
              claimRef: { name: data, namespace: compared },
            },
        },
    }
  volume-nfs:
    {
      object:
        {
          apiVersion: v1,
          kind: PersistentVolume,
          spec:
            {
              capacity: { storage: 5Gi },
              accessModes: [ReadWriteMany, ReadOnlyMany],
              mountOptions: [hard],
              persistentVolumeReclaimPolicy: Recycle,
              nfs: { server: nfs.example.com, path: /exports },
            },
        },
    }
  volume-csi:
    {
      object:
        {
          apiVersion: v1,
          kind: PersistentVolume,
          spec:
            {
              capacity: { storage: 5Gi },
              accessModes: [ReadWriteOncePod],
              csi: { driver: disk.example.com, volumeHandle: disk-1, nodeStageSecretRef: { name: credentials, namespace: compared } },
            },
        },
    }
  deployment:
    weight: 5
    object: { apiVersion: apps/v1, kind: Deployment, spec: { replicas: 3, selector: *selector, template: *small } }
    status: { observedGeneration: 1, replicas: 3, updatedReplicas: 3, readyReplicas: 2, availableReplicas: 2, conditions: *conditions }
  deployment-rich:
    {
      weight: 6,
      object:
        {
          apiVersion: apps/v1,
          kind: Deployment,
          spec:
            {
              replicas: 3,
              minReadySeconds: 5,
              progressDeadlineSeconds: 60,
              revisionHistoryLimit: 3,
              strategy: { type: RollingUpdate, rollingUpdate: { maxSurge: 1, maxUnavailable: 25% } },
              selector: *expressions,
              template: *template,
            },
        },
    }
  deployment-guarded:
    { object: { apiVersion: apps/v1, kind: Deployment, metadata: { namespace: guarded }, spec: { selector: *selector, template: *small } } }
  replicaset:
    {
      weight: 2,
      object: { apiVersion: apps/v1, kind: ReplicaSet, spec: { replicas: 2, selector: *selector, template: *small } },
      status: { replicas: 2, readyReplicas: 1 },
    }
  daemonset:
    weight: 3
    object:
      {
        apiVersion: apps/v1,
        kind: DaemonSet,
        spec:
          {
            selector: *selector,
            updateStrategy: { type: RollingUpdate, rollingUpdate: { maxUnavailable: 1, maxSurge: 0 } },
            template: *small,
          },
      }
    status: { currentNumberScheduled: 2, desiredNumberScheduled: 2, numberMisscheduled: 0, numberReady: 1 }
  statefulset:
    weight: 7
    object:
      apiVersion: apps/v1
      kind: StatefulSet
      spec:
        replicas: 3
        serviceName: web
        selector: *selector
        ordinals: { start: 1 }
        updateStrategy: { type: RollingUpdate, rollingUpdate: { partition: 1 } }
        persistentVolumeClaimRetentionPolicy: { whenDeleted: Delete, whenScaled: Retain }
        template:
          {
            metadata: { labels: { app: web } },
            spec: { containers: [{ name: app, image: 'nginx:1.27', volumeMounts: [{ name: data, mountPath: /data }] }] },
          }
        volumeClaimTemplates:
          [{ metadata: { name: data }, spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } }]
    status: { replicas: 3, readyReplicas: 2, availableReplicas: 2, currentReplicas: 3 }
  controllerrevision: { object: { apiVersion: apps/v1, kind: ControllerRevision, revision: 1, data: { spec: { a: b } } } }
  job:
    { weight: 4, object: { apiVersion: batch/v1, kind: Job, spec: { template: *task } }, status: { active: 1, ready: 1, startTime: *when } }
  job-indexed:
    weight: 6
    object:
      apiVersion: batch/v1
      kind: Job
      spec:
        completionMode: Indexed
        completions: 5
        parallelism: 2
        backoffLimitPerIndex: 1
        maxFailedIndexes: 2
        activeDeadlineSeconds: 600
        ttlSecondsAfterFinished: 60
        suspend: true
        podFailurePolicy:
          {
            rules:
              [
                { action: FailJob, onExitCodes: { containerName: app, operator: In, values: [42] } },
                { action: Ignore, onPodConditions: [{ type: DisruptionTarget }] },
              ],
          }
        successPolicy: { rules: [{ succeededIndexes: 0-2, succeededCount: 2 }] }
        template: *task
    status: { succeeded: 2, completedIndexes: '0,1', failedIndexes: '3', failed: 2 }
  cronjob:
    {
      weight: 5,
      object:
        {
          apiVersion: batch/v1,
          kind: CronJob,
          spec:
            {
              schedule: '*/5 * * * *',
              timeZone: Etc/UTC,
              concurrencyPolicy: Forbid,
              startingDeadlineSeconds: 60,
              jobTemplate: { spec: { backoffLimit: 2, template: *task } },
            },
        },
      status: { lastScheduleTime: *when, active: [{ kind: Job, name: one }] },
    }
  autoscaler-v1:
    {
      weight: 2,
      object:
        {
          apiVersion: autoscaling/v1,
          kind: HorizontalPodAutoscaler,
          spec:
            {
              scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web },
              minReplicas: 1,
              maxReplicas: 5,
              targetCPUUtilizationPercentage: 50,
            },
        },
      status: { currentReplicas: 2, desiredReplicas: 3, currentCPUUtilizationPercentage: 70 },
    }
  autoscaler:
    weight: 6
    object:
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      spec:
        scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web }
        minReplicas: 2
        maxReplicas: 10
        metrics:
          - { type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 60 } } }
          - { type: Pods, pods: { metric: { name: packets }, target: { type: AverageValue, averageValue: 1k } } }
          - {
              type: Object,
              object:
                {
                  metric: { name: requests },
                  describedObject: { apiVersion: v1, kind: Service, name: web },
                  target: { type: Value, value: 10k },
                },
            }
          - {
              type: External,
              external: { metric: { name: queue, selector: *selector }, target: { type: AverageValue, averageValue: '30' } },
            }
          - {
              type: ContainerResource,
              containerResource: { name: memory, container: app, target: { type: AverageValue, averageValue: 100Mi } },
            }
        behavior: { scaleDown: { stabilizationWindowSeconds: 120, policies: [{ type: Percent, value: 50, periodSeconds: 60 }] } }
    status:
      {
        currentReplicas: 2,
        desiredReplicas: 3,
        currentMetrics: [{ type: Resource, resource: { name: cpu, current: { averageUtilization: 70, averageValue: 70m } } }],
      }
  budget:
    {
      weight: 3,
      object: { apiVersion: policy/v1, kind: PodDisruptionBudget, spec: { minAvailable: 2, selector: *expressions } },
      status: { currentHealthy: 3, desiredHealthy: 2, disruptionsAllowed: 1, expectedPods: 3 },
    }
  ingress:
    weight: 6
    object:
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      spec:
        ingressClassName: nginx
        defaultBackend: { service: { name: web, port: { name: http } } }
        tls: [{ hosts: [shop.example.com], secretName: shop }]
        rules:
          [
            {
              host: shop.example.com,
              http:
                {
                  paths:
                    [
                      { path: /, pathType: Prefix, backend: { service: { name: web, port: { number: 80 } } } },
                      {
                        path: /icons,
                        pathType: ImplementationSpecific,
                        backend: { resource: { apiGroup: example.com, kind: Bucket, name: icons } },
                      },
                    ],
                },
            },
          ]
    status: { loadBalancer: { ingress: [{ ip: 192.0.2.80 }] } }
  ingressclass:
    {
      object:
        {
          apiVersion: networking.k8s.io/v1,
          kind: IngressClass,
          spec: { controller: example.com/ingress, parameters: { apiGroup: example.com, kind: Settings, name: outer } },
        },
    }
  networkpolicy:
    weight: 6
    object:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      spec:
        podSelector: *selector
        policyTypes: [Ingress, Egress]
        ingress:
          [
            {
              from:
                [
                  { podSelector: *expressions, namespaceSelector: { matchLabels: { team: blue } } },
                  { ipBlock: { cidr: 192.0.2.0/24, except: [192.0.2.128/25] } },
                ],
              ports: [{ port: 80 }, { port: http, protocol: TCP }],
            },
          ]
        egress: [{ to: [{ namespaceSelector: {} }], ports: [{ protocol: UDP, port: 5000, endPort: 5010 }] }]
  ipaddress:
    {
      affectsOthers: true,
      object:
        {
          apiVersion: networking.k8s.io/v1,
          kind: IPAddress,
          metadata: { name: 192.0.2.44 },
          spec: { parentRef: { group: example.com, resource: gateways, name: outer, namespace: compared } },
        },
    }
  servicecidr:
    { affectsOthers: true, object: { apiVersion: networking.k8s.io/v1, kind: ServiceCIDR, spec: { cidrs: ['2001:db8:1::/112'] } } }
  endpointslice:
    {
      weight: 3,
      object:
        {
          apiVersion: discovery.k8s.io/v1,
          kind: EndpointSlice,
          metadata: { labels: { kubernetes.io/service-name: web } },
          addressType: IPv4,
          endpoints: [{ addresses: [192.0.2.1], conditions: { ready: true }, nodeName: nowhere }],
          ports: [{ name: http, port: 80 }],
        },
    }
  role:
    {
      weight: 2,
      object:
        {
          apiVersion: rbac.authorization.k8s.io/v1,
          kind: Role,
          rules: [{ apiGroups: [''], resources: [pods, pods/log], verbs: [get, list], resourceNames: [web] }],
        },
    }
  clusterrole:
    {
      weight: 2,
      object:
        {
          apiVersion: rbac.authorization.k8s.io/v1,
          kind: ClusterRole,
          rules: [{ apiGroups: [apps], resources: [deployments], verbs: ['*'] }, { nonResourceURLs: [/healthz], verbs: [get] }],
        },
    }
  rolebinding:
    {
      weight: 3,
      object:
        {
          apiVersion: rbac.authorization.k8s.io/v1,
          kind: RoleBinding,
          roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader },
          subjects: *subjects,
        },
    }
  clusterrolebinding:
    {
      weight: 2,
      object:
        {
          apiVersion: rbac.authorization.k8s.io/v1,
          kind: ClusterRoleBinding,
          roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view },
          subjects: *subjects,
        },
    }
  storageclass:
    {
      weight: 2,
      object:
        {
          apiVersion: storage.k8s.io/v1,
          kind: StorageClass,
          provisioner: example.com/disk,
          parameters: { type: ssd },
          allowedTopologies: [{ matchLabelExpressions: [{ key: topology.kubernetes.io/zone, values: [a] }] }],
        },
    }
  csidriver:
    {
      object:
        {
          apiVersion: storage.k8s.io/v1,
          kind: CSIDriver,
          spec: { attachRequired: false, volumeLifecycleModes: [Persistent], tokenRequests: [{ audience: vault }] },
        },
    }
  csinode:
    {
      object:
        {
          apiVersion: storage.k8s.io/v1,
          kind: CSINode,
          spec: { drivers: [{ name: disk.example.com, nodeID: one, topologyKeys: [zone], allocatable: { count: 8 } }] },
        },
    }
  csistoragecapacity:
    {
      object:
        { apiVersion: storage.k8s.io/v1, kind: CSIStorageCapacity, storageClassName: growing, capacity: 10Gi, nodeTopology: *selector },
    }
  volumeattachment:
    {
      object:
        {
          apiVersion: storage.k8s.io/v1,
          kind: VolumeAttachment,
          spec: { attacher: disk.example.com, nodeName: nowhere, source: { persistentVolumeName: disk } },
        },
      status: { attached: true },
    }
  priorityclass:
    { affectsOthers: true, object: { apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, value: 500, description: for the shop } }
  runtimeclass:
    {
      object:
        {
          apiVersion: node.k8s.io/v1,
          kind: RuntimeClass,
          handler: runsc,
          overhead: { podFixed: { memory: 20Mi } },
          scheduling: { nodeSelector: { sandbox: 'yes' }, tolerations: [{ key: sandbox, operator: Exists }] },
        },
    }
  lease:
    {
      object:
        {
          apiVersion: coordination.k8s.io/v1,
          kind: Lease,
          spec: { holderIdentity: one, leaseDurationSeconds: 15, renewTime: '2025-03-04T05:06:07.000000Z' },
        },
    }
  signingrequest:
    weight: 2
    object:
      {
        apiVersion: certificates.k8s.io/v1,
        kind: CertificateSigningRequest,
        spec:
          {
            signerName: kubernetes.io/kube-apiserver-client,
            expirationSeconds: 86400,
            usages: [client auth],
            request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIZE1JR0VBZ0VBTUNJeEVEQU9CZ05WQkFNTUIyeGxZWEp1WlhJeERqQU1CZ05WQkFvTUJXTnNZWE56TUZrdwpFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRWkwN2VHRG9WdGYweUFna25RazVxallEWXdIRUFHaTR6CnhZTFMyZVM2eTR5RDdkaFdFbUdlWWR6T0wvWUVMQkdBV1FvYklKR2ludkphWlRQckp5dHZ1cUFBTUFvR0NDcUcKU000OUJBTUNBMGdBTUVVQ0lEVHFyOXNTT3lPdkQ4NzVoS2UxajlOKzF4eTVwK1A0R29uRGRjUjFwQytLQWlFQQp2ZzVrakFPanlWTHdCTUhKeVpoWWE0UTRWU0JUaERMRWtDaUxucy9qdmlnPQotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0K,
          },
      }
    status: { conditions: [{ type: Failed, status: 'True', reason: Refused, lastUpdateTime: *when, lastTransitionTime: *when }] }
  validatingwebhook:
    {
      weight: 3,
      affectsOthers: true,
      object: { apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, webhooks: [*hook] },
    }
  mutatingwebhook:
    {
      weight: 2,
      affectsOthers: true,
      object:
        {
          apiVersion: admissionregistration.k8s.io/v1,
          kind: MutatingWebhookConfiguration,
          webhooks:
            [
              {
                name: change.example.com,
                admissionReviewVersions: [v1],
                sideEffects: None,
                reinvocationPolicy: IfNeeded,
                rules: *rules,
                clientConfig: { url: 'https://hook.invalid/change' },
              },
            ],
        },
    }
  admissionpolicy:
    weight: 3
    affectsOthers: true
    object:
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      spec:
        paramKind: { apiVersion: v1, kind: ConfigMap }
        matchConstraints: { resourceRules: *rules }
        variables: [{ name: replicas, expression: object.spec.replicas }]
        validations: [{ expression: variables.replicas <= 5, message: too many, reason: Invalid }]
        auditAnnotations: [{ key: count, valueExpression: string(variables.replicas) }]
  admissionbinding:
    {
      weight: 2,
      affectsOthers: true,
      object:
        {
          apiVersion: admissionregistration.k8s.io/v1,
          kind: ValidatingAdmissionPolicyBinding,
          spec:
            {
              policyName: absent,
              validationActions: [Deny],
              paramRef: { name: settings, parameterNotFoundAction: Deny },
              matchResources: { namespaceSelector: *selector },
            },
        },
    }
  definition:
    weight: 8
    affectsOthers: true
    object:
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: { name: gadgets.example.org }
      spec:
        group: example.org
        scope: Namespaced
        names: { plural: gadgets, singular: gadget, kind: Gadget, shortNames: [gd], categories: [toys] }
        versions:
          - name: v1
            served: true
            storage: true
            subresources: { status: {}, scale: { specReplicasPath: .spec.replicas, statusReplicasPath: .status.replicas } }
            additionalPrinterColumns: [{ name: Size, type: string, jsonPath: .spec.size }]
            schema:
              {
                openAPIV3Schema:
                  {
                    type: object,
                    properties:
                      {
                        spec:
                          {
                            type: object,
                            required: [size],
                            x-kubernetes-validations: [{ rule: self.replicas < 9 }],
                            properties:
                              {
                                size: { type: string, enum: [small, large], default: small },
                                replicas: { type: integer, minimum: 0 },
                                tags: { type: array, items: { type: string } },
                              },
                          },
                      },
                  },
              }
          - {
              name: v2,
              served: true,
              storage: false,
              schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } },
            }
  widget:
    weight: 9
    object:
      {
        apiVersion: example.com/v1,
        kind: Widget,
        spec:
          {
            size: small,
            image: 'nginx:1.27',
            owner: blue,
            replicas: 2,
            maxReplicas: 5,
            ratio: 1.5,
            port: 80,
            tags: [a, b],
            settings: { color: blue },
            extra: { any: thing },
            routes: [{ name: home, path: / }],
          },
      }
    status: { replicas: 2, selector: app=web, conditions: [{ type: Ready, status: 'True' }] }
  apiservice:
    {
      affectsOthers: true,
      object:
        {
          apiVersion: apiregistration.k8s.io/v1,
          kind: APIService,
          metadata: { name: v1.more.example.com },
          spec:
            {
              group: more.example.com,
              version: v1,
              groupPriorityMinimum: 100,
              versionPriority: 10,
              insecureSkipTLSVerify: true,
              service: { name: absent, namespace: aside },
            },
        },
    }
  flowschema:
    weight: 2
    affectsOthers: true
    object:
      apiVersion: flowcontrol.apiserver.k8s.io/v1
      kind: FlowSchema
      spec:
        {
          priorityLevelConfiguration: { name: workload-low },
          matchingPrecedence: 5000,
          distinguisherMethod: { type: ByUser },
          rules:
            [
              {
                subjects: [{ kind: User, user: { name: learner } }],
                resourceRules: [{ verbs: [list], apiGroups: [''], resources: [pods], namespaces: ['*'] }],
                nonResourceRules: [{ verbs: [get], nonResourceURLs: [/healthz] }],
              },
            ],
        }
  prioritylevel:
    {
      affectsOthers: true,
      object:
        {
          apiVersion: flowcontrol.apiserver.k8s.io/v1,
          kind: PriorityLevelConfiguration,
          spec:
            {
              type: Limited,
              limited:
                { nominalConcurrencyShares: 5, limitResponse: { type: Queue, queuing: { queues: 16, handSize: 4, queueLengthLimit: 50 } } },
            },
        },
    }
  tokenreview:
    { weight: 0.3, isTransient: true, object: { apiVersion: authentication.k8s.io/v1, kind: TokenReview, spec: { token: nonsense } } }
  selfsubjectreview: { weight: 0.1, isTransient: true, object: { apiVersion: authentication.k8s.io/v1, kind: SelfSubjectReview } }
  subjectaccessreview:
    {
      isTransient: true,
      object: { apiVersion: authorization.k8s.io/v1, kind: SubjectAccessReview, spec: { user: learner, groups: [class], <<: *attributes } },
    }
  localsubjectaccessreview:
    {
      weight: 0.5,
      isTransient: true,
      object: { apiVersion: authorization.k8s.io/v1, kind: LocalSubjectAccessReview, spec: { user: learner, <<: *attributes } },
    }
  selfsubjectaccessreview:
    { weight: 0.5, isTransient: true, object: { apiVersion: authorization.k8s.io/v1, kind: SelfSubjectAccessReview, spec: *attributes } }
  selfsubjectrulesreview:
    {
      weight: 0.2,
      isTransient: true,
      object: { apiVersion: authorization.k8s.io/v1, kind: SelfSubjectRulesReview, spec: { namespace: compared } },
    }
  pod-resources:
    since: PodLevelResources
    weight: 8
    object:
      apiVersion: v1
      kind: Pod
      spec:
        resources: { requests: { cpu: 500m }, limits: { cpu: '1', memory: 256Mi } }
        resourceClaims: [{ name: gpu, resourceClaimName: shared }, { name: nic, resourceClaimTemplateName: own }]
        initContainers: [{ name: setup, image: 'busybox:1.36', resources: { requests: { cpu: 200m } } }]
        containers:
          - name: web
            image: nginx:1.27
            resources: { requests: { cpu: 100m }, limits: { memory: 64Mi }, claims: [{ name: gpu, request: first }, { name: nic }] }
    status: { phase: Pending, observedGeneration: 1, resourceClaimStatuses: [{ name: nic, resourceClaimName: own-1 }] }
  volumeattributesclass:
    since: VolumeAttributesClass
    object: { apiVersion: storage.k8s.io/v1, kind: VolumeAttributesClass, driverName: disk.example.com, parameters: { iops: '500' } }
  deviceclass:
    since: DynamicResourceAllocation
    object:
      apiVersion: resource.k8s.io/v1
      kind: DeviceClass
      spec:
        selectors: [{ cel: { expression: "cel.bind(gpu, device.attributes['example.com'], gpu.version.isGreaterThan(semver('1.0.0')))" } }]
        config: [{ opaque: { driver: gpu.example.com, parameters: { sharing: none } } }]
  resourceclaim:
    since: DynamicResourceAllocation
    weight: 3
    object:
      apiVersion: resource.k8s.io/v1
      kind: ResourceClaim
      spec:
        devices:
          requests:
            - { name: gpu, exactly: { deviceClassName: gpu, selectors: [{ cel: { expression: "device.driver == 'gpu.example.com'" } }] } }
            - { name: nic, firstAvailable: [{ name: fast, deviceClassName: nic, count: 2 }] }
          constraints: [{ requests: [gpu, nic/fast], matchAttribute: example.com/numa }]
          config: [{ requests: [gpu], opaque: { driver: gpu.example.com, parameters: { sharing: none } } }]
    status:
      allocation: { devices: { results: [{ request: gpu, driver: gpu.example.com, pool: worker-1, device: gpu-0 }] } }
      reservedFor: [{ resource: pods, name: web, uid: web-1 }]
      devices: [{ driver: gpu.example.com, pool: worker-1, device: gpu-0, networkData: { ips: [10.9.8.7/24] } }]
  resourceclaimtemplate:
    since: DynamicResourceAllocation
    object:
      apiVersion: resource.k8s.io/v1
      kind: ResourceClaimTemplate
      spec:
        metadata: { labels: { app: web } }
        spec: { devices: { requests: [{ name: gpu, exactly: { deviceClassName: gpu, allocationMode: All } }] } }
  resourceslice:
    since: DynamicResourceAllocation
    weight: 2
    object:
      apiVersion: resource.k8s.io/v1
      kind: ResourceSlice
      spec:
        driver: gpu.example.com
        nodeName: worker-1
        pool: { name: worker-1, generation: 1, resourceSliceCount: 1 }
        devices:
          [{ name: gpu-0, attributes: { model: { string: large }, firmware: { version: 1.2.3 } }, capacity: { memory: { value: 8Gi } } }]
  pod-restart-rules:
    since: ContainerRestartRules
    weight: 8
    object:
      apiVersion: v1
      kind: Pod
      spec:
        hostnameOverride: web.example.com
        volumes: [{ name: config, emptyDir: {} }, { name: data, image: { reference: 'busybox:1.36' } }]
        initContainers: [{ name: setup, image: 'busybox:1.36', restartPolicy: OnFailure }]
        containers:
          - name: web
            image: nginx:1.27
            restartPolicy: Never
            restartPolicyRules: [{ action: Restart, exitCodes: { operator: In, values: [42] } }]
            env: [{ name: COLOR, valueFrom: { fileKeyRef: { volumeName: config, path: app.env, key: COLOR } } }]
            volumeMounts: [{ name: data, mountPath: /data }]

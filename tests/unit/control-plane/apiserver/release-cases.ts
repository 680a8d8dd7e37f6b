/** These requests get a different answer from a release on. An answer is its status code, its message or object, and its warning. */
import type { ApiRequest } from './lab/server.ts';

const inNamespace = (plural: string, namespace = 'plain', root = '/api/v1'): string => `${root}/namespaces/${namespace}/${plural}`;
export const PODS = inNamespace('pods');
export const JOBS = inNamespace('jobs', 'plain', '/apis/batch/v1');
const RBAC = '/apis/rbac.authorization.k8s.io/v1';
const DEFINITIONS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
const ENFORCE = 'pod-security.kubernetes.io/enforce';
const labels = { app: 'web' };

export const create = (path: string, name: string, fields: object = {}, own: object = labels): ApiRequest => ({
  method: 'POST',
  path,
  body: { metadata: { name, labels: own }, ...fields },
});
export const patch = (path: string, body: object): ApiRequest => ({
  method: 'PATCH',
  path,
  body,
  headers: { 'content-type': 'application/strategic-merge-patch+json' },
});
const podSpec = (spec = {}, container = {}): object => ({ containers: [{ name: 'web', image: 'nginx', ...container }], ...spec });
export const pod = (spec = {}, container = {}, namespace?: string): ApiRequest =>
  create(inNamespace('pods', namespace), 'web', { spec: podSpec(spec, container) });
export const workload = (plural: string, container = {}, matchLabels = labels): ApiRequest =>
  create(inNamespace(plural, 'plain', '/apis/apps/v1'), 'web', {
    spec: { selector: { matchLabels }, template: { metadata: { labels }, spec: podSpec({}, container) } },
  });
const service = (spec: object): ApiRequest => create(inNamespace('services'), 'web', { spec: { ports: [{ port: 80 }], ...spec } });
const autoscaler = (apiVersion: string, behavior?: object): ApiRequest =>
  create(inNamespace('horizontalpodautoscalers', 'plain', '/apis/autoscaling/v2'), 'web', {
    spec: { maxReplicas: 2, scaleTargetRef: { apiVersion, kind: 'Deployment', name: 'web' }, behavior },
  });
const limits = (memory: string): object => ({ resources: { limits: { cpu: '1', memory } } });
const setup = (memory: string): object => ({ name: 'setup', image: 'busybox', ...limits(memory) });
const claim = (volumeAttributesClassName: string): ApiRequest =>
  create(inNamespace('persistentvolumeclaims'), 'data', {
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } }, volumeAttributesClassName },
  });
const quota = (namespace: string, name: string, amount: string, scopeSelector?: object): ApiRequest[] => [
  create(inNamespace('resourcequotas', namespace), 'all', { spec: { hard: { [name]: amount }, scopeSelector } }),
  patch(inNamespace('resourcequotas/all/status', namespace), { status: { hard: { [name]: amount }, used: { [name]: '0' } } }),
];
const suspendedJob = (name: string, active: number): ApiRequest[] => [
  create(JOBS, name, { spec: { suspend: true, template: { spec: podSpec({ restartPolicy: 'Never' }) } } }),
  patch(`${JOBS}/${name}/status`, {
    status: { active, startTime: '2025-01-01T00:00:00Z', conditions: [{ type: 'Suspended', status: 'True' }] },
  }),
];
function definition(plural: string, kind: string, size: object): ApiRequest {
  const schema = { openAPIV3Schema: { type: 'object', properties: { size } } };
  const versions = [{ name: 'v1', served: true, storage: true, schema }];
  return create(DEFINITIONS, `${plural}.example.com`, {
    spec: { group: 'example.com', scope: 'Cluster', names: { plural, kind }, versions },
  });
}

const NAMESPACES = {
  plain: {},
  counted: {},
  limited: {},
  guarded: { [ENFORCE]: 'baseline' },
  pinned: { [ENFORCE]: 'baseline', [`${ENFORCE}-version`]: 'v1.33' },
};

export const SETUP: readonly ApiRequest[] = [
  definition('shirts', 'Shirt', { type: 'integer', 'x-kubernetes-validations': [{ rule: 'self < 5' }] }),
  definition('socks', 'Sock', { type: 'integer', format: 'int32' }),
  definition('hats', 'Hat', { type: 'string', format: 'k8s-short-name' }),
  ...Object.entries(NAMESPACES).flatMap(([name, own]) => [
    create('/api/v1/namespaces', name, {}, own),
    create(inNamespace('serviceaccounts', name), 'default'),
  ]),
  create('/api/v1/nodes', 'one', {}, { 'topology.kubernetes.io/zone': 'east' }),
  create(PODS, 'sized', { spec: podSpec({}, { resources: { requests: { memory: '1Mi' }, limits: { memory: '2Gi' } } }) }),
  create(PODS, 'shared', { spec: podSpec(limits('1Gi')) }),
  create(PODS, 'bound', { spec: podSpec({ nodeName: 'one', initContainers: [setup('1Gi')] }, { resources: { requests: { cpu: '1' } } }) }),
  create(PODS, 'unbound', { spec: podSpec({ initContainers: [setup('1Gi')] }) }),
  create('/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations', 'reviews', {
    webhooks: [
      {
        name: 'reviews.example.com',
        clientConfig: { service: { namespace: 'plain', name: 'missing' } },
        rules: [{ apiGroups: ['*'], apiVersions: ['*'], resources: ['selfsubjectreviews'], operations: ['CREATE'] }],
        sideEffects: 'None',
        admissionReviewVersions: ['v1'],
      },
    ],
  }),
  ...suspendedJob('stopped', 0),
  ...suspendedJob('stopping', 1),
  ...quota('counted', 'limits.memory', '1Gi'),
  ...quota('plain', 'requests.storage', '1Mi', {
    matchExpressions: [{ scopeName: 'VolumeAttributesClass', operator: 'In', values: ['gold'] }],
  }),
  create(inNamespace('limitranges', 'limited'), 'all', { spec: { limits: [{ type: 'Pod', max: { memory: '1Gi' } }] } }),
  create(`${RBAC}/clusterroles`, 'reader', { rules: [{ apiGroups: [''], resources: ['pods/exec'], verbs: ['get'] }] }),
  create(`${RBAC}/clusterrolebindings`, 'reader', {
    roleRef: { kind: 'ClusterRole', name: 'reader' },
    subjects: [{ kind: 'User', name: 'reader' }],
  }),
  create(PODS, 'ended', { spec: { containers: ['a', 'b'].map((name) => ({ name, image: 'nginx' })) } }),
];

const spread = { maxSkew: 1, topologyKey: 'zone', whenUnsatisfiable: 'DoNotSchedule', labelSelector: {}, matchLabelKeys: ['app'] };
const restartPolicyRules = [{ action: 'Restart', exitCodes: { operator: 'In', values: [42] } }];
const sidecar = { name: 'side', image: 'nginx', restartPolicy: 'Always', restartPolicyRules };
const env = [{ name: 'A', valueFrom: { fileKeyRef: { volumeName: 'data', path: 'a.env', key: 'A' } } }];
const volume = (source: object): object => ({ volumes: [{ name: 'data', ...source }] });
const devices = { volumeDevices: [{ name: 'data', devicePath: '/dev/data' }] };
const resized = { spec: { containers: [{ name: 'web', ...limits('1Gi') }] } };
const token = create(inNamespace('serviceaccounts/default/token'), '', { metadata: { uid: 'other' }, spec: {} });
const asTable = { accept: 'application/json;as=Table;g=meta.k8s.io;v=v1' };
const asRow = (request: ApiRequest): ApiRequest => ({ ...request, headers: { ...request.headers, ...asTable } });
const KERNEL = { kernelVersion: '6.1.0', architecture: 'arm64' };
const ENDED = [
  { name: 'a', state: { terminated: { exitCode: 0, reason: 'Completed' } } },
  { name: 'b', state: { terminated: { exitCode: 1, reason: 'Error' } } },
];
const defaultIngressClass = create('/apis/networking.k8s.io/v1/ingressclasses', 'nginx', {
  metadata: { name: 'nginx', annotations: { 'ingressclass.kubernetes.io/is-default-class': 'true' } },
  spec: { controller: 'k8s.io/ingress-nginx' },
});
const slice = create(inNamespace('endpointslices', 'plain', '/apis/discovery.k8s.io/v1'), 'web', {
  addressType: 'IPv4',
  endpoints: [{ addresses: ['10.0.0.1'], hints: { forNodes: [{ name: 'one' }, { name: 'one' }] } }],
});
const ingress = create(inNamespace('ingresses', 'plain', '/apis/networking.k8s.io/v1'), 'web', {
  spec: { defaultBackend: { service: { name: '1st', port: { number: 80 } } } },
});
const sock = create('/apis/example.com/v1/socks', 'a', { apiVersion: 'example.com/v1', kind: 'Sock', size: 2 ** 31 });
const shirt = create('/apis/example.com/v1/shirts', 'a', { apiVersion: 'example.com/v1', kind: 'Shirt', size: 7 });

const hat = create('/apis/example.com/v1/hats', 'a', { apiVersion: 'example.com/v1', kind: 'Hat', size: 'a.b' });
const restartAll = [{ action: 'RestartAllContainers', exitCodes: { operator: 'In', values: [42] } }];
const resize = (name: string, spec: object): ApiRequest => patch(`${PODS}/${name}/resize`, { spec });
const role = (name: string): ApiRequest => ({ path: `${RBAC}/clusterroles/${name}` });
const emptyImageVolume = create(inNamespace('podtemplates'), 'web', { template: { spec: podSpec(volume({ image: {} })) } });

const statefulSet = (maxUnavailable: number | string): ApiRequest =>
  create(inNamespace('statefulsets', 'plain', '/apis/apps/v1'), 'web', {
    spec: {
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: podSpec() },
      updateStrategy: { rollingUpdate: { maxUnavailable } },
    },
  });
const toZero = create(inNamespace('horizontalpodautoscalers', 'plain', '/apis/autoscaling/v2'), 'web', {
  spec: {
    minReplicas: 0,
    maxReplicas: 2,
    scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' },
    metrics: [{ type: 'External', external: { metric: { name: 'queue' }, target: { type: 'Value', value: '1' } } }],
  },
});
const alphaPod = pod(
  {
    evictionResponders: [{ name: 'example.test/a', priority: 1 }],
    volumes: [
      { name: 'a', emptyDir: { mode: 448 } },
      { name: 'b', secret: { secretName: 'b', defaultUser: 1, items: [{ key: 'k', path: 'p', user: 2 }] } },
    ],
  },
  {
    volumeMounts: [{ name: 'a', mountPath: '/a', bindMountOptions: ['noexec'] }],
    livenessProbe: { httpGet: { port: 80, protocol: 'HTTP2' } },
    readinessProbe: { grpc: { port: 80, mode: 'TLS' } },
  },
);
const gang = create(JOBS, 'gang', {
  spec: { scheduling: { schedulingPolicy: { gang: {} } }, template: { spec: podSpec({ restartPolicy: 'Never' }) } },
});

export const CHANGED_ANSWERS: Record<'1.34' | '1.35' | '1.36' | '1.37', [name: string, request: ApiRequest, answer: string | RegExp][]> = {
  '1.34': [
    ['values as JSON', workload('deployments', {}, { app: 'other' }), 'Invalid value: {"app":"web"}'],
    ['differences as JSON', patch(`${PODS}/sized`, { spec: { hostname: 'a' } }), '- "Hostname": "",\n+ "Hostname": "a",'],
    [
      "a pod's default requests",
      pod(limits('1Gi'), { resources: { requests: { cpu: '100m' } } }),
      '"requests":{"cpu":"100m","memory":"1Gi"}',
    ],
    ["the owner of a pod's default requests", pod(limits('1Gi')), '"f:requests"'],
    ["a pod's QoS class", pod(limits('1Gi')), '"qosClass":"Guaranteed"'],
    ["a container above its pod's limit", pod(limits('1Gi'), limits('2Gi')), 'must be less than or equal to pod limits of 1Gi'],
    ["a pod's limit in a quota", pod(limits('2Gi'), {}, 'counted'), 'requested: limits.memory=2Gi'],
    ["a pod's limit in a LimitRange", pod(limits('2Gi'), {}, 'limited'), 'per Pod is 1Gi, but limit is 2Gi'],
    ['no resize with pod-level resources', patch(`${PODS}/shared/resize`, resized), 'pod-level resources cannot be resized'],
    ['a lower memory limit', patch(`${PODS}/sized/resize`, resized), /^200/],
    ['observedGeneration', patch(`${PODS}/sized/status`, { status: { observedGeneration: 1 } }), '"observedGeneration":1'],
    ['resource claims', pod({}, { resources: { claims: [{ name: 'gpu' }] } }), 'pod.spec.resourceClaims which is empty'],
    ['matchLabelKeys', pod({ topologySpreadConstraints: [spread] }), '{"key":"app","operator":"In","values":["web"]}'],
    ['a dropped restart policy', pod({}, { restartPolicy: 'Never' }), /^201(?!.*"Never")/],
    ['no AppArmor annotation', pod({ securityContext: { appArmorProfile: { type: 'Unconfined' } } }), /^201(?!.*apparmor\.security)/],
    ['devices', pod({ hostUsers: false, ...volume({ persistentVolumeClaim: { claimName: 'a' } }) }, devices), 'when `hostUsers` is false'],
    ["a probe's host", pod({}, { livenessProbe: { tcpSocket: { host: 'a', port: 80 } } }, 'guarded'), 'uses probe or lifecycle host "a"'],
    ["a StatefulSet's template", workload('statefulsets', { image: '' }), 'containers[0].image: Required value'],
    ["an autoscaler's target", autoscaler('v1'), 'apiVersion must specify API group'],
    ['PreferSameNode', service({ trafficDistribution: 'PreferSameNode' }), /^201/],
    ['hints for nodes', slice, 'forNodes[1].name: Duplicate value'],
    ['a headless Service', service({ clusterIP: 'None', sessionAffinity: 'ClientIP' }), 'ignored for headless services'],
    ['a class of attributes', claim('silver'), '"volumeAttributesClassName":"silver"'],
    ['a quota for a class of attributes', claim('gold'), 'exceeded quota'],
    ['an unknown format', definition('hats', 'Hat', { type: 'string', format: 'inch' }), 'unrecognized format'],
    ["a token request's UID", token, /^409 Operation cannot be fulfilled on TokenRequest.authentication.k8s.io "default": the UID/],
  ],
  '1.35': [
    ['restart rules', pod({}, { restartPolicy: 'Never', restartPolicyRules }), '"values":[42]'],
    ['restart rules without a policy', pod({}, { restartPolicyRules }), 'must specify restartPolicy'],
    ['restart rules of a sidecar', pod({ initContainers: [sidecar] }), 'not allowed for init containers with restart policy Always'],
    ['fileKeyRef', pod(volume({ emptyDir: {} }), { env }), '"key":"A","optional":false'],
    ["a fileKeyRef's volume", pod(volume({ configMap: { name: 'a' } }), { env }), 'must be of type emptyDir'],
    ['hostnameOverride', pod({ hostnameOverride: 'a', hostNetwork: true }), 'may not be specified when hostNetwork is true'],
    ['image volumes', pod(volume({ image: { reference: 'nginx' } })), '"pullPolicy":"Always"'],
    ['a tolerance', autoscaler('apps/v1', { scaleUp: { tolerance: '0.05' } }), '"tolerance":"50m"'],
    ['a negative tolerance', autoscaler('apps/v1', { scaleUp: { tolerance: '-1' } }), '"-1": must be greater than or equal to 0'],
    ['topology labels', pod({ nodeName: 'one' }), '"topology.kubernetes.io/zone":"east"'],
    ['user namespaces', pod({ hostUsers: false }, { securityContext: { procMount: 'Unmasked' } }, 'guarded'), /^201/],
    ['no Secrets column', { path: inNamespace('serviceaccounts'), headers: asTable }, /"cells":\["default","\w+"]/],
    ['PreferClose', service({ trafficDistribution: 'PreferClose' }), 'is deprecated'],
    ['label keys', pod({ nodeSelector: { 'a/b/c': 'd' } }), 'a valid label key must'],
    [
      "a failed container's reason in STATUS",
      asRow(patch(`${PODS}/ended/status`, { status: { containerStatuses: ENDED } })),
      '"0/2","Error"',
    ],
    ["a broken rule's value", shirt, 'Invalid value: 7'],
    ['the format k8s-short-name', hat, 'must be of type k8s-short-name'],
    ['the format k8s-long-name', definition('caps', 'Cap', { type: 'string', format: 'k8s-long-name' }), /^201(?!.*unrecognized format)/s],
    ['the error for a pod-level resize', resize('shared', {}), 'feature gate is disabled'],
    [
      'no ConfigMap locks',
      { path: inNamespace('roles/system::leader-locking-kube-scheduler', 'kube-system', RBAC) },
      /^200(?!.*configmaps)/s,
    ],
  ],
  '1.36': [
    ["a node's architecture", asRow(patch('/api/v1/nodes/one/status', { status: { nodeInfo: KERNEL } })), '"6.1.0 (arm64)"'],
    ['the default IngressClass', asRow(defaultIngressClass), '"nginx (default)"'],
    ['the range of int32', sock, 'Checked value must be of type integer with format int32 in size'],
    ['externalIPs', service({ externalIPs: ['192.0.2.1'] }), 'spec.externalIPs is deprecated'],
    ["a digit starts a Service's name", create(inNamespace('services'), '1st', { spec: { ports: [{ port: 80 }] } }), /^201/],
    ["a digit starts a backend's name", ingress, /^201/],
    ["a suspended Job's resources", patch(`${JOBS}/stopped`, { spec: { template: resized } }), /^200/],
    ["a suspended Job's nodes", patch(`${JOBS}/stopped`, { spec: { template: { spec: { nodeSelector: labels } } } }), /^200/],
    ['MutatingAdmissionPolicy', { path: '/apis/admissionregistration.k8s.io/v1' }, '"mutatingadmissionpolicybindings"'],
    ['a strict address', pod({ hostAliases: [{ ip: '010.0.0.1' }] }), 'must not have leading 0s'],
    ['the warning for an unchecked address', service({ type: 'LoadBalancer', loadBalancerIP: '010.0.0.1' }), 'is invalid: use'],
    ['RestartAllContainers', pod({ initContainers: [{ ...sidecar, restartPolicyRules: restartAll }] }), /^201/],
    ['a pod-level resize', resize('shared', limits('2Gi')), /^422.*QOS Class may not change/],
    ['removing pod-level resources', resize('shared', { resources: null }), 'pod-level resources cannot be removed'],
    ["an init container's resize", resize('unbound', { initContainers: [setup('2Gi')] }), /^200/],
    [
      'an infeasible resize',
      resize('bound', { containers: [{ name: 'web', resources: { requests: { cpu: '2' } } }] }),
      /^403.*cpu, requested: 2000/,
    ],
    [
      "a definition's observedGeneration",
      patch(`${DEFINITIONS}/hats.example.com/status`, { status: { observedGeneration: 1 } }),
      '"observedGeneration":1',
    ],
    ['the volume binder reads no Services', role('system:controller:persistent-volume-binder'), /^200(?!.*"services")/s],
    ['workloadRef is gone', pod({ workloadRef: { name: 'a', podGroup: 'b' } }), 'unknown field'],
    ['schedulingGroup is known and dropped', pod({ schedulingGroup: { podGroupName: 'a' } }), /^201(?!.*[".]schedulingGroup)/s],
  ],
  '1.37': [
    ["a template's empty image volume", emptyImageVolume, 'image.reference: Required value'],
    ['a default pod-level limit', pod({ resources: { requests: { cpu: '1', memory: '2Gi' } } }, limits('1Gi')), '"qosClass":"Guaranteed"'],
    [
      'a warning for a dropped projection',
      pod(volume({ projected: { sources: [{ clusterTrustBundle: { name: 'a', path: 'a' } }] } })),
      /^201.*simulate clusterTrustBundle/s,
    ],
    ['webhooks skip reviews', { method: 'POST', path: '/apis/authentication.k8s.io/v1/selfsubjectreviews', body: {} }, /^201/],
    ['a role for trust bundles', role('system:cluster-trust-bundle-discovery'), /^200/],
    ['the node controller reads Leases', role('system:controller:node-controller'), '"leases"'],
    ["a StatefulSet's default maxUnavailable", workload('statefulsets'), '"maxUnavailable":1'],
    ['a maxUnavailable of 0', statefulSet(0), 'maxUnavailable: Invalid value: 0: cannot be 0'],
    ['a maxUnavailable above 100%', statefulSet('101%'), 'must not be greater than 100%'],
    ["an autoscaler's generation", autoscaler('apps/v1'), '"generation":1'],
    ['an autoscaler that scales to zero', toZero, /^201/],
    ['a safe sysctl', pod({ securityContext: { sysctls: [{ name: 'net.ipv4.tcp_notsent_lowat', value: '1' }] } }, {}, 'guarded'), /^201/],
    [
      'alpha fields are known and dropped',
      alphaPod,
      /^201(?!.*(unknown field|"(evictionResponders|bindMountOptions|protocol|mode|user|defaultUser)"))/s,
    ],
    ["a Job's scheduling is known and dropped", gang, /^201(?!.*[".]scheduling\b)/s],
  ],
};

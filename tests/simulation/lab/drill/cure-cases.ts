/** For each cause of a drill, a design that gets it, and the steps of its usual cure. */
import type { ClusterSpec } from '#spec';
import type { DrillAction, DrillCause, DrillTrial } from '#lab';
import { pod, workload } from '../../workload.ts';

/** A command, or an object to apply. */
export type Step = string | object;

export interface CureCase {
  /** The default is one control plane node and two worker nodes. */
  readonly cluster?: Partial<ClusterSpec>;
  /** The steps run while only worker-1 takes new pods, unless `isSpread` is set. */
  readonly design: readonly Step[];
  readonly isSpread?: boolean;
  readonly action: DrillAction;
  /** The default is worker-1. */
  readonly machine?: string;
  readonly limitSeconds?: number;
  readonly cure: readonly Step[];
  /** The default is that nothing is blocked or entirely down, and that `web` gets all its pods back. */
  isCured?(trial: DrillTrial, before: DrillTrial): boolean;
}

const HOST = 'kubernetes.io/hostname';
const labelSelector = { matchLabels: { app: 'web' } };
/** A short toleration keeps the trials short. */
const soon = (tolerationSeconds = 5) => ({
  tolerations: [{ key: 'node.kubernetes.io/unreachable', effect: 'NoExecute', operator: 'Exists', tolerationSeconds }],
});
const spread = (more: object = { nodeTaintsPolicy: 'Honor' }) => ({
  topologySpreadConstraints: [{ maxSkew: 1, topologyKey: HOST, whenUnsatisfiable: 'DoNotSchedule', labelSelector, ...more }],
});
const web = (replicas: number, podSpec: object = {}, container: object = {}) =>
  workload('Deployment', 'web', { replicas }, container, { ...soon(), ...podSpec });
const budget = (name: string, spec: object) => ({
  apiVersion: 'policy/v1',
  kind: 'PodDisruptionBudget',
  metadata: { name },
  spec: { selector: labelSelector, ...spec },
});
const claimSpec = (storageClassName: string, mode = 'ReadWriteOnce') => ({
  storageClassName,
  accessModes: [mode],
  resources: { requests: { storage: '1Gi' } },
});
const claim = (name: string, ...spec: Parameters<typeof claimSpec>) => ({
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name },
  spec: claimSpec(...spec),
});
const using = (claimName: string) => ({ volumes: [{ name: 'data', persistentVolumeClaim: { claimName } }] });
const members = (replicas: number, spec: object = {}) =>
  workload('StatefulSet', 'web', { replicas, ...spec }, {}, { ...soon(), ...spread() });
const withDisks = (className: string) => ({ volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claimSpec(className) }] });
const slow = (initialDelaySeconds: number) => ({ readinessProbe: { tcpSocket: { port: 80 }, initialDelaySeconds, periodSeconds: 2 } });
const daemon = workload('DaemonSet', 'web', {}, {}, { nodeSelector: { disk: 'ssd' } });
const anti = { topologyKey: HOST, labelSelector };

const REMOVE = 'kubectl delete deployment,statefulset,pod -l app=web && kubectl delete deployment,statefulset web --ignore-not-found';
const TWO = [REMOVE, web(2, spread())];
const ONE_AT_A_TIME = budget('web', { maxUnavailable: 1 });
const SSD = { nodeSelector: { disk: 'ssd' } };
const LABEL = (node: string): string => `kubectl label node ${node} disk=ssd`;
const OFF = { action: 'power-off', limitSeconds: 90 } as const;
const DRAIN = { action: 'drain', limitSeconds: 60 } as const;
const THREE_MANAGERS = { controlPlanes: 3, workers: 1 };
const DISKS = { addons: ['disks'] };

const row = ({ workloads }: DrillTrial) => workloads.find(({ name }) => name === 'default/web')!;
const survives = (trial: DrillTrial): boolean => row(trial).verdict === 'survives';
const isBack = (trial: DrillTrial): boolean => row(trial).verdict !== 'down' && trial.selfHealing.outcome !== 'down';
const isFaster = (trial: DrillTrial, before: DrillTrial): boolean => trial.selfHealing.seconds < before.selfHealing.seconds - 20;
const isManaged = ({ changes, selfHealing }: DrillTrial): boolean => changes.outcome !== 'down' && selfHealing.outcome !== 'down';

export const isHealed = (trial: DrillTrial): boolean => !trial.blocked && survives(trial) && isBack(trial);

const restartOn = (namespace: string, name: string): string => `kubectl -n ${namespace} rollout restart deployment ${name}`;
const patchPods = (namespace: string, name: string, spec: object): string =>
  `kubectl -n ${namespace} patch deployment ${name} -p '${JSON.stringify({ spec: { template: { spec } } })}'`;
const CONTROLLER = ['ingress-nginx', 'ingress-nginx-controller'] as const;
const moveSchedulers = (from: string, to: string): string[] =>
  [2, 3].map((at) => `ssh control-plane-${at} mv ${from}/kube-scheduler.yaml ${to}`);

const WEBHOOK_SERVER: Step[] = [
  'openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout key -out crt -subj /CN=check -addext subjectAltName=DNS:check.default.svc',
  'kubectl create secret tls check --cert crt --key key',
  workload(
    'Deployment',
    'check',
    {},
    {
      image: 'registry.k8s.io/e2e-test-images/agnhost:2.53',
      args: ['webhook', '--port=443', '--tls-cert-file=/tls/tls.crt', '--tls-private-key-file=/tls/tls.key'],
      volumeMounts: [{ name: 'tls', mountPath: '/tls' }],
    },
    { volumes: [{ name: 'tls', secret: { secretName: 'check' } }] },
  ),
  'kubectl expose deployment check --port 443 && kubectl rollout status deployment check',
];
const webhook = (operations: string, resources: string, failurePolicy: string): string => {
  const clientConfig = { service: { namespace: 'default', name: 'check', path: '/pods' }, caBundle: 'BUNDLE' };
  const rules = [{ operations: [operations], apiGroups: [''], apiVersions: ['v1'], resources: [resources] }];
  const webhooks = [
    { name: 'check.example.com', clientConfig, rules, failurePolicy, sideEffects: 'None', admissionReviewVersions: ['v1'] },
  ];
  const object = {
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'ValidatingWebhookConfiguration',
    metadata: { name: 'check' },
    webhooks,
  };
  return `echo '${JSON.stringify(object)}' | sed "s|BUNDLE|$(base64 -w0 crt)|" | kubectl apply -f -`;
};
const MIGRATION = {
  apiVersion: 'batch/v1',
  kind: 'Job',
  metadata: { name: 'migrate' },
  spec: {
    template: { spec: { nodeName: 'worker-2', restartPolicy: 'Never', containers: [{ name: 'a', image: 'busybox', command: ['true'] }] } },
  },
};
const POD_ON_FIRST = "kubectl get pods --field-selector spec.nodeName=worker-1 -o 'jsonpath={.items[0].metadata.name}'";
const cpus = (cpu: number) => ({ resources: { requests: { cpu } } });
/** It's on the other node, and ready only while `web` responds. */
const FRONT = workload(
  'Deployment',
  'front',
  {},
  { readinessProbe: { exec: { command: ['curl', '-fsm1', 'web'] }, periodSeconds: 2 } },
  { nodeName: 'worker-2' },
);

export const CURE_CASES = {
  onlyPod: { ...OFF, design: [web(1)], cure: TWO },
  allPods: { ...OFF, design: [web(2)], cure: TWO },
  onlyPodWithDisk: {
    ...DRAIN,
    cluster: DISKS,
    design: [claim('data', 'disk'), web(1, using('data'))],
    cure: [REMOVE, members(2, withDisks('disk'))],
  },
  diskAttached: {
    ...OFF,
    cluster: DISKS,
    design: [claim('data', 'disk'), web(1, { ...using('data'), terminationGracePeriodSeconds: 30 })],
    cure: [REMOVE, members(2, withDisks('disk'))],
    isCured: survives,
  },
  zonalVolume: {
    ...DRAIN,
    cluster: DISKS,
    design: [claim('data', 'zonal-disk'), web(1, using('data'))],
    cure: [REMOVE, members(2, withDisks('zonal-disk'))],
    isCured: survives,
  },
  localVolume: {
    ...DRAIN,
    cluster: { addons: ['storage'] },
    design: [claim('data', 'standard'), web(1, using('data'))],
    cure: [REMOVE, claim('shared', 'shared', 'ReadWriteMany'), web(2, { ...spread(), ...using('shared') })],
  },
  onlyNode: { ...OFF, design: [LABEL('worker-1'), daemon], cure: [LABEL('worker-2')] },
  pinned: {
    ...OFF,
    limitSeconds: 20,
    design: [LABEL('worker-1'), web(2, SSD)],
    cure: [LABEL('worker-2'), REMOVE, web(2, { ...SSD, ...spread() })],
    isCured: survives,
  },
  onlyIngressController: {
    ...OFF,
    limitSeconds: 20,
    cluster: { addons: ['ingress'] },
    design: [
      web(1, { nodeName: 'worker-2' }),
      `kubectl -n ${CONTROLLER[0]} delete pods --all`,
      "kubectl create ingress web --rule '/*=web:80'",
    ],
    cure: [`kubectl -n ${CONTROLLER[0]} scale deployment ${CONTROLLER[1]} --replicas 2`],
    isCured: ({ visitors }) => visitors.outcome === 'degraded' || visitors.outcome === 'ok',
  },
  onlyDns: {
    ...OFF,
    limitSeconds: 20,
    design: [
      web(1, { nodeName: 'worker-2' }),
      patchPods('kube-system', 'coredns', { nodeSelector: { 'node-role.kubernetes.io/control-plane': null } }),
    ],
    cure: [restartOn('kube-system', 'coredns')],
    isCured: ({ dns }) => dns?.outcome !== 'down',
  },
  evictionWait: {
    action: 'power-off',
    isSpread: true,
    design: [web(2, { ...spread(), ...soon(60) }), 'kubectl delete service web'],
    cure: TWO,
    isCured: isFaster,
  },
  notEvicted: {
    action: 'power-off',
    design: [web(1, { tolerations: [{ key: 'node.kubernetes.io/unreachable', operator: 'Exists' }] })],
    cure: TWO,
  },
  antiAffinity: {
    ...DRAIN,
    isSpread: true,
    design: [web(2, { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [anti] } } })],
    cure: [
      REMOVE,
      web(2, {
        affinity: { podAntiAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm: anti }] } },
      }),
    ],
  },
  noCapacity: { ...DRAIN, isSpread: true, design: [web(2, {}, cpus(3))], cure: [REMOVE, web(2, spread(), cpus(1))] },
  strictSpread: {
    ...DRAIN,
    isSpread: true,
    design: [LABEL('worker-1'), LABEL('worker-2'), web(2, { ...spread({}), ...SSD })],
    cure: TWO,
  },
  nodeSelector: { ...DRAIN, design: [LABEL('worker-1'), web(1, SSD)], cure: [LABEL('worker-2')], isCured: isBack },
  nodeName: { ...OFF, design: [web(1, { nodeName: 'worker-1' })], cure: TWO },
  noOtherNode: {
    ...DRAIN,
    design: ['kubectl taint node worker-2 team=b:NoSchedule', web(1)],
    cure: ['kubectl taint node worker-2 team-'],
    isCured: isBack,
  },
  notReplaced: {
    ...DRAIN,
    design: [
      'ssh worker-1 mkdir /data',
      web(
        1,
        { volumes: [{ name: 'data', hostPath: { path: '/data', type: 'Directory' } }] },
        { volumeMounts: [{ name: 'data', mountPath: '/data' }] },
      ),
    ],
    cure: ['ssh worker-2 mkdir /data'],
    isCured: isBack,
  },
  stuckTerminating: {
    ...OFF,
    design: [workload('StatefulSet', 'web', {}, {}, { ...soon(), terminationGracePeriodSeconds: 30 })],
    cure: [REMOVE, members(2)],
    isCured: survives,
  },
  barePod: { ...OFF, design: [pod('web', {}, soon())], cure: TWO },
  barePodBlocks: { ...DRAIN, design: [pod('web')], cure: TWO },
  budget: { ...DRAIN, isSpread: true, design: [web(2, spread()), budget('web', { minAvailable: 2 })], cure: [ONE_AT_A_TIME] },
  emptyBudget: { ...DRAIN, isSpread: true, design: [web(2, spread()), budget('web', {})], cure: [ONE_AT_A_TIME] },
  twoBudgets: {
    ...DRAIN,
    isSpread: true,
    design: [web(2, spread()), ONE_AT_A_TIME, budget('other', { minAvailable: 1 })],
    cure: [budget('other', { minAvailable: 1, selector: { matchLabels: { app: 'other' } } })],
  },
  slowTermination: {
    ...DRAIN,
    isSpread: true,
    design: [web(2, spread()), `kubectl get pods -o name | xargs kubectl patch -p '{"metadata":{"finalizers":["example.com/keep"]}}'`],
    cure: [`kubectl get pods -o name | xargs kubectl patch -p '{"metadata":{"finalizers":null}}'`],
  },
  drainFailed: {
    ...DRAIN,
    isSpread: true,
    design: [
      web(2, spread()),
      {
        apiVersion: 'admissionregistration.k8s.io/v1',
        kind: 'ValidatingAdmissionPolicy',
        metadata: { name: 'stay' },
        spec: {
          matchConstraints: {
            resourceRules: [{ operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['pods/eviction'] }],
          },
          validations: [{ expression: 'false' }],
        },
      },
      {
        apiVersion: 'admissionregistration.k8s.io/v1',
        kind: 'ValidatingAdmissionPolicyBinding',
        metadata: { name: 'stay' },
        spec: { policyName: 'stay', validationActions: ['Deny'] },
      },
    ],
    cure: ['kubectl delete validatingadmissionpolicybinding stay'],
  },
  onlyPodEvicted: { ...DRAIN, design: [web(1)], cure: [...TWO, ONE_AT_A_TIME] },
  evictedTogether: { ...DRAIN, design: [web(2)], cure: [...TWO, ONE_AT_A_TIME] },
  drainedInTurn: { action: 'rolling-drain', isSpread: true, design: [web(2, spread(), slow(40))], cure: [ONE_AT_A_TIME] },
  wideBudget: {
    action: 'rolling-drain',
    isSpread: true,
    design: [
      web(2, spread(), slow(40)),
      workload('Deployment', 'queue', { replicas: 2 }),
      budget('web', { selector: {}, minAvailable: 0 }),
    ],
    cure: [ONE_AT_A_TIME],
  },
  uncountedPod: {
    ...DRAIN,
    isSpread: true,
    design: [web(2, spread()), MIGRATION, budget('web', { selector: {}, maxUnavailable: 1 })],
    cure: [ONE_AT_A_TIME],
  },
  onePodService: {
    ...OFF,
    isSpread: true,
    design: [members(2), 'sleep 15', `kubectl set selector service web statefulset.kubernetes.io/pod-name=$(${POD_ON_FIRST})`],
    cure: ['kubectl set selector service web app=web'],
    isCured: survives,
  },
  slowStart: { action: 'drain', isSpread: true, design: [web(2, spread(), slow(60))], cure: TWO, isCured: isFaster },
  abruptHandover: {
    ...DRAIN,
    isSpread: true,
    design: [web(2, spread(), { command: ['sh', '-c', 'sleep 5; exec nginx -g "daemon off;"'] })],
    cure: [
      REMOVE,
      web(
        2,
        { ...spread(), terminationGracePeriodSeconds: 10 },
        { command: ['sh', '-c', 'sleep 5; exec nginx -g "daemon off;"'], ...slow(0), lifecycle: { preStop: { sleep: { seconds: 3 } } } },
      ),
    ],
    isCured: ({ visitors }) => visitors.outcome === 'ok',
  },
  targetFails: {
    ...OFF,
    design: [web(1, soon(300)), FRONT, 'kubectl expose deployment front --port 80'],
    cure: TWO,
    isCured: ({ services }) => services['default/front']!.outcome !== 'down',
  },
  displaced: {
    ...OFF,
    design: [web(1, soon(300)), FRONT],
    cure: [`kubectl patch deployment front --type json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/readinessProbe"}]'`],
    isCured: ({ workloads }) => workloads.find(({ name }) => name === 'default/front')!.verdict === 'survives',
  },
  webhookDown: {
    ...DRAIN,
    design: [web(1, { nodeName: 'worker-2' }), ...WEBHOOK_SERVER, webhook('CREATE', 'pods', 'Fail')],
    cure: [webhook('CREATE', 'pods', 'Ignore')],
    isCured: ({ podCreation, selfHealing }) => podCreation.outcome === 'ok' && selfHealing.outcome === 'ok',
  },
  endpointIsNode: {
    ...OFF,
    cluster: THREE_MANAGERS,
    machine: 'control-plane-1',
    design: ['cp ~/.kube/config saved', 'kubectl config set-cluster kubernetes --server https://10.0.0.11:6443'],
    cure: ['cp saved ~/.kube/config'],
    isCured: isManaged,
  },
  onlyComponent: {
    ...OFF,
    cluster: THREE_MANAGERS,
    machine: 'control-plane-1',
    design: moveSchedulers('/etc/kubernetes/manifests', '/root'),
    cure: moveSchedulers('/root', '/etc/kubernetes/manifests'),
    isCured: isManaged,
  },
  apiFails: {
    ...OFF,
    cluster: { controlPlanes: 1, workers: 1, topology: 'external', etcdMembers: 3 },
    machine: 'etcd-1',
    design: [
      'ssh control-plane cp /etc/kubernetes/manifests/kube-apiserver.yaml /root',
      `ssh control-plane "sed -i -E 's/(--etcd-servers=[^,]*),.*/\\1/' /etc/kubernetes/manifests/kube-apiserver.yaml"`,
    ],
    cure: ['ssh control-plane cp /root/kube-apiserver.yaml /etc/kubernetes/manifests'],
    isCured: isManaged,
  },
} as const satisfies Partial<Record<DrillCause, CureCase>>;

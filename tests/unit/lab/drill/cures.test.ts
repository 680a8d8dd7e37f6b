// @covers src/lab/drill/redundancy.ts
// @covers src/lab/drill/own-data.ts
import { expect, test } from 'vitest';
import type { DrillCause } from '#lab';
import { wordFinding } from '#diagnoses';
import { withCure } from '../../../../src/lab/drill/cures.ts';
import { observe, ONLY, OTHER, pod, type Scene } from './scenes.ts';

const HOST = 'kubernetes.io/hostname';
const labelSelector = { matchLabels: { app: 'web' } };
const metadata = { name: 'web', namespace: 'default' };
const one = (spec: object, kind?: string): Scene => ({ before: [pod('web-1', 'lost', { spec, kind })] });
const two = (spec: object, node = 'lost', kind?: string): Scene => ({
  before: [pod('web-1', 'lost', { spec, kind }), pod('web-2', node, { spec, kind })],
});
const spread = (more: object = {}) => ({
  topologySpreadConstraints: [{ topologyKey: HOST, whenUnsatisfiable: 'DoNotSchedule', maxSkew: 1, labelSelector, ...more }],
});
const mounting = (volume: object, readOnly = false) => ({
  volumes: [{ name: 'data', ...volume }],
  containers: [{ volumeMounts: [{ name: 'data', mountPath: '/data', readOnly }] }],
});
const claiming = (claimName: string) => mounting({ persistentVolumeClaim: { claimName } });
const volume = (name: string, mode: string) => ({ volumes: [{ spec: { accessModes: [mode], claimRef: { namespace: 'default', name } } }] });
const budget = (spec: object, namespace = 'default') => ({
  budgets: [{ metadata: { name: 'keep', namespace }, spec: { selector: labelSelector, ...spec } }],
});
const HOST_PATH = { hostPath: { path: '/srv' } };
const APART = [ONLY, OTHER];
const REPLICAS = 'addReplica spread possibleData';

test.each<[DrillCause, string, Scene]>([
  ['onlyPod', REPLICAS, {}],
  ['onlyPod', 'addReplica possibleData', one(spread())],
  ['onlyPod', 'addReplica correctSpread possibleData', one(spread({ labelSelector: { matchLabels: { app: 'other' } } }))],
  ['onlyPod', 'addReplica spread separateData keepOneReplica', one(mounting(HOST_PATH))],
  ['onlyPod', REPLICAS, one(mounting(HOST_PATH, true))],
  ['onlyPod', 'addReplica spread separateData', one(mounting({ emptyDir: {} }))],
  [
    'onlyPod',
    'addReplica spread separateData',
    { ...one(claiming('data-web-1'), 'StatefulSet'), around: volume('data-web-1', 'ReadWriteOnce') },
  ],
  ['onlyPod', 'ownVolumes', { ...one(claiming('data'), 'StatefulSet'), around: volume('data', 'ReadWriteOnce') }],
  ['onlyPod', 'addReplica spread commonData', { ...one(claiming('data')), around: volume('data', 'ReadWriteMany') }],
  [
    'onlyPod',
    'raiseMinimum spread possibleData',
    { around: { autoscalers: [{ metadata, spec: { scaleTargetRef: { kind: 'ReplicaSet', name: 'web' } } }] } },
  ],
  [
    'onlyPod',
    'addReplica spread mayBeSingleton possibleData',
    { around: { controllers: [{ kind: 'ReplicaSet', metadata, spec: { strategy: { type: 'Recreate' } } }] } },
  ],
  ['onlyPod', 'readyReplicas', { before: [ONLY, pod('web-2')] }],
  ['allPods', 'spread', two({})],
  ['allPods', 'requireSpread', two(spread({ whenUnsatisfiable: 'ScheduleAnyway' }))],
  ['allPods', 'lowerSkew', two(spread({ maxSkew: 2 }))],
  ['allPods', 'reschedule', two(spread())],
  [
    'allPods',
    'relaxPodAffinity',
    two({ affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: HOST }] } } }),
  ],
  ['allPods', 'ownVolumes', { ...two(claiming('data')), around: volume('data', 'ReadWriteOnce') }],
  ['onlyPodEvicted', `${REPLICAS} addBudget`, {}],
  ['onlyPodEvicted', REPLICAS, { around: budget({ maxUnavailable: 1 }) }],
  ['evictedTogether', 'spread changeBudget', { ...two({}), around: budget({ maxUnavailable: '100%' }) }],
  ['drainedInTurn', 'changeBudget', { before: APART, around: budget({ minAvailable: 0 }) }],
  ['drainedInTurn', 'correctBudget', { before: APART, around: budget({ minAvailable: 1 }, 'elsewhere') }],
  ['wideBudget', 'narrowBudget', { before: [...APART, pod('queue-1', 'other')], around: budget({ selector: {}, minAvailable: 1 }) }],
  ['budget', 'changeBudget', { before: APART, around: budget({ minAvailable: 2 }) }],
  ['budget', 'readyForBudget', { before: APART, around: budget({ maxUnavailable: 1 }) }],
  [
    'budget',
    'relaxPodAffinity',
    {
      ...two({ affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: HOST, labelSelector }] } } }),
      around: budget({ maxUnavailable: 1 }),
    },
  ],
  ['budget', `${REPLICAS} acceptOutage`, { around: budget({ minAvailable: 1 }) }],
  ['budget', `${REPLICAS} changeBudget acceptOutage`, { around: budget({ maxUnavailable: 0 }) }],
  ['noOtherNode', 'relaxPodAffinity', two({ affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{}] } } })],
  ['slowStart', 'shortenStart', { before: APART, around: budget({ maxUnavailable: 1 }) }],
  ['stuckTerminating', 'outOfService', two({}, 'other', 'StatefulSet')],
  ['nodeName', 'moveHostPath removeNodeName', one(mounting(HOST_PATH))],
  ['strictSpread', 'scheduleAnyway', two(spread({ nodeTaintsPolicy: 'Honor' }), 'other')],
  ['strictSpread', 'removeMinDomains', two(spread({ nodeTaintsPolicy: 'Honor', minDomains: 3 }), 'other')],
  ['abruptHandover', 'addPause', one({ containers: [{ readinessProbe: {} }] })],
  ['majorityLost', 'threeMembers', two({}, 'other', 'StatefulSet')],
])('%s is cured by %s (%#)', (what, expected, scene) => {
  const [observed, around] = observe(scene);
  const { remedies } = withCure({ what, workloadKey: observed.workloads[0]!.key }, observed, around);
  expect(remedies?.map((each) => each.what).join(' ')).toBe(expected);
});

test('a finding that was stored without remedies gets the usual cure', () => {
  expect(wordFinding({ what: 'onlyPod', name: 'web', machine: 'worker-1' }).cure).toMatch(/^Run at least two replicas, and spread/);
});

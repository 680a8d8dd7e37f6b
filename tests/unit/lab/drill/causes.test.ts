// @covers src/lab/drill/blocked-drains.ts
// @covers src/lab/drill/control-plane-causes.ts
// @covers src/lab/drill/missing-pods.ts
// @covers src/lab/drill/surroundings.ts
import { expect, test } from 'vitest';
import { explainTrial } from '../../../../src/lab/drill/causes.ts';
import { BACK, DEGRADED, DOWN, machine, observe, ONLY, OTHER, pod, type Scene } from './scenes.ts';

const unscheduled = (verdict: string, spec?: object): Scene => ({ healing: DOWN, after: [pod('web-3', undefined, { verdict, spec })] });
const budget = (name: string, spec: object) => ({ metadata: { name, namespace: 'default' }, spec: { selector: {}, ...spec } });
const refused = (...budgets: object[]): Scene => ({ action: 'drain', after: [ONLY], drainError: 'disruption budget', around: { budgets } });
const NO_MATCH = "2 node(s) didn't match Pod's node affinity/selector";
const nodeSelectorTerms = [{ matchExpressions: [{ key: 'zone', operator: 'In', values: ['a', 'b'] }] }];
const AFFINITY = { affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } } };
const VOLUME = { metadata: { name: 'disk' }, spec: { nodeAffinity: {}, claimRef: { namespace: 'default', name: 'data' } } };
const CLAIMS = { volumes: [{ persistentVolumeClaim: { claimName: 'data' } }] };
const DISK = { ...VOLUME, spec: { claimRef: VOLUME.spec.claimRef, accessModes: ['ReadWriteOnce'] } };
const IN_ZONE = { key: 'topology.kubernetes.io/zone', operator: 'In', values: ['a'] };
const ON_HOST = { key: 'kubernetes.io/hostname', operator: 'In', values: ['lost'] };
const diskWith = (...matchExpressions: object[]) => ({
  ...DISK,
  spec: { ...DISK.spec, nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions }] } } },
});
const ZONAL_DISK = diskWith(IN_ZONE);
const LOOKUPS = { target: { namespace: 'kube-system', name: 'kube-dns' }, backends: [] };
const WEBHOOK = 'failed calling webhook "check.example.com": timeout';
const DATABASE = { kind: 'StatefulSet' };
const SERVERS = ['lost', 'second', 'third'].map((name) => machine(name, 'kube-apiserver', 'etcd'));

test.each<[string, Scene, object?]>([
  ['unaffected', { before: [OTHER] }],
  ['drained', { action: 'drain' }],
  ['nothingToEvict', { action: 'drain', before: [OTHER] }],
  ['onlyPod', { visitors: BACK, healing: BACK }, { name: 'web', lostPods: ['web-1'] }],
  ['allPods', { before: [ONLY, pod('web-2', 'lost')], visitors: BACK }, { count: 2 }],
  ['onlyPodEvicted', { action: 'drain', visitors: BACK }],
  ['evictedTogether', { action: 'drain', before: [ONLY, pod('web-2', 'lost')], visitors: BACK }],
  ['onlyIngressController', { before: [OTHER, pod('edge-1', 'lost')], entry: 'edge-1', visitors: BACK }, { name: 'edge' }],
  ['onlyPod', { before: [pod('ingressive-1', 'lost'), pod('edge-1', 'other')], entry: 'edge-1', visitors: BACK }],
  ['onlyDns', { before: [OTHER, pod('coredns-1', 'lost', { namespace: 'kube-system' })], visitors: BACK }],
  ['onlyDns', { before: [pod('coredns-1', 'lost', { namespace: 'kube-system' })], dns: { ...LOOKUPS, result: BACK } }],
  ['someLookupsFail', { before: [OTHER], dns: { ...LOOKUPS, result: DEGRADED } }],
  ['onlyPod', { before: [OTHER, pod('queue-1', 'lost')], own: BACK }, { name: 'queue' }],
  ['onlyPodWithDisk', { before: [pod('web-1', 'lost', { spec: CLAIMS })], visitors: BACK, around: { volumes: [DISK] } }],
  ['zonalVolume', { ...unscheduled('volume node affinity conflict', CLAIMS), around: { volumes: [ZONAL_DISK] } }],
  ['untilNotReady', { before: [ONLY, OTHER], visitors: DEGRADED, healing: BACK }],
  ['targetFails', { before: [ONLY, OTHER], visitors: { ...DEGRADED, isStillDegraded: true } }],
  ['targetFails', { visitors: DOWN }],
  ['abruptHandover', { action: 'drain', before: [ONLY, OTHER], visitors: DEGRADED }],
  ['evictionWait', { healing: BACK }],
  ['slowStart', { action: 'drain', healing: BACK }, { count: 20 }],
  ['notEvicted', { after: [ONLY], healing: DOWN }],
  ['evictionWait', { after: [ONLY], healing: DOWN, isCutShort: true }],
  ['barePod', { before: [pod('web', 'lost', { kind: 'Pod' })], after: [], healing: DOWN }],
  [
    'stuckTerminating',
    { before: [pod('db-0', 'lost', DATABASE)], after: [pod('db-0', 'lost', { ...DATABASE, isDeleted: true })], healing: DOWN },
  ],
  ['notReplaced', { after: [], healing: DOWN }],
  ['webhookDown', { after: [], healing: DOWN, around: { warnings: [{ involvedObject: { uid: 'web' }, message: WEBHOOK }] } }],
  ['antiAffinity', unscheduled("1 node(s) didn't match pod anti-affinity rules")],
  ['noCapacity', unscheduled(`1 Insufficient cpu, ${NO_MATCH}`, { nodeSelector: { disk: 'ssd' } })],
  ['strictSpread', unscheduled("1 node(s) didn't match pod topology spread constraints")],
  ['nodeSelector', unscheduled(NO_MATCH, { nodeSelector: { disk: 'ssd' } }), { detail: 'disk: ssd' }],
  ['nodeSelector', unscheduled(NO_MATCH, AFFINITY), { detail: 'zone In a, b' }],
  ['nodeName', { healing: DOWN, after: [{ ...pod('web-3', 'lost'), status: { phase: 'Pending' } }] }],
  ['noOtherNode', unscheduled('2 node(s) had untolerated taint(s)')],
  ['localVolume', { ...unscheduled('volume node affinity conflict', CLAIMS), around: { volumes: [VOLUME] } }],
  ['localVolume', { ...unscheduled('volume node affinity conflict', CLAIMS), around: { volumes: [diskWith(ON_HOST, IN_ZONE)] } }],
  ['localVolume', { ...unscheduled('2 Insufficient cpu', CLAIMS), around: { volumes: [diskWith(ON_HOST)] } }],
  ['noCapacity', { ...unscheduled('2 Insufficient cpu', CLAIMS), around: { volumes: [ZONAL_DISK] } }],
  ['budget', refused(budget('keep', { maxUnavailable: 0 })), { detail: 'maxUnavailable: 0' }],
  ['emptyBudget', refused(budget('keep', {})), { detail: 'keep' }],
  ['twoBudgets', refused(budget('one', {}), budget('two', {}))],
  ['barePodBlocks', { action: 'drain', after: [pod('web', 'lost', { kind: 'Pod' })], drainError: 'Pods that declare no controller' }],
  ['slowTermination', { action: 'drain', after: [pod('web-1', 'lost', { isDeleted: true })], drainError: '' }],
  ['drainFailed', { action: 'drain', drainError: 'error: forbidden' }, { detail: 'error: forbidden' }],
  ['onlyApiServer', { machines: SERVERS.slice(0, 1), changes: DOWN }],
  ['onlyApiServer', { machines: [SERVERS[0]!, machine('second')], changes: DOWN }, { remedies: [{ what: 'repairApiServers' }] }],
  ['quorumLost', { machines: SERVERS.slice(0, 2), changes: DOWN }, { count: 1, total: 2 }],
  ['onlyLoadBalancer', { machines: [...SERVERS, machine('balancer', 'haproxy')], machineNames: ['balancer'], changes: DOWN }],
  ['webhookDown', { machines: SERVERS, changes: DOWN, changesError: WEBHOOK }, { name: 'check.example.com' }],
  ['apiFails', { machines: SERVERS, changes: DOWN, changesError: 'timeout' }],
  ['failover', { machines: SERVERS, changes: BACK }],
])('finds %s (%#)', (what, scene, facts = {}) => {
  expect(explainTrial(...observe(scene))).toMatchObject({ what, ...facts });
});

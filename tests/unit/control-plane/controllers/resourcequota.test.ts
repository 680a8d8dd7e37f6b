import { expect, test } from 'vitest';
import { resourceQuotaController as controller } from '../../../../src/control-plane/controllers/resourcequota.ts';
import { Bench, LOGGED, objectOf, reactionTo, retriedAfter, run, timeAt } from './control-loop-bench.ts';

const ID = 'resourcequotas default/quota';
const quota = (hard: object, spec: object = {}) => objectOf('ResourceQuota', 'quota', { spec: { hard, ...spec } });
const pod = (name: string, metadata: object = {}) =>
  objectOf('Pod', name, { spec: { containers: [{ name: 'c', resources: { requests: { cpu: '250m' } } }] } }, metadata);
const usedOf = (bench: Bench) => bench.get(ID)?.status?.['used'];
const versions = (...names: string[]) => ({
  '/apis/example.com': { versions: names.map((name) => ({ groupVersion: `example.com/${name}` })) },
});

test('writes the limits in canonical form, and the usage of the namespace', async () => {
  const bench = await run(controller, [quota({ pods: '5', cpu: '2000m' }), pod('a'), pod('b'), pod('c', { namespace: 'other' })]);
  await bench.clock.advance(2_000);
  expect(bench.get(ID)?.status).toEqual({ hard: { pods: '5', cpu: '2' }, used: { pods: '2', cpu: '500m' } });
  expect(bench.writes).toEqual(['update resourcequotas/status default/quota']);
});

const claim = objectOf('PersistentVolumeClaim', 'data', {
  spec: { storageClassName: 'fast', resources: { requests: { storage: '1Gi' } } },
});

const gpus = objectOf('ResourceClaim', 'a', { spec: { devices: { requests: [{ exactly: { deviceClassName: 'gpu', count: 2 } }] } } });

test.each([
  ['requests.storage', claim, '1Gi'],
  ['fast.storageclass.storage.k8s.io/persistentvolumeclaims', claim, '1'],
  ['services.loadbalancers', objectOf('Service', 'web', { spec: { type: 'LoadBalancer' } }), '1'],
  ['gpu.deviceclass.resource.k8s.io/devices', gpus, '2'],
  ['secrets', objectOf('Secret', 'a'), '1'],
  ['count/jobs.batch', objectOf('Job', 'a'), '1'],
  ['count/leases.coordination.k8s.io', objectOf('Lease', 'a'), '1'],
  ['count/widgets.example.com', objectOf('Widget', 'a'), '1'],
  ['count/widgets.example.org', objectOf('Widget', 'a'), '0'],
  ['count/widgets', objectOf('Widget', 'a'), '0'],
  ['count/nodes', objectOf('Node', 'a'), '0'],
])('counts %s', async (name, object, used) => {
  expect(usedOf(await run(controller, [quota({ [name]: '9' }), object], { responses: versions('v1') }))).toEqual({ [name]: used });
});

test('counts only the pods in its scopes', async () => {
  const bench = await run(controller, [quota({ pods: '5' }, { scopes: ['BestEffort'] }), pod('a'), objectOf('Pod', 'b')]);
  expect(usedOf(bench)).toEqual({ pods: '1' });
});

test('recounts at once when a pod finishes or is deleted, or the limits change', async () => {
  const bench = await run(controller, [quota({ pods: '5' }), pod('a'), pod('b')]);
  await bench.patch('pods default/a', { status: { phase: 'Succeeded' } });
  expect(usedOf(bench)).toEqual({ pods: '1' });
  await bench.patch(ID, { spec: { hard: { cpu: '1' } } });
  expect(usedOf(bench)).toEqual({ pods: '1', cpu: '250m' });
  await bench.remove('pods default/b');
  expect(usedOf(bench)).toEqual({ pods: '0', cpu: '0' });
});

test.each([
  ['its scopes', { spec: { scopes: ['BestEffort'] } }, 0],
  ['status.hard', { status: { hard: null } }, 0],
  ['status.used', { status: { used: { pods: '3' } } }, 1_000],
])('corrects the status after a change to %s', async (_, patch, delayMs) => {
  const bench = await run(controller, [quota({ pods: '5' }), pod('a')]);
  await bench.clock.advance(2_000);
  await bench.patch(ID, patch);
  await bench.clock.advance(2_000);
  expect(bench.timesOf('update')).toEqual([0, 2_000 + delayMs]);
});

test('keeps the usage that admission charged for a pod that the cache lacks', async () => {
  const bench = await run(controller, [quota({ pods: '5' })]);
  bench.freeze('pods');
  await bench.put(pod('a'));
  await bench.patch(ID, { status: { used: { pods: '1' } } });
  await bench.clock.advance(2_000);
  expect(usedOf(bench)).toEqual({ pods: '1' });
});

test.each([
  ['count/leases.coordination.k8s.io', 'Lease', 10_000],
  ['pods', 'Pod', 300_000],
])('finds an uncharged object for %s at the next periodic recount', async (name, kind, periodMs) => {
  const bench = await run(controller, [quota({ [name]: '5' }), objectOf(kind, 'a')]);
  await bench.clock.advance(1_000);
  await bench.put(objectOf(kind, 'b'));
  await bench.clock.advance(periodMs);
  expect(bench.timesOf('update')).toEqual([0, 1_000 + periodMs]);
});

test('stops charging a pod that is stuck terminating at the next periodic recount', async () => {
  const bench = await run(controller, [quota({ pods: '5' }), pod('a', { deletionTimestamp: timeAt(30), deletionGracePeriodSeconds: 30 })]);
  await bench.clock.advance(300_000);
  expect(usedOf(bench)).toEqual({ pods: '1' });
  await bench.clock.advance(1_000);
  expect(usedOf(bench)).toEqual({ pods: '0' });
});

test('does not poll a resource that has no objects', async () => {
  const bench = await run(controller, [quota({ 'count/leases.coordination.k8s.io': '5' })]);
  await bench.clock.advance(60_000);
  expect(bench.timesOf('list').at(-1)).toBe(1_000);
});

test('counts a custom resource in the first version that serves it', async () => {
  const bench = new Bench([quota({ 'count/widgets.example.com': '5' }), objectOf('Widget', 'a')], { responses: versions('v2', 'v1') });
  await bench.failOnce('list widgets', 'NotFound').start(controller);
  expect([usedOf(bench), bench.logs.error]).toEqual([{ 'count/widgets.example.com': '1' }, []]);
});

test('ignores a deleted quota', async () => {
  const bench = await run(controller, [quota({ pods: '5' })]);
  await bench.remove(ID);
  await bench.clock.advance(2_000);
  expect(bench.logs.error).toEqual([]);
});

test.each([
  ['update', 'NotFound', retriedAfter(1_000)],
  ['update', 'Conflict', retriedAfter(1_000)],
  ['update', 'Forbidden', LOGGED],
  ['get /apis', 'Forbidden', LOGGED],
] as const)('a request to %s that fails with %s is %s', async (request, reason, expected) => {
  expect(await reactionTo(reason, request, controller, new Bench([quota({ 'count/widgets.example.com': '5' })]))).toBe(expected);
});

import { describe, expect, it } from 'vitest';
import type { Pod } from '#api';
import { newControllerRef } from '#apimachinery';
import { replicasetController } from '../../../../../src/control-plane/controllers/replicaset.ts';
import { createInWaves, podFromTemplate, untilAvailableMs } from '../../../../../src/control-plane/controllers/workloads/pod-control.ts';
import { ago, Bench, DENIED, GONE, labels, NOW, objectOf, podOf, selector, templateOf, terminating, type Fields } from './bench.ts';

const replicaSetOf = (replicas: number, fields: Fields = {}) =>
  objectOf('replicasets', 'web', { spec: { replicas, selector, template: templateOf() }, ...fields });
const owner = replicaSetOf(1);
const other = objectOf('replicasets', 'other');
const job = objectOf('jobs', 'web');
const STATUS = 'status ReplicaSet web';

it.each([
  [Infinity, [1, 2, 4, 8, 16, 32, 64, 64, 9], undefined],
  [195, [1, 2, 4, 8, 16, 32, 64, 64, 9], new Error('pod 195')],
  [4, [1, 2, 4], new Error('pod 4')],
])('with a quota of %d, creates 200 pods in waves of %j', async (quota, expected, error) => {
  const waves: number[] = [];
  let inFlight = 0;
  const result = await createInWaves(200, async (index) => {
    inFlight++;
    await Promise.resolve();
    if (inFlight > 0) waves.push(inFlight);
    inFlight = 0;
    if (index >= quota) throw new Error(`pod ${index}`);
  });
  expect([waves, result]).toEqual([expected, error]);
});

it("builds a pod from the template's labels, annotations, finalizers and spec", () => {
  const metadata = { labels, annotations: { note: 'a' }, finalizers: ['example.com/hold'] };
  const { spec } = templateOf();
  expect(podFromTemplate({ metadata, spec }, owner)).toEqual({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: '', generateName: 'web-', namespace: 'default', ...metadata, ownerReferences: [newControllerRef(owner)] },
    spec,
  });
});

it.each([
  ['False', ago(10), 0, undefined],
  ['True', undefined, 0, 0],
  ['True', undefined, 30, undefined],
  ['True', ago(10), 30, 20_000],
  ['True', ago(40), 30, 0],
])('a pod with Ready=%s since %s and minReadySeconds %i is available in %s ms', (status, lastTransitionTime, seconds, expected) => {
  const conditions = [
    { type: 'PodScheduled', status: 'True' },
    { type: 'Ready', status, lastTransitionTime },
  ];
  expect(untilAvailableMs(podOf('a', 'Running', { status: { conditions } }), seconds, NOW)).toBe(expected);
});

describe('creating and deleting pods', () => {
  it('creates no more pods until the cache shows the ones that it has created', async () => {
    const bench = new Bench(replicasetController, [replicaSetOf(2)]);
    expect((await bench.sync()).events).toEqual([
      'Normal SuccessfulCreate: Created pod: web-1',
      'Normal SuccessfulCreate: Created pod: web-2',
    ]);
    expect((await bench.sync({ isStale: true })).writes).toEqual([]);
    bench.put(replicaSetOf(3));
    expect((await bench.sync()).writes).toEqual(['create Pod web-3', STATUS]);
  });

  it('stops at a refused creation, and tries all pods again in the next sync', async () => {
    const bench = new Bench(replicasetController, [replicaSetOf(3)]);
    expect(await bench.sync({ failing: { create: DENIED } })).toEqual({
      writes: ['create Pod web-1', STATUS],
      events: ['Warning FailedCreate: Error creating: denied'],
      error: 'denied',
    });
    await bench.sync();
    expect(bench.list('Pod')).toHaveLength(3);
  });

  it.each([[[]], [['example.com/hold']]])(
    'deletes no more pods until the cache shows a deletion, with finalizers %j',
    async (finalizers) => {
      const bench = new Bench(replicasetController, [owner, podOf('a', 'Ready', { owner, finalizers }), podOf('b', 'Ready', { owner })]);
      expect(await bench.sync()).toEqual({ writes: ['delete Pod a', STATUS], events: ['Normal SuccessfulDelete: Deleted pod: a'] });
      expect((await bench.sync({ isStale: true })).writes).toEqual([]);
      bench.put(replicaSetOf(0));
      expect((await bench.sync()).writes).toEqual(['delete Pod b', STATUS]);
    },
  );

  it.each([
    ['reports a refused deletion', DENIED, ['Warning FailedDelete: Error deleting: denied'], 'denied'],
    ['ignores NotFound', GONE, [], undefined],
  ])("%s, and doesn't wait for that pod to disappear", async (_title, failure, events, error) => {
    const bench = new Bench(replicasetController, [replicaSetOf(0), podOf('a', 'Ready', { owner })]);
    expect(await bench.sync({ failing: { delete: failure } })).toEqual({ writes: ['delete Pod a', STATUS], events, error });
    expect((await bench.sync()).writes).toContain('delete Pod a');
  });
});

describe('claiming pods', () => {
  const moved = { labels: { app: 'other' } };
  const reference = { apiVersion: 'v1', kind: 'ConfigMap', name: 'c', uid: 'c' };

  it.each<[string, Fields, string[] | undefined, string[]]>([
    ['keeps its own pod', { owner }, ['ReplicaSet/web'], []],
    ['adopts a matching orphan', { ownerReferences: [reference] }, ['c', 'ReplicaSet/web'], ['patch Pod a']],
    ['ignores an orphan with other labels', moved, undefined, ['create Pod web-1']],
    ["ignores another controller's pod", { owner: other }, ['ReplicaSet/other'], ['create Pod web-1']],
    ['releases a relabeled pod', { owner, ...moved }, undefined, ['patch Pod a', 'create Pod web-1']],
    [
      "keeps a released pod's other owners",
      { ownerReferences: [reference, newControllerRef(owner)], ...moved },
      ['c'],
      ['patch Pod a', 'create Pod web-1'],
    ],
  ])('%s', async (_title, fields, owners, writes) => {
    const bench = new Bench(replicasetController, [owner, podOf('a', 'Ready', fields)]);
    expect((await bench.sync()).writes).toEqual([...writes, STATUS]);
    expect(bench.get<Pod>('Pod', 'a').metadata.ownerReferences?.map(({ uid }) => uid)).toEqual(owners);
  });

  it('adopts nothing for a terminating owner', async () => {
    const bench = new Bench(replicasetController, [replicaSetOf(1, terminating), podOf('a')]);
    expect((await bench.sync()).writes).toEqual([STATUS]);
  });

  it.each([
    [GONE, ['patch Pod a', 'create Pod web-1', STATUS], undefined],
    [DENIED, ['patch Pod a'], 'denied'],
  ])("doesn't count an orphan whose adoption fails with %s", async (failure, writes, error) => {
    const bench = new Bench(replicasetController, [owner, podOf('a')]);
    const outcome = await bench.sync({ failing: { patch: failure } });
    expect([outcome.writes, outcome.error]).toEqual([writes, error]);
  });
});

describe('watching pods', () => {
  const WEB = ['default/web'];

  it.each<[string, Fields, string[], string[]]>([
    ['an owned pod', { owner }, WEB, WEB],
    ['a matching orphan', {}, WEB, []],
    ['a terminating orphan', terminating, [], []],
    ['an orphan with other labels', { labels: {} }, [], []],
    ["a Job's pod", { owner: job }, [], []],
  ])('queues the owners of %s when it appears and disappears', (_title, fields, added, deleted) => {
    const bench = new Bench(replicasetController, [owner]);
    const pod = podOf('a', 'Ready', fields);
    expect([bench.put(pod), bench.remove(pod)]).toEqual([added, deleted]);
  });

  it.each<[string, Pod, Pod, string[]]>([
    ['gets an annotation', podOf('a', 'Ready', { owner }), podOf('a', 'Ready', { owner, annotations: { a: 'b' } }), []],
    ['starts without being ready', podOf('a', 'Pending', { owner }), podOf('a', 'Running', { owner }), []],
    ['becomes ready', podOf('a', 'Running', { owner }), podOf('a', 'Ready', { owner }), WEB],
    ['fails', podOf('a', 'Running', { owner }), podOf('a', 'Failed', { owner }), WEB],
    ['is deleted', podOf('a', 'Failed', { owner }), podOf('a', 'Failed', { owner, ...terminating }), WEB],
    ['is replaced under its name', podOf('a', 'Ready', { owner }), podOf('a', 'Ready', { owner, uid: 'new' }), WEB],
    ['is relabeled', podOf('a', 'Ready', { owner }), podOf('a', 'Ready', { owner, labels: {} }), WEB],
    ['changes its owner', podOf('a', 'Ready', { owner }), podOf('a', 'Ready', { owner: other }), [...WEB, 'default/other']],
    ['is an orphan that starts to match', podOf('a', 'Ready', { labels: {} }), podOf('a'), WEB],
    ['belongs to a Job', podOf('a', 'Running', { owner: job }), podOf('a', 'Ready', { owner: job }), []],
  ])('queues the affected owners when a pod %s', (_title, before, after, keys) => {
    expect(new Bench(replicasetController, [owner, before]).put(after)).toEqual(keys);
  });
});

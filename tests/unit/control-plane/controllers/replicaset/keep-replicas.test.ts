import { expect, it } from 'vitest';
import type { ReplicaSet } from '#api';
import { CURRENT } from '#releases';
import { replicasetController } from '../../../../../src/control-plane/controllers/replicaset.ts';
import {
  Bench,
  CONFLICT,
  DENIED,
  GONE,
  IDLE,
  objectOf,
  podOf,
  selector,
  templateOf,
  terminating,
  type Fields,
} from '../workloads/bench.ts';

const replicaSetOf = (spec: object = {}, fields: Fields = {}) =>
  objectOf<ReplicaSet>('replicasets', 'web', { spec: { replicas: 1, selector, template: templateOf(), ...spec }, ...fields });
const owner = replicaSetOf();
const STATUS = 'status ReplicaSet web';
const statusOf = (bench: Bench) => bench.get<ReplicaSet>('ReplicaSet').status;

it('writes the status once, and then nothing', async () => {
  const bench = new Bench(replicasetController, [owner, podOf('a', 'Ready', { owner })]);
  expect(await bench.sync()).toEqual({ writes: [STATUS], events: [] });
  expect([await bench.sync({ isStale: true }), await bench.sync()]).toEqual([IDLE, IDLE]);
});

it.each([
  [CURRENT, 1, ['default/web']],
  ['1.34', undefined, []],
] as const)('in %s, replaces finished and terminating pods and reports %s terminating', async (minor, terminatingReplicas, queued) => {
  const pods = [
    podOf('failed', 'Failed', { owner, ...terminating }),
    podOf('succeeded', 'Succeeded', { owner }),
    podOf('stopping', 'Running', { owner, ...terminating }),
    podOf('foreign', 'Running', terminating),
  ];
  const bench = new Bench(replicasetController, [owner, ...pods], minor);
  expect((await bench.sync()).writes).toEqual(['create Pod web-1', STATUS]);
  expect(statusOf(bench)).toEqual({ replicas: 0, observedGeneration: 1, terminatingReplicas });
  expect(bench.put(podOf('stopping', 'Failed', { owner, ...terminating }))).toEqual(queued);
});

it.each([
  [2, 'FailedCreate'],
  [0, 'FailedDelete'],
])('reports a refused change to %i replicas as %s until it succeeds', async (replicas, reason) => {
  const bench = new Bench(replicasetController, [replicaSetOf({ replicas }), podOf('a', 'Ready', { owner })]);
  expect((await bench.sync({ failing: { create: DENIED, delete: DENIED } })).error).toBe('denied');
  expect(statusOf(bench)?.conditions).toMatchObject([{ type: 'ReplicaFailure', status: 'True', reason, message: 'denied' }]);
  await bench.sync();
  expect(statusOf(bench)?.conditions).toBeUndefined();
});

it.each([
  [CONFLICT, undefined],
  [GONE, undefined],
  [DENIED, 'denied'],
])('after the status write fails with %s, the error is %s', async (failure, error) => {
  const bench = new Bench(replicasetController, [replicaSetOf({ replicas: 0 })]);
  expect((await bench.sync({ failing: { status: failure } })).error).toBe(error);
});

it('syncs again when a ready pod will become available', async () => {
  const pods = [podOf('a', 'Ready', { owner }), podOf('b', 'Running', { owner })];
  const bench = new Bench(replicasetController, [replicaSetOf({ replicas: 2, minReadySeconds: 30 }), ...pods]);
  expect((await bench.sync()).requeueAfterMs).toBe(20_000);
});

it('does nothing for a deleted ReplicaSet', async () => {
  expect(await new Bench(replicasetController, [podOf('a', 'Ready', { owner })]).sync()).toEqual(IDLE);
});

it.each<[string, Fields, Fields, string]>([
  ['a sibling ReplicaSet', {}, {}, 'b'],
  ["another Deployment's ReplicaSet", { owner: objectOf('deployments', 'other') }, {}, 'a'],
  ['a sibling ReplicaSet that is terminating', {}, terminating, 'a'],
])('when the node of b also has a pod of %s, deletes the right pod', async (_title, ofSibling, ofNeighbor, deleted) => {
  const deployment = objectOf('deployments', 'web');
  const sibling = objectOf('replicasets', 'sibling', { owner: deployment, ...ofSibling });
  const bench = new Bench(replicasetController, [
    replicaSetOf({}, { owner: deployment }),
    sibling,
    ...['a', 'b'].map((name) => podOf(name, 'Ready', { owner, spec: { nodeName: name } })),
    podOf('neighbor', 'Ready', { owner: sibling, spec: { nodeName: 'b' }, ...ofNeighbor }),
  ]);
  expect((await bench.sync()).writes).toEqual([`delete Pod ${deleted}`, STATUS]);
});

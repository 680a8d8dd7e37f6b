import { describe, expect, it } from 'vitest';
import { deploymentController } from '../../../../src/control-plane/controllers/deployment.ts';
import { deploymentOf, progressing, RECREATE, replicaSetOf } from './deployment/fixtures.ts';
import { Bench, CONFLICT, DENIED, GONE, IDLE, objectOf, podOf, terminating, type Fields } from './workloads/bench.ts';

const WEB = ['default/web'];

describe('watches', () => {
  it.each<[string, Fields, string[]]>([
    ['its ReplicaSet', {}, WEB],
    ['a matching orphan', { owner: undefined }, WEB],
    ['an orphan with other labels', { owner: undefined, labels: {} }, []],
    ['a ReplicaSet of another kind of owner', { owner: objectOf('jobs', 'web') }, []],
  ])('queue the right Deployment for %s', (_title, fields, keys) => {
    expect(new Bench(deploymentController, [deploymentOf()]).put(replicaSetOf(1, 0, 0, fields))).toEqual(keys);
  });

  it('queue both Deployments when a ReplicaSet changes its owner', () => {
    const bench = new Bench(deploymentController, [replicaSetOf(1)]);
    expect(bench.put(replicaSetOf(1, 0, 0, { owner: objectOf('deployments', 'other') }))).toEqual(['default/other', ...WEB]);
  });

  it('queue a Deployment when one of its pods is gone', () => {
    const bench = new Bench(deploymentController, [replicaSetOf(1)]);
    const owners = [replicaSetOf(1), replicaSetOf(7), objectOf('jobs', 'web-1')];
    expect(owners.map((owner) => bench.remove(podOf('a', 'Ready', { owner })))).toEqual([WEB, [], []]);
  });
});

it('adopts a matching ReplicaSet instead of creating one', async () => {
  const bench = new Bench(deploymentController, [deploymentOf(), replicaSetOf(2, 4, 4, { owner: undefined })]);
  expect((await bench.sync()).writes.filter((write) => write.includes('ReplicaSet'))).toEqual(['patch ReplicaSet web-2']);
});

it.each([
  ['waits for an old ReplicaSet to scale down', [replicaSetOf(1, 4)], 1],
  ['waits for a terminating old pod', [replicaSetOf(1), podOf('a', 'Running', { owner: replicaSetOf(1), ...terminating })], 1],
  [
    "doesn't wait for finished or unrelated pods",
    [replicaSetOf(1), podOf('a', 'Failed', { owner: replicaSetOf(1) }), podOf('b', 'Succeeded', { owner: replicaSetOf(1) }), podOf('c')],
    2,
  ],
])('Recreate %s', async (_title, objects, count) => {
  const bench = new Bench(deploymentController, [deploymentOf(RECREATE), ...objects]);
  await bench.sync();
  expect(bench.list('ReplicaSet')).toHaveLength(count);
});

it.each([
  ['a second after the deadline, counted from the last progress', {}, 3, 100, 501_000],
  ['a second later if the deadline is now', {}, 3, 600, 1_000],
  ['never after the deadline', {}, 3, 601, undefined],
  ['never once the rollout is complete', {}, 4, 100, undefined],
  ['never without a deadline', { progressDeadlineSeconds: undefined }, 3, 0, undefined],
  ['never with the largest deadline', { progressDeadlineSeconds: 2 ** 31 - 1 }, 3, 100, undefined],
])('checks the progress again %s', async (_title, spec, available, seconds, requeueAfterMs) => {
  const counts = { observedGeneration: 1, replicas: 4, updatedReplicas: 4, readyReplicas: available, availableReplicas: available };
  const deployment = deploymentOf(spec, { ...counts, ...progressing('ReplicaSetUpdated', seconds) });
  expect((await new Bench(deploymentController, [deployment, replicaSetOf(2, 4, available)]).sync()).requeueAfterMs).toBe(requeueAfterMs);
});

it.each([
  [GONE, undefined, undefined],
  [CONFLICT, 10, undefined],
  [DENIED, undefined, 'denied'],
])('after a write fails with %s, requeues in %s ms with the error %s', async (failure, requeueAfterMs, error) => {
  const outcome = await new Bench(deploymentController, [deploymentOf()]).sync({ failing: { status: failure } });
  expect([outcome.requeueAfterMs, outcome.error]).toEqual([requeueAfterMs, error]);
});

it('does nothing for a deleted Deployment', async () => {
  expect(await new Bench(deploymentController, [replicaSetOf(1, 4)]).sync()).toEqual(IDLE);
});

import { describe, expect, it } from 'vitest';
import type { KubeObject } from '#apimachinery';
import { daemonsetController } from '../../../../src/control-plane/controllers/daemonset.ts';
import { daemonOf, daemonSetOf, HASH, nodeOf, rolling } from './daemonset/fixtures.ts';
import { Bench, CONFLICT, DENIED, GONE, IDLE, objectOf, podOf, terminating } from './workloads/bench.ts';

const WEB = ['default/web'];
const STATUS = 'status DaemonSet web';
const revisionOf = (hash: string, revision: number, owner: KubeObject = daemonSetOf()) => ({
  ...objectOf('controllerrevisions', `web-${hash}`, { owner, labels: { 'controller-revision-hash': hash } }),
  revision,
});
/** Starts the controller with the nodes a and b, and a DaemonSet whose revision is already stored. */
const start = (spec: object, ...objects: KubeObject[]) =>
  new Bench(daemonsetController, [daemonSetOf(spec), revisionOf(HASH, 9), nodeOf('a'), nodeOf('b'), ...objects]);

describe('watches', () => {
  it.each([
    ['an eligible node is added', nodeOf('c'), WEB],
    ['a tainted node is added', nodeOf('c', 'NoSchedule'), []],
    ['a node is tainted', nodeOf('a', 'NoSchedule'), WEB],
    ['a node is labeled', nodeOf('a', '', { labels: { disk: 'ssd' } }), WEB],
    ['a node is cordoned', nodeOf('a', '', { spec: { unschedulable: true } }), WEB],
    ["a node's status changes", nodeOf('a', '', { status: { phase: 'Running' } }), []],
    ['a matching orphan is added', podOf('orphan'), WEB],
    ['an unrelated pod is added', podOf('other', 'Ready', { labels: {} }), []],
  ])('queue the affected DaemonSets when %s', (_title, object, keys) => expect(start({}).put(object)).toEqual(keys));

  it('queue every DaemonSet when a node is deleted', () => expect(start({}).remove(nodeOf('a'))).toEqual(WEB));
});

it("creates a pod for each node, and no more while the cache doesn't show them", async () => {
  const bench = start({});
  expect((await bench.sync()).writes).toEqual(['create Pod web-1', 'create Pod web-2', STATUS]);
  expect((await bench.sync({ isStale: true })).writes).toEqual([STATUS]);
  await bench.sync();
  expect(await bench.sync()).toEqual(IDLE);
});

it('stores the template as a revision, and prunes its own revisions that no pod uses', async () => {
  const revisions = [revisionOf('unused', 1), revisionOf('old', 2), revisionOf('foreign', 3, objectOf('daemonsets', 'other'))];
  const bench = new Bench(daemonsetController, [daemonSetOf({ revisionHistoryLimit: 0 }), ...revisions, daemonOf('a-old')]);
  expect((await bench.sync()).writes).toEqual([`create ControllerRevision web-${HASH}`, 'delete ControllerRevision web-unused', STATUS]);
});

const SURGE = rolling({ maxSurge: 1, maxUnavailable: 0 });

it.each([
  ['deletes an old pod first', {}, ['a-old', 'b-old'], ['delete Pod a-old']],
  ['removes a duplicate before it updates', {}, ['a-old', 'b-old', 'b-old2'], ['delete Pod b-old2']],
  ['fills an empty node before it updates', rolling({ maxUnavailable: 2 }), ['a-old'], ['create Pod web-1']],
  ['with maxSurge creates a new pod first', SURGE, ['a-old', 'b-old'], ['create Pod web-1']],
  ['with maxSurge fills an empty node before it updates', SURGE, ['a-old'], ['create Pod web-1']],
  ['with maxSurge deletes the old pod next to an available new one', SURGE, ['a-old', 'a-new', 'b-new'], ['delete Pod a-old']],
])('a rolling update %s', async (_title, spec, names, writes) => {
  const pods = names.map((name, at) => daemonOf(name, 'Ready', { creationTimestamp: `2026-01-0${at + 1}T00:00:00Z` }));
  expect((await start(spec, ...pods).sync()).writes).toEqual([...writes, STATUS]);
});

it('deletes a failed pod at once, and the next one on that node after a backoff', async () => {
  const bench = start({}, daemonOf('a-new1', 'Failed'), daemonOf('b-new'));
  expect(await bench.sync()).toEqual({
    writes: ['delete Pod a-new1', STATUS],
    events: [
      'Warning FailedDaemonPod: Found failed daemon pod default/a-new1 on node a, will try to kill it',
      'Normal SuccessfulDelete: Deleted pod: a-new1',
    ],
  });
  bench.put(daemonOf('a-new2', 'Failed'));
  bench.nowMs += 400;
  expect(await bench.sync()).toEqual({ ...IDLE, requeueAfterMs: 600 });
  bench.nowMs += 600;
  expect((await bench.sync()).writes).toEqual(['delete Pod a-new2']);
});

it('syncs again when a ready pod will become available', async () => {
  expect((await start({ minReadySeconds: 30 }, daemonOf('a-new'), daemonOf('b-new', 'Running')).sync()).requeueAfterMs).toBe(20_000);
});

it.each<[string, Record<string, Error>, string | undefined]>([
  ['a refused pod', { create: DENIED }, 'denied'],
  ['a refused status', { status: DENIED }, 'denied'],
  ['a conflict', { status: CONFLICT }, undefined],
  ['a deleted DaemonSet', { status: GONE }, undefined],
])('tries to write the status, and reports only a real error, after %s', async (_title, failing, error) => {
  const outcome = await start({}, daemonOf('a-new')).sync({ failing });
  expect([outcome.writes, outcome.error]).toEqual([['create Pod web-1', STATUS], error]);
});

it.each([
  ['deleted', []],
  ['terminating', [daemonSetOf({}, terminating)]],
])('does nothing for a %s DaemonSet', async (_title, objects) => {
  expect(await new Bench(daemonsetController, [nodeOf('a'), ...objects]).sync()).toEqual(IDLE);
});

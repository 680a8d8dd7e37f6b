/** The scheduling queue: which pod is next, and what requeues a waiting pod. */
// @covers src/control-plane/scheduler/plugins/priority-sort.ts
// @covers src/control-plane/scheduler/plugins/scheduling-gates.ts
import { describe, expect, it } from 'vitest';
import type { Node } from '#api';
import type { ClusterEvent } from '../../../../src/control-plane/scheduler/cluster-event.ts';
import { backOffMs, schedulingQueue, type SchedulingQueue } from '../../../../src/control-plane/scheduler/queue.ts';
import { clientCluster } from '../../kubernetes/client/client-bench.ts';
import { nodeOf } from '../../kubernetes/client/fake-api.ts';
import { pod, profileOf, requests } from './world.ts';

async function setUp() {
  const { simulation, process } = await clientCluster('queue');
  const profile = profileOf([]);
  const depths: Record<string, number> = {};
  let gateChecks = 0;
  const queue = schedulingQueue({
    clock: process.clock,
    compare: profile.compare,
    interestsOf: profile.interestsOf,
    preEnqueue(given) {
      if (++gateChecks > 100) throw new Error('the queue is in an endless loop');
      return profile.preEnqueue(given);
    },
    onDepth: (name, count) => void (depths[name] = count),
  });
  /** Lists the pods by subqueue, after checking that the reported depths agree. */
  const places = (): string[] => {
    const waiting = Object.entries(queue.waiting);
    expect(depths).toEqual(Object.fromEntries(waiting.map(([name, keys]) => [name, keys.length])));
    return waiting.flatMap(([name, keys]) => keys.map((key) => key.replace('default/', `${name} `)));
  };
  /** Fails the next pod's attempt. Without plugins, it has ended with an error. */
  const fail = async (...rejectedBy: string[]) => queue.addUnschedulable((await queue.pop())!, new Set(rejectedBy));
  return { queue, places, fail, run: (ms: number) => simulation.run(ms) };
}
const named = (name: string, spec: object = {}) => pod(spec, { name });
const GATES = { schedulingGates: [{ name: 'g' }] };
const TOLERANT = { tolerations: [{ operator: 'Exists' }] };
const newNode = (node: object): ClusterEvent => ({ resource: 'Node', action: 'Add', object: node as Node });
const UNRELATED: ClusterEvent = { resource: 'StorageClass', action: 'Add' };

it('orders pods by priority, then by age', async () => {
  const { queue, places, run } = await setUp();
  queue.add(named('a'));
  await run(1);
  for (const given of [named('b'), named('c'), named('d', { priority: 10 }), named('a')]) queue.add(given);
  expect(places()).toEqual(['active d', 'active a', 'active b', 'active c']);
  expect(await queue.pop()).toMatchObject({ pod: { metadata: { name: 'd' } }, attempts: 1 });
  expect(places()).toHaveLength(3);
});

it('hands one pod to a waiting caller, and queues the next', async () => {
  const { queue, places } = await setUp();
  const popped = queue.pop();
  for (const name of ['a', 'b']) queue.add(named(name));
  expect([(await popped)?.pod.metadata.name, places()]).toEqual(['a', ['active b']]);
});

it("ignores a pod while it's being scheduled, but not its successor of the same name", async () => {
  const { queue, places } = await setUp();
  const first = pod({}, { uid: 'first' });
  queue.add(first);
  await queue.pop();
  queue.add(first);
  expect(places()).toEqual([]);
  queue.add(pod({}, { uid: 'second' }));
  expect((await queue.pop())!.pod.metadata.uid).toBe('second');
  queue.done(first);
  queue.update(first, first);
  expect(places()).toEqual(['active p']);
});

it('holds a gated pod until its own gates are gone', async () => {
  const { queue, places, run } = await setUp();
  queue.add(named('a', GATES));
  await run(330_000);
  queue.handleEvent({ resource: 'Pod', action: 'Update', old: named('b', GATES), object: named('b') });
  expect(places()).toEqual(['unschedulable a']);
  queue.update(named('a'), named('a', GATES));
  expect(places()).toEqual(['active a']);
});

it('requeues a pod only for an event that may help it, and only after its backoff', async () => {
  const { queue, places, fail, run } = await setUp();
  await run(5_000);
  queue.add(named('a', requests('1')));
  await fail('NodeResourcesFit');
  expect(places()).toEqual(['unschedulable a']);
  for (const event of [
    UNRELATED,
    { ...newNode(nodeOf('gone')), action: 'Delete' as const },
    newNode({ status: { allocatable: { cpu: '100m', pods: '1' } } }),
  ])
    queue.handleEvent(event);
  expect(places()).toEqual(['unschedulable a']);
  queue.handleEvent(newNode(nodeOf('big')));
  await run(999);
  expect(places()).toEqual(['backoff a']);
  await run(2);
  expect(places()).toEqual(['active a']);
});

it('retries an unschedulable pod after five minutes', async () => {
  const { queue, places, fail, run } = await setUp();
  await run(45_000);
  queue.add(named('a'));
  await fail('NodeName');
  await run(299_000);
  expect(places()).toEqual(['unschedulable a']);
  await run(31_000);
  expect(places()).toEqual(['active a']);
});

describe.each(['active', 'backoff', 'unschedulable'])('a pod in the %s queue', (place) => {
  const queued = async () => {
    const bench = await setUp();
    bench.queue.add(named('a'));
    if (place !== 'active') await bench.fail(...(place === 'backoff' ? [] : ['NodeName']));
    return bench;
  };

  it('stays there when it changes, and is scheduled in its new version', async () => {
    const { queue, places, run } = await queued();
    queue.update(named('a', TOLERANT), named('a'));
    expect(places()).toEqual([`${place} a`]);
    queue.handleEvent(newNode(nodeOf('n')));
    await run(2_000);
    expect([(await queue.pop())?.pod, places()]).toEqual([named('a', TOLERANT), []]);
  });

  it("doesn't return after it's removed", async () => {
    const { queue, places, run } = await queued();
    queue.remove(named('a'));
    await run(2_000);
    expect(places()).toEqual([]);
  });

  it('stays there after the queue is closed', async () => {
    const { queue, places, run } = await queued();
    queue.close();
    await run(400_000);
    expect([await queue.pop(), places()]).toEqual([undefined, [`${place} a`]]);
  });
});

it('releases a waiting caller when it is closed', async () => {
  const { queue } = await setUp();
  const popped = queue.pop();
  queue.close();
  expect(await popped).toBeUndefined();
});

it.each<[string, (queue: SchedulingQueue) => void, string]>([
  ['a helpful event', (queue) => queue.handleEvent(newNode(nodeOf('n'))), 'backoff'],
  ['a helpful change of the pod', (queue) => queue.update(named('a', TOLERANT), named('a')), 'backoff'],
  ['10,000 unrelated events', (queue) => Array.from({ length: 10_000 }, () => queue.handleEvent(UNRELATED)), 'unschedulable'],
  ['more events than it keeps', (queue) => Array.from({ length: 10_001 }, () => queue.handleEvent(UNRELATED)), 'backoff'],
])("takes account of %s during a pod's attempt, but not for later attempts", async (_title, happen, place) => {
  const { queue, places, fail } = await setUp();
  for (const name of ['earlier', 'a', 'during', 'later']) queue.add(named(name));
  const earlier = (await queue.pop())!;
  queue.handleEvent(newNode(nodeOf('n')));
  queue.done(earlier.pod);
  const attempt = (await queue.pop())!;
  happen(queue);
  await fail('TaintToleration');
  queue.addUnschedulable(attempt, new Set(['TaintToleration']));
  await fail('TaintToleration');
  expect(places().sort()).toEqual([`${place} a`, 'unschedulable during', 'unschedulable later']);
});

it('backs off for 1, 2, 4, 8 and then 10 seconds', () => {
  expect([0, 1, 2, 3, 4, 5, 9].map(backOffMs)).toEqual([0, 1_000, 2_000, 4_000, 8_000, 10_000, 10_000]);
});

import { describe, expect, it } from 'vitest';
import { planRemovals, podGarbageCollector } from '../../../../src/control-plane/controllers/pod-garbage-collector.ts';
import { Bench, DROPPED, LOGGED, objectOf, reactionTo, run } from './control-loop-bench.ts';
import { pod } from './fixtures.ts';

describe('garbage', () => {
  it('of pods is those of missing nodes, going ones that never had a node, and the oldest ended ones', () => {
    const pods = [
      pod('a', { nodeName: 'gone' }),
      pod('b', { nodeName: 'here' }),
      pod('c', {}, {}, { deletionTimestamp: 'now' }),
      pod('d', { nodeName: 'here' }, { phase: 'Failed' }, { creationTimestamp: '1' }),
      pod('e', { nodeName: 'here' }, { phase: 'Succeeded' }, { creationTimestamp: '2' }),
    ];
    expect(planRemovals(pods, new Set(['gone']), new Set(), 1).map(({ pod: { metadata }, message }) => [metadata.name, message])).toEqual([
      ['d', undefined],
      ['a', 'PodGC: node no longer exists'],
      ['c', undefined],
    ]);
  });
});

describe('the controller', () => {
  const orphan = (phase: string) => pod('web', { nodeName: 'a' }, { phase }, { generation: 2 });
  const node = objectOf('Node', 'a');
  const finished = (name: string, creationTimestamp: string) => pod(name, {}, { phase: 'Succeeded' }, { creationTimestamp });

  it('fails and force-deletes a pod after its node has been missing for 40 s', async () => {
    const bench = await run(podGarbageCollector, [orphan('Running')]);
    await bench.clock.advance(60_000);
    const condition = { type: 'DisruptionTarget', observedGeneration: 2, status: 'True', reason: 'DeletionByPodGC' };
    expect(bench.bodyOf('patch pods/status')).toEqual({
      status: {
        phase: 'Failed',
        conditions: [{ ...condition, message: 'PodGC: node no longer exists', lastTransitionTime: '2026-01-01T00:00:40Z' }],
      },
    });
    expect(bench.bodyOf('delete')).toMatchObject({ gracePeriodSeconds: 0, preconditions: { uid: 'web' } });
    expect(bench.timesOf('delete')).toEqual([40_000]);
  });

  it.each(['Succeeded', 'Failed'])('keeps the status of a %s pod on a missing node', async (phase) => {
    const bench = await run(podGarbageCollector, [orphan(phase)]);
    await bench.clock.advance(40_000);
    expect(bench.writes).toEqual(['delete pods default/web']);
  });

  it.each([
    ['Unknown', 'node.kubernetes.io/out-of-service', ['patch pods/status default/going', 'delete pods default/going']],
    ['True', 'node.kubernetes.io/out-of-service', []],
    ['Unknown', 'node.kubernetes.io/unreachable', []],
  ])('on a node with Ready=%s and the taint %s writes %j', async (status, key, writes) => {
    const tainted = { ...node, spec: { taints: [{ key, effect: 'NoExecute' }] }, status: { conditions: [{ type: 'Ready', status }] } };
    const going = pod('going', { nodeName: 'a' }, { phase: 'Running' }, { deletionTimestamp: 'now' });
    const bench = await run(podGarbageCollector, [tainted, going, orphan('Running')]);
    expect(bench.writes).toEqual(writes);
  });

  it('restarts the wait when a node comes back', async () => {
    const bench = await run(podGarbageCollector, [orphan('Running')]);
    await bench.put(node);
    await bench.clock.advance(20_000);
    await bench.remove('nodes a');
    await bench.clock.advance(60_000);
    expect(bench.timesOf('delete')).toEqual([80_000]);
  });

  it('keeps the pods of a node that only the cache lacks, even if the lookup fails', async () => {
    const bench = await run(podGarbageCollector, [orphan('Running')]);
    bench.failOnce('get nodes', 'Forbidden').freeze('nodes');
    await bench.put(node);
    await bench.clock.advance(41_000);
    expect([bench.timesOf('get nodes'), bench.writes]).toEqual([[40_000, 40_005], []]);
  });

  it.each([
    [0, ['new', 'old']],
    [1, ['new']],
    [2, ['new', 'old']],
  ])('with a threshold of %i keeps the finished pods %j', async (terminatedPodThreshold, names) => {
    const bench = await run(podGarbageCollector, [finished('new', '2'), finished('old', '1')], { settings: { terminatedPodThreshold } });
    expect(bench.names('pods')).toEqual(names);
  });

  it('deletes a pod once if there are two reasons', async () => {
    const both = pod('old', {}, { phase: 'Failed' }, { creationTimestamp: '1', deletionTimestamp: 'now' });
    const bench = await run(podGarbageCollector, [both, finished('new', '2')], { settings: { terminatedPodThreshold: 1 } });
    expect(bench.writes).toEqual(['delete pods default/old']);
  });

  it.each([
    ['NotFound', DROPPED],
    ['Forbidden', LOGGED],
  ] as const)('a delete that fails with %s is %s', async (reason, expected) => {
    expect(
      await reactionTo(
        reason,
        'delete',
        podGarbageCollector,
        new Bench([pod('web', {}, { phase: 'Failed' }, { deletionTimestamp: 'now' })]),
      ),
    ).toBe(expected);
  });
});

import { describe, expect, it } from 'vitest';
import { taintEvictionController, tolerationMs } from '../../../../src/control-plane/controllers/taint-eviction.ts';
import { Bench, DROPPED, LOGGED, objectOf, reactionTo, run } from './control-loop-bench.ts';
import { pod } from './fixtures.ts';

describe('tolerationMs', () => {
  it.each([
    [[], 0],
    [[{ operator: 'Exists' }], undefined],
    [[{ key: 'a', operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 300 }], 300_000],
    [
      [
        { key: 'a', operator: 'Exists', tolerationSeconds: 300 },
        { operator: 'Exists', tolerationSeconds: 20 },
      ],
      300_000,
    ],
    [[{ operator: 'Exists' }, { key: 'a', operator: 'Exists', tolerationSeconds: 5 }], undefined],
  ])('lets a pod with tolerations %j stay %s ms', (tolerations, expected) => {
    expect(tolerationMs(pod('p', { tolerations }), [{ key: 'a', effect: 'NoExecute' }])).toBe(expected);
  });
});

describe('the controller', () => {
  const node = (...effects: string[]) => objectOf('Node', 'a', { spec: { taints: effects.map((effect) => ({ key: 'broken', effect })) } });
  const web = (tolerationSeconds?: number, metadata: object = {}) =>
    pod(
      'web',
      { nodeName: 'a', tolerations: tolerationSeconds ? [{ operator: 'Exists', tolerationSeconds }] : [] },
      {},
      { generation: 2, ...metadata },
    );
  const MARKED = 'Normal TaintManagerEviction web: Marking for deletion Pod default/web';
  const CANCELLED = 'Normal TaintManagerEviction web: Cancelling deletion of Pod default/web';

  it('evicts a pod without a toleration as soon as its node gets a NoExecute taint', async () => {
    const bench = await run(taintEvictionController, [node('NoSchedule'), web()]);
    expect(bench.writes).toEqual([]);
    bench.freeze('pods');
    await bench.put(node('NoExecute'));
    expect([bench.writes, bench.events]).toEqual([['patch pods/status default/web', 'delete pods default/web'], [MARKED]]);
    expect(bench.bodyOf('patch')).toMatchObject({
      status: { conditions: [{ type: 'DisruptionTarget', observedGeneration: 2, status: 'True', reason: 'DeletionByTaintManager' }] },
    });
    expect(bench.bodyOf('patch')).toMatchObject({ status: { conditions: [{ lastTransitionTime: '2026-01-01T00:00:00Z' }] } });
    expect(bench.bodyOf('delete')).toMatchObject({ preconditions: { uid: 'web' } });
    expect(bench.metrics.text()).toContain('taint_eviction_controller_pod_deletions_total 1');
  });

  it('counts tolerationSeconds from the arrival of the pod, whatever changes later', async () => {
    const bench = await run(taintEvictionController, [node('NoExecute')]);
    await bench.clock.advance(10_000);
    await bench.put(web(60));
    await bench.clock.advance(30_000);
    await bench.put(web(60, { labels: { changed: 'yes' } }));
    await bench.clock.advance(100_000);
    expect([bench.timesOf('delete'), bench.logs.error]).toEqual([[70_000], []]);
  });

  it('starts counting again for a new pod with the same name', async () => {
    const bench = await run(taintEvictionController, [node('NoExecute'), web(60)]);
    await bench.clock.advance(30_000);
    await bench.put(web(60, { uid: 'new' }));
    await bench.clock.advance(100_000);
    expect(bench.timesOf('delete')).toEqual([90_000]);
  });

  it('cancels the eviction when the taint is removed, and starts counting again when it returns', async () => {
    const bench = await run(taintEvictionController, [node('NoExecute'), web(60)]);
    await bench.clock.advance(30_000);
    await bench.put(node());
    expect(bench.events).toEqual([CANCELLED]);
    await bench.put(node('NoExecute'));
    await bench.clock.advance(100_000);
    expect(bench.timesOf('delete')).toEqual([90_000]);
  });

  it.each([
    ['is already terminating', web(60, { deletionTimestamp: 'now' })],
    ['is replaced by one on another node', pod('web', { nodeName: 'b' }, {}, { uid: 'new' })],
  ])('neither evicts nor records an Event for a pod that %s', async (_, next) => {
    const bench = await run(taintEvictionController, [node('NoExecute'), web(60)]);
    await bench.put(next);
    await bench.clock.advance(100_000);
    expect([bench.writes, bench.events]).toEqual([[], []]);
  });

  it.each([
    ['NotFound', DROPPED],
    ['Forbidden', LOGGED],
  ] as const)('a patch that fails with %s is %s', async (reason, expected) => {
    expect(await reactionTo(reason, 'patch', taintEvictionController, new Bench([node('NoExecute'), web()]))).toBe(expected);
  });
});

it.each([
  [{ a: 60, b: 20 }, 20_000],
  [{ a: 20, b: 60 }, 20_000],
  [{ a: undefined, b: 60 }, 60_000],
  [{ a: 60 }, 0],
])('under two taints, a pod that tolerates them for %j seconds stays %i ms', (seconds, expected) => {
  const tolerations = Object.entries(seconds).map(([key, tolerationSeconds]) => ({ key, operator: 'Exists', tolerationSeconds }));
  const taints = ['a', 'b'].map((key) => ({ key, effect: 'NoExecute' as const }));
  expect(tolerationMs(pod('p', { tolerations }), taints)).toBe(expected);
});

import { describe, expect, it } from 'vitest';
import type { Pod, PodDisruptionBudget } from '#api';
import { disruptionController } from '../../../../src/control-plane/controllers/disruption.ts';
import { ago, Bench, CONFLICT, DENIED, GONE, IDLE, objectOf, podOf, selector } from './workloads/bench.ts';

const WEB = ['default/web'];
const STATUS = 'status PodDisruptionBudget web';
const budgetOf = (spec: object = { minAvailable: 1 }, status?: object) =>
  objectOf('poddisruptionbudgets', 'web', { spec: { selector, ...spec }, status });
const statusOf = (bench: Bench) => bench.get<PodDisruptionBudget>('PodDisruptionBudget').status;
const unrelated = podOf('a', 'Ready', { labels: {} });

describe('counting', () => {
  it('allows the healthy pods beyond minAvailable, and writes that once', async () => {
    const bench = new Bench(disruptionController, [budgetOf(), unrelated, podOf('b'), podOf('c'), podOf('d', 'Running')]);
    expect(await bench.sync()).toEqual({ writes: [STATUS], events: [] });
    expect(statusOf(bench)).toMatchObject({ expectedPods: 3, desiredHealthy: 1, currentHealthy: 2, disruptionsAllowed: 1 });
    bench.nowMs += 60_000;
    expect(await bench.sync()).toEqual(IDLE);
  });

  it.each([
    [undefined, ['Normal NoPods: No matching pods found']],
    [{}, []],
  ])('with the selector %j, records %j', async (selector, events) => {
    expect((await new Bench(disruptionController, [budgetOf({ selector, minAvailable: 1 }), unrelated]).sync()).events).toEqual(events);
  });

  it.each([{ maxUnavailable: 1 }, { minAvailable: '50%' }])(
    'with %j, warns about pods without a controller and allows nothing',
    async (spec) => {
      const bench = new Bench(disruptionController, [budgetOf(spec), podOf('a')]);
      expect((await bench.sync()).events).toEqual([
        expect.stringMatching(/^Warning UnmanagedPods: .*{app: web,}.* were found to be unmanaged/),
      ]);
      expect(statusOf(bench)).toMatchObject({ expectedPods: 0, disruptionsAllowed: 0 });
    },
  );

  it("allows nothing, and keeps the last counts, if the expected pods can't be computed", async () => {
    const budget = budgetOf({ maxUnavailable: 1 }, { currentHealthy: 2, disruptionsAllowed: 1 });
    const bench = new Bench(disruptionController, [budget, podOf('a', 'Ready', { owner: objectOf('replicasets', 'gone') })]);
    expect((await bench.sync()).events).toEqual([
      'Warning CalculateExpectedPodCountFailed: Failed to calculate the number of expected pods: found no controllers for pod "a"',
    ]);
    expect(statusOf(bench)).toMatchObject({
      currentHealthy: 2,
      disruptionsAllowed: 0,
      conditions: [{ status: 'False', reason: 'SyncFailed' }],
    });
  });

  it("doesn't count a matching pod in another namespace", async () => {
    const bench = new Bench(disruptionController, [budgetOf(), podOf('a'), podOf('b', 'Ready', { namespace: 'other' })]);
    await bench.sync();
    expect(statusOf(bench)).toMatchObject({ currentHealthy: 1, disruptionsAllowed: 0 });
  });

  it("counts an evicted pod as healthy again if it isn't deleted within two minutes", async () => {
    const bench = new Bench(disruptionController, [budgetOf({ minAvailable: 0 }, { disruptedPods: { a: ago(100) } }), podOf('a')]);
    expect((await bench.sync()).requeueAfterMs).toBe(20_001);
    expect(statusOf(bench)).toMatchObject({ disruptedPods: { a: ago(100) }, disruptionsAllowed: 0 });
    bench.nowMs += 20_001;
    expect((await bench.sync()).events).toEqual(["Warning NotDeleted: Pod was expected by PDB default/web to be deleted but it wasn't"]);
    expect([statusOf(bench)?.disruptedPods, statusOf(bench)?.disruptionsAllowed]).toEqual([undefined, 1]);
  });

  it.each([
    [GONE, {}],
    [CONFLICT, { requeueAfterMs: 20 }],
    [DENIED, { error: 'denied' }],
  ])('after the status write fails with %s, the result is %j', async (failure, result) => {
    const bench = new Bench(disruptionController, [budgetOf(), podOf('a')]);
    expect(await bench.sync({ failing: { status: failure } })).toEqual({ writes: [STATUS], events: [], ...result });
  });

  it.each(['default/web', 'pod:default/a'])('does nothing for %s once it is gone', async (key) => {
    expect(await new Bench(disruptionController, []).sync({ key })).toEqual(IDLE);
  });
});

describe('watches', () => {
  it('queue a budget for a pod that it selects or used to select', () => {
    const bench = new Bench(disruptionController, [budgetOf()]);
    expect([unrelated, podOf('a'), unrelated].map((pod) => bench.put(pod))).toEqual([[], WEB, WEB]);
  });

  it.each(['deployments', 'replicasets', 'statefulsets', 'replicationcontrollers'] as const)(
    'queue a budget when its %s are scaled',
    (plural) => {
      const sized = (replicas: number, name = 'web') => objectOf(plural, name, { spec: { replicas } });
      const bench = new Bench(disruptionController, [budgetOf({ maxUnavailable: 1 }), podOf('a', 'Ready', { owner: sized(1) })]);
      expect([sized(1), sized(1), sized(2), sized(2, 'other')].map((owner) => bench.put(owner))).toEqual([WEB, [], WEB, []]);
      bench.put(budgetOf({ minAvailable: 1 }));
      expect(bench.put(sized(3))).toEqual([]);
    },
  );
});

it("clears DisruptionTarget from a pod that isn't deleted within two minutes", async () => {
  const key = 'pod:default/a';
  const ready = { type: 'Ready', status: 'True' };
  const target = { type: 'DisruptionTarget', status: 'True', reason: 'EvictionByEvictionAPI', lastTransitionTime: ago(100) };
  const bench = new Bench(disruptionController, []);
  expect(bench.put(podOf('a', 'Running', { status: { conditions: [ready, target] } }))).toEqual([key]);
  expect(await bench.sync({ key })).toEqual({ ...IDLE, requeueAfterMs: 20_000 });
  bench.nowMs += 20_000;
  await bench.sync({ key });
  expect(bench.get<Pod>('Pod', 'a').status?.conditions).toEqual([
    ready,
    { type: 'DisruptionTarget', status: 'False', lastTransitionTime: ago(-20) },
  ]);
  expect(await bench.sync({ key })).toEqual(IDLE);
});

/** Node registration, status reports and the Lease. */
import { describe, expect, it } from 'vitest';
import { createNodeReporter } from '../../../../src/node/kubelet/node-reporter.ts';
import type { Loose } from './api-server.ts';
import { createNodeBench, type NodeBenchOptions } from './node-bench.ts';

const STATUS_UPDATES = /PUT .*nodes\/worker-1\/status/;
const NODE = { apiVersion: 'v1', kind: 'Node', metadata: { name: 'worker-1', uid: 'old' } };

async function setUp(options?: NodeBenchOptions, skewMs = 0) {
  const bench = await createNodeBench(options);
  bench.machine.setClockSkew(skewMs);
  const state = { isUp: true, hasNetwork: true, pressures: [] as string[], networkReadyCount: 0, checkCount: 0 };
  bench.cri.status = async () => {
    state.checkCount++;
    if (!state.isUp) throw new Error('connection refused');
    return { conditions: [{ type: 'NetworkReady', status: state.hasNetwork, reason: 'NoCni', message: '' }] };
  };
  bench.cri.version = async () => ({ runtimeVersion: 'v2.1.0' });
  bench.cri.listImages = async () => [];
  const reporter = createNodeReporter(
    bench.context,
    () => void state.networkReadyCount++,
    () => state.pressures,
    () => [],
  );
  return {
    ...bench,
    state,
    reporter,
    start: (ms = 100) => (reporter.start(), bench.run(ms)),
    node: (): Loose => bench.api.get('nodes', 'worker-1'),
    lease: (): Loose => bench.api.get('leases', 'worker-1', 'kube-node-lease'),
    /** Returns the reasons of the Events since the last call. */
    takeReasons: () => bench.events.splice(0).map((event) => /(\w+):/.exec(event)![1]),
  };
}

describe('registration', () => {
  it('creates the Node, its CSINode and its Lease', async () => {
    const { start, node, lease, api, reporter, takeReasons, logs } = await setUp();
    await start();
    const ownerReferences = [{ kind: 'Node', name: 'worker-1', uid: node().metadata.uid }];
    expect([reporter.nodeUid(), node().status.nodeInfo.containerRuntimeVersion]).toEqual([node().metadata.uid, 'containerd://2.1.0']);
    expect([lease(), ...api.list('csinodes')]).toMatchObject([
      { metadata: { ownerReferences }, spec: { holderIdentity: 'worker-1', leaseDurationSeconds: 40 } },
      { metadata: { ownerReferences } },
    ]);
    expect(takeReasons()).toEqual([
      'Starting',
      'NodeHasSufficientMemory',
      'NodeHasNoDiskPressure',
      'NodeHasSufficientPID',
      'NodeReady',
      'NodeAllocatableEnforced',
    ]);
    expect(logs).toEqual(['info: Successfully registered node']);
  });

  it('takes over an existing Node', async () => {
    const { start, api, lease, logs } = await setUp();
    api.put('nodes', NODE);
    await start();
    expect([lease().metadata.ownerReferences[0].uid, logs]).toEqual(['old', ['info: Node was previously registered']]);
  });

  it('is retried with a back-off of up to 7 s, before the Lease is created', async () => {
    const { start, failures, requests, lease, logs, run, node } = await setUp();
    failures.set(/POST .*nodes/, 500);
    await start(20_000);
    expect(requests().map(({ atMs }) => atMs)).toEqual([0, 200, 600, 1_400, 3_000, 6_200, 12_600, 19_600]);
    expect([lease(), logs[0]]).toEqual([undefined, 'warning: Unable to register node with API server: error 500']);
    failures.clear();
    await run(7_000);
    expect([node().kind, lease().kind]).toEqual(['Node', 'Lease']);
  });

  it("doesn't hold up the Lease if it's forbidden", async () => {
    const { start, failures, lease, requests } = await setUp();
    failures.set(/POST .*nodes/, 403);
    await start(5_000);
    expect([lease().metadata.ownerReferences, requests(/leases/).length]).toEqual([undefined, 2]);
  });

  it('is left to an administrator with registerNode: false', async () => {
    const { start, api, node, run, reporter, logs } = await setUp({ config: { registerNode: false } });
    await start();
    reporter.reportNow();
    await run(100);
    expect([node(), logs]).toEqual([undefined, ['error: Error updating node status, will retry: nodes "worker-1" not found']]);
    api.put('nodes', NODE);
    await run(10_000);
    expect([reporter.nodeUid(), node().status.conditions.length]).toEqual(['old', 4]);
  });

  it("doesn't happen in standalone mode, where only the runtime is checked", async () => {
    const { start, reporter, events, logs } = await setUp({ isStandalone: true });
    await start();
    reporter.reportNow();
    expect([reporter.networkProblem(), events, logs]).toEqual([undefined, [], []]);
  });
});

describe('the status', () => {
  it('is reported at the report frequency if nothing changes', async () => {
    const { start, requests } = await setUp({ config: { nodeStatusReportFrequency: '25s' } });
    await start(65_000);
    expect(requests(STATUS_UPDATES).map(({ atMs }) => Math.round(atMs / 1000))).toEqual([0, 30, 60]);
    expect(requests(/GET .*nodes/)).toHaveLength(7);
  });

  it('is based on the cached Node, and on the stored one after a conflict', async () => {
    const { start, failures, requests, node, logs } = await setUp();
    failures.set(/resourceVersion=0/, 409);
    await start(15_000);
    const isCached = requests(/GET .*nodes/).map(({ line }) => line.includes('resourceVersion=0'));
    expect([isCached, requests(STATUS_UPDATES).length]).toEqual([[true, false, true, false], 1]);
    expect([node().status.conditions.length, logs.slice(1)]).toEqual([4, []]);
  });

  it('is reported at the next check after a change, or at once on request', async () => {
    const { start, state, run, reporter, takeReasons } = await setUp();
    await start();
    takeReasons();
    state.pressures = ['MemoryPressure'];
    await run(10_000);
    expect(takeReasons()).toEqual(['NodeHasInsufficientMemory']);
    state.pressures = ['DiskPressure'];
    reporter.reportNow();
    await run(100);
    expect(takeReasons()).toEqual(['NodeHasSufficientMemory', 'NodeHasDiskPressure']);
  });

  it('logs a failed report that was requested or caused by the runtime', async () => {
    const { start, failures, reporter, state, run, logs } = await setUp();
    await start();
    failures.set(/nodes/, 500);
    reporter.reportNow();
    state.hasNetwork = false;
    await run(6_000);
    expect(logs.slice(1)).toEqual(Array(2).fill('error: Error updating node status, will retry: error 500'));
  });

  it('turns Ready within half a second of the first network, and is checked less often from then on', async () => {
    const { start, state, run, reporter, takeReasons } = await setUp();
    state.hasNetwork = false;
    await start();
    expect(takeReasons()).not.toContain('NodeNotReady');
    expect([reporter.networkProblem(), state.networkReadyCount]).toEqual([expect.stringContaining('reason:NoCni'), 0]);
    state.hasNetwork = true;
    await run(500);
    expect([takeReasons(), reporter.networkProblem()]).toEqual([['NodeReady'], undefined]);
    state.checkCount = 0;
    await run(5_000);
    expect([state.checkCount, state.networkReadyCount]).toEqual([1, 1]);
  });

  it('turns NotReady once the runtime has been unresponsive for 30 s', async () => {
    const { start, state, run, reporter, takeReasons, logs } = await setUp();
    await start(21_000);
    takeReasons();
    state.isUp = false;
    await run(5_000);
    expect(logs.slice(1)).toEqual(['error: Container runtime sanity check failed: connection refused']);
    await run(23_000);
    expect([takeReasons(), reporter.networkProblem()]).toEqual([[], undefined]);
    await run(7_000);
    expect([takeReasons(), reporter.networkProblem()]).toEqual([['NodeNotReady'], 'container runtime is down']);
    expect(await reporter.observe()).toMatchObject({ runtimeVersion: 'Unknown', runtimeError: new Error('connection refused') });
    expect(logs.filter((line) => line.includes('sanity check'))).toHaveLength(12);
  });
});

describe('the Lease', () => {
  const methods = (requests: { line: string }[]): string => requests.map(({ line }) => line.split(' ')[0]).join(' ');

  it('is renewed after a quarter of its duration, and read only once', async () => {
    const { start, requests, lease } = await setUp({ config: { nodeLeaseDurationSeconds: 8 } });
    await start(6_500);
    expect([methods(requests(/leases/)), lease().spec.renewTime]).toEqual([
      'GET POST GET PUT PUT PUT',
      expect.stringContaining('09:00:06.'),
    ]);
  });

  it('keeps its period if the API server is slow', async () => {
    const { start, client, process, requests } = await setUp();
    const { update } = client;
    client.update = (resource, object) => update(resource, object).then((updated) => process.clock.sleep(3_000).then(() => updated));
    await start(35_000);
    expect(requests(/PUT .*leases/).map(({ atMs }) => Math.round(atMs / 1000))).toEqual([10, 20, 30]);
  });

  it('is read again at once after a conflict', async () => {
    const { start, api, lease, run, logs } = await setUp();
    await start(11_000);
    api.put('leases', lease());
    await run(10_000);
    expect([lease().spec.renewTime, logs.slice(1)]).toEqual([expect.stringContaining('09:00:20.'), []]);
  });

  it.each([
    [409, 'PUT GET PUT'],
    [500, 'PUT'],
  ])('waits for the next period if updates keep failing with %i', async (code, expected) => {
    const { start, failures, requests, run, logs } = await setUp();
    await start(11_000);
    failures.set(/PUT .*leases/, code);
    await run(10_000);
    expect([methods(requests(/leases/).slice(4)), logs.slice(1)]).toEqual([expected, [`error: Failed to update lease: error ${code}`]]);
  });
});

it.each([
  ['a recent', 0, 0],
  ['an old', 300_000, 1],
])('a kubelet that resumes from %s snapshot neither registers nor repeats its Events', async (_, ageMs, reportCount) => {
  const before = await setUp();
  await before.start();
  const { start, api, reporter, run, requests, events } = await setUp({ resumed: before.snapshot() }, ageMs + 1_000);
  api.put('nodes', before.node());
  await start();
  expect([reporter.nodeUid(), requests(/leases/)]).toEqual([before.reporter.nodeUid(), []]);
  await run(1_000);
  expect([requests(/POST .*nodes/), requests(STATUS_UPDATES).length, events]).toEqual([[], reportCount, []]);
});

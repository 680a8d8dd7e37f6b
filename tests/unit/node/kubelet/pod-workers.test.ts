/** When a pod's worker syncs, cleans up and terminates its pod. */
import { describe, expect, it } from 'vitest';
import type { PodRecord } from '../../../../src/node/kubelet/pod-record.ts';
import { createPodWorkers } from '../../../../src/node/kubelet/pod-workers.ts';
import { createPodBench, failing, resumeBench } from './pod-bench.ts';
import { containerOf, exited, podOf, running, runtimeOf, sandboxOf } from './pod-fixtures.ts';

type Step = (record: PodRecord) => Promise<number | undefined | void> | number | undefined | void;

/** Each sync runs the next of `steps`, if there is one. The runtime has the pod, with a running container. */
function setUp(steps: Step[] = [], bench = createPodBench()) {
  const { context, calls, runtime } = bench;
  Object.assign(runtime, { sandboxes: [sandboxOf()], containers: [running('app')] });
  const workers = createPodWorkers({
    context,
    async sync(record) {
      calls.push('sync');
      record.lifecycle.observe(record.pod, runtimeOf(runtime.containers));
      return (await steps.shift()?.(record)) as number | undefined;
    },
    report: ({ lifecycle }) => void calls.push(`report ${lifecycle.state}`),
    onFinished: () => undefined,
    onTerminating: (uid) => void calls.push(`terminating ${uid}`),
    onTerminated: async ({ pod }) => void calls.push(`terminated ${pod.metadata.uid}`),
    onEnded: (uid) => void calls.push(`ended ${uid}`),
  });
  /** Returns the calls since the last time, including those of the next `ms`. */
  const after = async (ms = 0): Promise<string[]> => {
    await bench.clock.advance(ms);
    return calls.splice(0);
  };
  return { ...bench, workers, after };
}

const deleted = (deletionGracePeriodSeconds: number, spec: object = {}) =>
  podOf(spec, { deletionTimestamp: '2026-01-01T00:00:00Z', deletionGracePeriodSeconds });
const TERMINATING = ['terminating u1', 'report terminating'];
const TERMINATED = ['stop sandbox-0', 'terminated u1', 'ended u1'];

/** Starts a pod whose containers don't exit when they're stopped. */
async function withSlowStop(pod = podOf()) {
  const bench = setUp();
  bench.cri.stopContainer = (id, seconds) => {
    bench.calls.push(`stop ${id} in ${seconds}s`);
    return new Promise(() => undefined);
  };
  bench.workers.update(pod);
  await bench.after();
  return bench;
}

describe('syncs', () => {
  it('come at once, when the last one asks for it, and otherwise every minute', async () => {
    const { workers, after } = setUp([() => 5_000]);
    workers.update(podOf());
    expect([await after(4_999), await after(1), await after(59_999), await after(1)]).toEqual([['sync'], ['sync'], [], ['sync']]);
  });

  it('restart the timer of the periodic sync', async () => {
    const { workers, after } = setUp();
    workers.update(podOf());
    await after(30_000);
    workers.wake('u1');
    expect(await after(59_999)).toEqual(['sync']);
  });

  it('never overlap, and several changes during one lead to one more', async () => {
    const { workers, after, clock } = setUp([() => clock.sleep(1_000)]);
    workers.update(podOf());
    workers.wake('u1');
    workers.wakeAll();
    expect([await after(999), await after(1)]).toEqual([['sync'], ['sync']]);
  });

  it.each(['wake', 'wakeAll', 'noteProbe', 'noteStart'] as const)('follow %s, except for an unknown pod', async (method) => {
    const { workers, after } = setUp();
    workers[method]('u1');
    expect([await after(), workers.has('u1')]).toEqual([[], false]);
    workers.update(podOf());
    await after();
    workers[method]('u1');
    expect([await after(), workers.has('u1')]).toEqual([['sync'], true]);
  });

  it("don't follow a status-only update, but the next one sees it", async () => {
    const phases: unknown[] = [];
    const { workers, after } = setUp([() => undefined, ({ pod }) => void phases.push(pod.status?.phase)]);
    workers.update(podOf());
    await after();
    workers.note(podOf({}, {}, { phase: 'Running' }));
    expect(await after()).toEqual([]);
    await after(60_000);
    expect(phases).toEqual(['Running']);
  });

  it.each([
    ['again if the pod is still unready', ['STARTED'], ['sync', 'sync']],
    ['once if the pod has become ready', ['STARTED', 'READY'], ['sync']],
  ] as const)('that start a container run %s', async (_how, types, expected) => {
    const { workers, after } = setUp([
      ({ lifecycle }) => {
        workers.noteStart('u1');
        for (const type of types) lifecycle.send({ type });
      },
    ]);
    workers.update(podOf());
    expect(await after()).toEqual(expected);
  });

  it.each([
    ['the runtime is down', failing('Unavailable', 'refused'), []],
    ['they throw', () => Promise.reject(new Error('refused')), [expect.stringMatching(/^error: unexpected: Error: refused\n +at /)]],
  ])('are logged and retried after a second if %s', async (_why, step, more) => {
    const { workers, after, logs } = setUp([step]);
    workers.update(podOf());
    expect([await after(999), await after(1)]).toEqual([['sync'], ['sync']]);
    expect(logs).toEqual(['error: Error syncing pod, skipping: refused', ...more]);
  });
});

describe('termination', () => {
  it('stops the containers and the sandbox of a deleted pod, and then ends its worker', async () => {
    const { workers, after, listed } = setUp();
    workers.update(podOf());
    await after();
    workers.update(deleted(20));
    expect(await after(120_000)).toEqual([...TERMINATING, 'stop app-0 in 20s', ...TERMINATED]);
    expect([workers.has('u1'), listed()]).toEqual([false, []]);
  });

  it.each([
    [undefined, 30],
    [5, 5],
  ])('of a removed pod with the override %s takes up to %i seconds', async (override, seconds) => {
    const { workers, after } = setUp();
    workers.remove(podOf(), override);
    expect(await after()).toEqual([...TERMINATING, `stop app-0 in ${seconds}s`, ...TERMINATED]);
  });

  it('applies a shorter grace period at once to running containers, and ignores one that is no shorter', async () => {
    const { workers, after, runtime } = await withSlowStop();
    runtime.containers.push(exited('old', 0));
    workers.update(deleted(30));
    await after();
    for (const seconds of [30, 10]) workers.update(deleted(seconds));
    for (const seconds of [10, 0]) workers.remove(podOf(), seconds);
    expect(await after()).toEqual(['stop app-0 in 10s', 'stop app-0 in 0s']);
  });

  it('leaves a shorter grace period to the worker if no container is being stopped yet', async () => {
    const { workers, after, clock } = setUp([() => clock.sleep(1_000)]);
    for (const pod of [podOf(), deleted(30), deleted(10)]) workers.update(pod);
    expect(await after()).toEqual(['sync']);
  });

  it.each(['pod', 'stopContainer'] as const)('logs a failure of %s while shortening the grace period', async (method) => {
    const { workers, after, cri, logs } = await withSlowStop();
    workers.update(deleted(30));
    await after();
    cri[method] = failing('Unavailable', 'refused');
    workers.update(deleted(10));
    await after();
    expect(logs).toEqual(['error: cannot shorten the grace period: RpcError: refused']);
  });

  it("reports a probe's result only while a container that is being stopped still runs", async () => {
    const { workers, after, exit, cri, logs, runtime } = await withSlowStop(podOf({ containers: [containerOf('app'), containerOf('b')] }));
    workers.update(deleted(30));
    await after();
    workers.noteProbe('u1');
    expect(await after()).toEqual(['report terminating']);
    exit('app-0', 0);
    runtime.containers.push(running('b'));
    workers.noteProbe('u1');
    expect(await after()).toEqual([]);
    cri.pod = failing('Unavailable', 'refused');
    workers.noteProbe('u1');
    await after();
    expect(logs).toEqual(["error: Failed to report a probe's result: refused"]);
  });
});

describe('a finished pod', () => {
  it('has its sandbox stopped once, and is never synced', async () => {
    const { workers, after, listed } = setUp();
    workers.update(podOf({}, {}, { phase: 'Succeeded' }));
    expect(await after()).toEqual(['stop app-0 in 0s', 'stop sandbox-0', 'report succeeded']);
    expect(await after(60_000)).toEqual(['report succeeded']);
    expect(listed()).toEqual(['shop/web succeeded', 'shop/web/app exited']);
  });

  it('is reported even if the runtime no longer has it', async () => {
    const { workers, after } = setUp();
    workers.update(podOf({}, { uid: 'u2' }, { phase: 'Failed' }));
    expect(await after()).toEqual(['report failed']);
  });
});

describe('eviction', () => {
  const rejection = { reason: 'Evicted', message: 'low on memory' };

  it('is reported once, before the containers are killed', async () => {
    const { workers, after } = setUp();
    workers.update(podOf());
    await after();
    for (const uid of ['unknown', 'u1', 'u1']) workers.evict(uid, rejection);
    expect(await after()).toEqual(['report failed', 'stop app-0 in 0s', 'stop sandbox-0', 'report failed']);
  });

  it('is retried until the runtime is back', async () => {
    const { workers, after, cri, logs } = setUp();
    workers.update(podOf());
    await after();
    const working = { ...cri };
    cri.pod = failing('Unavailable', 'refused');
    workers.evict('u1', rejection);
    await after();
    Object.assign(cri, working);
    expect(await after(1_000)).toContain('stop app-0 in 0s');
    expect(logs[0]).toBe('error: Eviction manager: pod failed to evict: RpcError: refused');
  });
});

describe('two pods with the same name', () => {
  const successor = podOf({ containers: [] }, { uid: 'u2' });

  it('show as the newer one in telemetry while the older one terminates', async () => {
    const { workers, after, listed } = await withSlowStop();
    workers.remove(podOf());
    workers.update(successor);
    await after();
    expect(listed()).toEqual(['shop/web pending.admitting']);
  });

  it('show as the newer one if the older one is found later, and ends', async () => {
    const { workers, after, listed } = setUp();
    workers.update(successor);
    workers.remove(podOf());
    expect(listed()).toEqual(['shop/web pending.admitting']);
    await after();
    workers.update(podOf({ containers: [] }, { uid: 'u3' }));
    expect(listed()).toHaveLength(1);
  });

  it('show the second one as terminating if the first one has ended', async () => {
    const { workers, after, listed } = setUp();
    workers.remove(podOf());
    await after();
    workers.remove(successor);
    expect(listed()).toEqual(['shop/web terminating']);
  });
});

it('continues from a snapshot, also from one that was taken before the pod was seen again', async () => {
  const failure = { reason: 'ErrImagePull', message: 'not found' };
  const before = setUp([
    (record) => {
      record.lifecycle.send({ type: 'ADMITTED' });
      record.waiting.set('app', failure);
      record.retries.set('app', { failure, dueMs: 5 });
      record.mountBackOff = { delayMs: 500, untilMs: 500 };
    },
  ]);
  before.workers.update(podOf());
  await before.after();
  const records: PodRecord[] = [];
  const keep: Step = (record) => void records.push(record);
  const { workers, after } = setUp([keep, keep], await resumeBench(setUp([], await resumeBench(before))));
  workers.update(podOf());
  await after();
  expect(records[0]).toMatchObject({
    lifecycle: { state: 'pending.mounting' },
    waiting: new Map([['app', failure]]),
    retries: new Map([['app', { failure, dueMs: 5 }]]),
    mountBackOff: { delayMs: 500, untilMs: 500 },
  });
  workers.remove(podOf());
  await after();
  workers.update(podOf());
  expect(records[1]!.lifecycle.state).toBe('pending.admitting');
});

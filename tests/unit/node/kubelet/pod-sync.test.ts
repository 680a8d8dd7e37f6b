/** One sync of a pod against a fake runtime: its calls in order, its Events, and when it asks for the next sync. */
import { describe, expect, it } from 'vitest';
import type { Pod } from '#api';
import { NO_DEVICES_NOTICE } from '#client';
import { releaseNamed } from '#releases';
import { containerStatusesOf, suggestedPhase, type StatusInput } from '../../../../src/node/kubelet/pod-status.ts';
import { createPodSync, type PodSyncOptions } from '../../../../src/node/kubelet/pod-sync.ts';
import type { Probes } from '../../../../src/node/kubelet/probes.ts';
import { MountError } from '../../../../src/node/kubelet/volumes/index.ts';
import { createPodBench, failing, resumeBench, writeFiles, type PodBench } from './pod-bench.ts';
import { containerOf, exited, FACTS, imageOf, podOf, podWith, running, sandboxOf, sidecarOf } from './pod-fixtures.ts';

function setUp(pod: Pod, options: Partial<PodSyncOptions> = {}, bench: PodBench = createPodBench()) {
  const { context, volumes, clock, calls } = bench;
  const probed: string[] = [];
  const unhealthy = new Set<string>();
  const probes: Partial<Probes> = {
    liveness: (id) => !unhealthy.has(id),
    startup: () => undefined,
    update: (_pod, _runtime, podIp) => void probed.push(`update ${podIp}`),
    inherit: () => void probed.push('inherit'),
  };
  const syncPod = createPodSync({
    context,
    volumes,
    probes: probes as Probes,
    refusal: () => undefined,
    activePods: () => [record.pod],
    networkProblem: () => undefined,
    facts: () => FACTS,
    statusOf: () => undefined,
    report({ pod, lifecycle, waiting }, runtime) {
      lifecycle.observe(pod, runtime);
      const input = { pod, runtime, waiting, isReady: () => true, isStarted: () => true, terminationMessage: () => '' };
      lifecycle.advancePhase(suggestedPhase(pod, containerStatusesOf(input as unknown as StatusInput)));
      calls.push(['report', lifecycle.state, ...[...waiting.values()].map(({ reason }) => reason)].join(' '));
    },
    ...options,
  });
  const record = bench.recordOf(pod);
  /** Runs one sync to its end. `calls` then has only this sync's calls. */
  const sync = async (): Promise<{ retryMs: number | undefined; tookMs: number }> => {
    calls.length = 0;
    const startMs = clock.monotonicMs();
    const result = syncPod(record).then((retryMs) => ({ retryMs, tookMs: clock.monotonicMs() - startMs }));
    const isDone = (): Promise<boolean> =>
      Promise.race([Promise.allSettled([result]).then(() => true), clock.advance(0).then(() => false)]);
    for (let seconds = 0; seconds < 10 && !(await isDone()); seconds++) await clock.advance(1_000);
    return result;
  };
  return { ...bench, record, sync, syncPod, probed, unhealthy };
}

/** A bench whose runtime already has the pod. */
function benchWith(containers: PodBench['runtime']['containers'], sandboxes = [sandboxOf()], bench = createPodBench()): PodBench {
  Object.assign(bench.runtime, { containers, sandboxes });
  bench.runtime.images.set('app:1', imageOf());
  return bench;
}

const DONE = { retryMs: undefined, tookMs: 0 };
const withoutReports = (calls: readonly string[]): string[] => calls.filter((call) => !call.startsWith('report'));

describe('a new pod', () => {
  it('gets its sandbox and then its container, and is left alone afterward', async () => {
    const { sync, calls, spans, probed, events } = setUp(podOf());
    expect(await sync()).toEqual(DONE);
    expect(calls).toEqual([
      'run sandbox-0',
      'report pending.sandbox',
      'pull app:1',
      'create app-0',
      'start app-0',
      'report running.unready',
    ]);
    expect(events.map((event) => event.split(':')[0])).toEqual(['Normal Pulling', 'Normal Pulled', 'Normal Created', 'Normal Started']);
    expect(await sync()).toEqual(DONE);
    expect(calls).toEqual(['report running.unready']);
    expect(spans).toEqual(['syncPod']);
    expect(probed).toEqual(['update 10.244.1.2', 'update 10.244.1.2']);
  });

  it('starts its app container only after the init container has succeeded', async () => {
    const { sync, calls, exit } = setUp(podOf({ initContainers: [containerOf('init')] }));
    await sync();
    expect(calls.slice(2)).toEqual(['pull init:1', 'create init-0', 'start init-0', 'report pending.initializing']);
    await sync();
    expect(calls).toEqual(['report pending.initializing']);
    exit('init-0', 0);
    await sync();
    expect(calls).toEqual(['report pending.initializing', 'pull app:1', 'create app-0', 'start app-0', 'report running.unready']);
  });

  it('pulls the image of a volume that no container mounts', async () => {
    const { sync, calls } = setUp(podOf({ volumes: [{ name: 'data', image: { reference: 'data:1' } }] }));
    await sync();
    expect(calls).toContain('pull data:1');
  });
});

describe('admission', () => {
  const refusal = () => ({ reason: 'OutOfcpu', message: 'no room' });

  it.each([
    ['at once', {}, 0],
    ['after a second if a controller would replace the pod', { ownerReferences: [{ name: 'web' }] }, 1_000],
  ])('reports a rejection %s', async (_when, metadata, tookMs) => {
    const { sync, calls, events, record } = setUp(podOf({}, metadata), { refusal });
    expect(await sync()).toEqual({ retryMs: undefined, tookMs });
    expect(calls).toEqual(['report failed']);
    expect(events).toEqual(['Warning OutOfcpu: no room']);
    expect(record.lifecycle.failure).toEqual({ reason: 'OutOfcpu', message: 'Pod was rejected: no room' });
  });

  it("doesn't delay an admitted pod that has an owner", async () => {
    expect(await setUp(podOf({}, { ownerReferences: [{ name: 'web' }] })).sync()).toEqual(DONE);
  });

  it.each([
    ['1.34', []],
    ['1.35', ['inherit']],
  ])('on %s, keeps a pod that a previous kubelet has started', async (version, inherited) => {
    const bench = benchWith([running('app')], [sandboxOf()], createPodBench({ settings: { release: releaseNamed(version) } }));
    const { sync, calls, probed } = setUp(podOf(), { refusal }, bench);
    await sync();
    expect(calls).toEqual(['report running.unready']);
    expect(probed).toEqual([...inherited, 'update 10.244.1.2']);
  });

  it.each([
    ['ssd', undefined],
    ['hdd', 'NodeAffinity'],
  ])('checks a node selector once against a node with disk=%s', async (disk, reason) => {
    let reads = 0;
    const client = { get: async () => (reads++, { metadata: { name: 'worker-1', labels: { disk } } }) };
    const { sync, record } = setUp(podOf({ nodeSelector: { disk: 'ssd' } }), {}, createPodBench({ client }));
    await sync();
    await sync();
    expect([record.lifecycle.failure?.reason, reads]).toEqual([reason, 1]);
  });
});

describe('before the sandbox', () => {
  it('waits until the network is ready', async () => {
    const problems = ['no CNI'];
    const { sync, calls, events } = setUp(podOf(), { networkProblem: () => problems.pop() });
    expect((await sync()).retryMs).toBe(5_000);
    expect([calls, events]).toEqual([['report pending.network'], ['Warning NetworkNotReady: network is not ready: no CNI']]);
    await sync();
    expect(calls).toContain('start app-0');
  });

  it("starts a hostNetwork pod without a pod network, and probes it at the node's address", async () => {
    const { sync, calls, probed } = setUp(podOf({ hostNetwork: true }), { networkProblem: () => 'no CNI' });
    await sync();
    expect(calls).toContain('start app-0');
    expect(probed).toEqual(['update 10.0.0.20']);
  });

  it('retries a failed mount with a back-off that doubles up to 2m2s, and starts over after a success', async () => {
    const { sync, calls, events, volumes, clock, limitChecks } = setUp(podOf());
    const fail = () => Promise.reject(new MountError('no such Secret'));
    volumes.setUp = fail;
    expect((await sync()).retryMs).toBe(500);
    await clock.advance(200);
    expect((await sync()).retryMs).toBe(300);
    expect(calls).toEqual(['report pending.mounting']);
    expect([events, limitChecks]).toEqual([['Warning FailedMount: no such Secret'], ['pod: no such Secret']]);
    const delays = [300];
    for (let count = 0; count < 8; count++) {
      await clock.advance(delays.at(-1)!);
      delays.push((await sync()).retryMs!);
    }
    expect(delays.slice(1)).toEqual([1_000, 2_000, 4_000, 8_000, 16_000, 32_000, 64_000, 122_000]);
    await clock.advance(122_000);
    volumes.setUp = async () => true;
    await sync();
    expect(calls).toContain('start app-0');
    volumes.setUp = fail;
    expect((await sync()).retryMs).toBe(500);
  });

  it("passes on a volume error that isn't a mount failure", async () => {
    const { sync, volumes } = setUp(podOf());
    volumes.setUp = () => Promise.reject(new Error('no token'));
    await expect(sync()).rejects.toThrow('no token');
  });
});

describe('creating the sandbox', () => {
  const FAILED = 'Warning FailedCreatePodSandBox: Failed to create pod sandbox:';
  // The suffix `.s.shop.svc.cluster.local` has 25 characters.
  const withFqdn = (length: number) => ({ setHostnameAsFQDN: true, hostname: 'h'.repeat(length - 25), subdomain: 's' });

  it.each<[string, object, object, string[]]>([
    [
      'a pod with ResourceClaims',
      { resourceClaims: [{ name: 'gpu' }] },
      {},
      [
        `Warning LabLimitation: ${NO_DEVICES_NOTICE}`,
        'Warning FailedPrepareDynamicResources: Failed to prepare dynamic resources: nothing allocates devices in this lab',
      ],
    ],
    ['a missing resolv.conf', {}, { resolvConfPath: '/etc/gone' }, [`${FAILED} open /etc/gone: no such file or directory`]],
    [
      'a host name of 65 characters',
      withFqdn(65),
      { clusterDomain: 'cluster.local' },
      [
        `${FAILED} failed to construct FQDN from pod hostname and cluster domain, FQDN ${'h'.repeat(40)}.s.shop.svc.cluster.local is too long (64 characters is the max, 65 characters requested)`,
      ],
    ],
  ])('fails for %s, and is retried in 10 seconds', async (_what, spec, settings, expected) => {
    const { sync, calls, events } = setUp(podOf(spec), {}, createPodBench({ settings }));
    expect((await sync()).retryMs).toBe(10_000);
    expect([calls, events]).toEqual([['report pending.sandbox'], expected]);
  });

  it('accepts a host name of 64 characters', async () => {
    const bench = createPodBench({ settings: { clusterDomain: 'cluster.local', resolvConfPath: '/etc/resolv.conf' } });
    writeFiles(bench.files, { '/etc/resolv.conf': '' });
    const { sync, calls } = setUp(podOf(withFqdn(64)), {}, bench);
    await sync();
    expect(calls).toContain('run sandbox-0');
  });

  it("records the runtime's error, but rejects if the runtime is unavailable", async () => {
    const { sync, cri, events } = setUp(podOf());
    cri.runPodSandbox = failing('Unknown', 'no IP addresses');
    expect((await sync()).retryMs).toBe(10_000);
    cri.runPodSandbox = failing('Unavailable', 'connection refused');
    await expect(sync()).rejects.toThrow('connection refused');
    expect(events).toEqual([`${FAILED} rpc error: code = Unknown desc = no IP addresses`]);
  });

  it('replaces a dead sandbox after stopping its containers', async () => {
    const { sync, calls, events } = setUp(podOf(), {}, benchWith([running('app')], [sandboxOf({ state: 'SANDBOX_NOTREADY' })]));
    const { tookMs } = await sync();
    expect(withoutReports(calls)).toEqual(['stop app-0 in 30s', 'stop sandbox-0', 'run sandbox-1', 'create app-1', 'start app-1']);
    expect([events[0], tookMs]).toEqual(['Normal SandboxChanged: Pod sandbox changed, it will be killed and re-created.', 0]);
  });

  it('returns a pod to the sandbox step if its sandbox dies during initialization', async () => {
    const { sync, calls, cri } = setUp(podOf({ initContainers: [containerOf('init')] }));
    await sync();
    await cri.stopPodSandbox('sandbox-0');
    await sync();
    expect(calls.slice(2, 4)).toEqual(['run sandbox-1', 'report pending.sandbox']);
  });
});

describe('a container that exits', () => {
  it('restarts at once the first time, and the status follows a second later', async () => {
    const { sync, calls, exit } = setUp(podOf());
    await sync();
    exit('app-0', 1);
    expect(await sync()).toEqual({ retryMs: undefined, tookMs: 1_000 });
    expect(calls).toEqual(['report running.unready', 'create app-1', 'start app-1', 'report running.unready']);
  });

  it('shows CrashLoopBackOff from the retry after its second exit, until it runs again', async () => {
    const { sync, calls, exit, clock } = setUp(podOf());
    await sync();
    exit('app-0', 1);
    await sync();
    exit('app-1', 1);
    const { retryMs, tookMs } = await sync();
    expect([calls, tookMs]).toEqual([Array(3).fill('report running.unready'), 0]);
    await clock.advance(400);
    expect((await sync()).retryMs).toBe(retryMs! - 400);
    await clock.advance(retryMs! - 400);
    await sync();
    expect(calls).toEqual([
      'report running.unready CrashLoopBackOff',
      'create app-2',
      'start app-2',
      'report running.unready',
      'remove app-0',
    ]);
  });

  it('stops the sidecars and the sandbox once the pod has finished', async () => {
    const pod = podOf({ restartPolicy: 'Never', initContainers: [sidecarOf('proxy')] });
    const { sync, calls, events } = setUp(pod, {}, benchWith([exited('app', 0), running('proxy')]));
    await sync();
    expect([...new Set(calls)]).toEqual(['report running.unready', 'stop proxy-0 in 30s', 'stop sandbox-0', 'report succeeded']);
    expect(events).toEqual(['Normal Killing: Stopping container proxy']);
  });

  it('reports a finished pod only after its sandbox has stopped', async () => {
    const { sync, calls } = setUp(podOf({ restartPolicy: 'Never' }), {}, benchWith([exited('app', 0)]));
    await sync();
    expect([...new Set(calls)]).toEqual(['stop sandbox-0', 'report succeeded']);
  });

  it('keeps one dead instance, and removes older ones with their logs and sandboxes', async () => {
    const dead = { state: 'SANDBOX_NOTREADY' } as const;
    const bench = benchWith(
      [
        running('app', { attempt: 2, podSandboxId: 'sandbox-2' }),
        exited('app', 1, { attempt: 1, podSandboxId: 'sandbox-1' }),
        exited('app', 1),
      ],
      [sandboxOf({}, 2), sandboxOf(dead, 1), sandboxOf(dead)],
    );
    writeFiles(bench.files, { '/var/log/pods/shop_web_u1/app/0.log': '', '/var/log/pods/shop_web_u1/app/1.log': '' });
    writeFiles(bench.files, { '/var/lib/kubelet/pods/u1/containers/app/0': '', '/var/lib/kubelet/pods/u1/containers/app/1': '' });
    const { sync, calls, files } = setUp(podOf(), {}, bench);
    await sync();
    expect(withoutReports(calls)).toEqual(['remove app-0', 'remove sandbox-0']);
    expect(files.list('/var/log/pods/shop_web_u1/app')).toEqual(['1.log']);
    expect(files.list('/var/lib/kubelet/pods/u1/containers/app')).toEqual(['1']);
  });
});

describe('a container that fails', () => {
  it('to start is reported before the next one starts, and the earlier retry wins', async () => {
    const containers = [containerOf('bad', { image: 'Bad' }), containerOf('gone'), containerOf('app')];
    const { sync, calls, cri, runtime } = setUp(podOf({ containers }));
    runtime.images.set('app:1', imageOf());
    cri.pullImage = failing('Unknown', 'not found');
    expect((await sync()).retryMs).toBe(1_000);
    expect(calls.slice(2)).toEqual([
      'report pending.starting InvalidImageName',
      'report pending.starting InvalidImageName ErrImagePull',
      'create app-0',
      'start app-0',
      'report pending.starting InvalidImageName ErrImagePull',
    ]);
  });

  it('its liveness probe is restarted in the same sync, twice without a back-off', async () => {
    const { sync, calls, unhealthy } = setUp(podOf());
    await sync();
    unhealthy.add('app-0').add('app-1').add('app-2');
    expect(await sync()).toEqual(DONE);
    expect(calls).toEqual(['stop app-0 in 30s', 'create app-1', 'start app-1', 'report running.unready']);
    await sync();
    expect(calls).toContain('start app-2');
    await sync();
    expect(calls.slice(0, 2)).toEqual(['stop app-2 in 30s', 'report running.unready CrashLoopBackOff']);
  });

  it('no longer shows its failure once it runs', async () => {
    const { sync, record } = setUp(podOf(), {}, benchWith([running('app')]));
    record.waiting.set('app', { reason: 'RunContainerError', message: 'timed out' });
    await sync();
    expect(record.waiting.size).toBe(0);
  });
});

it('fails a pod when its activeDeadlineSeconds have passed', async () => {
  const pod = podOf({ activeDeadlineSeconds: 60 }, {}, { startTime: '2026-01-01T00:00:00Z' });
  const { sync, calls, clock, events, record } = setUp(pod);
  await clock.advance(20_000);
  expect((await sync()).retryMs).toBe(40_000);
  await clock.advance(40_000);
  await sync();
  const message = 'Pod was active on the node longer than the specified deadline';
  expect(calls).toEqual(['stop app-0 in 30s', 'stop sandbox-0', 'report failed']);
  expect(events).toContain(`Normal DeadlineExceeded: ${message}`);
  expect(record.lifecycle.failure).toEqual({ reason: 'DeadlineExceeded', message });
});

it("resizes a container in place, or defers the resize while the node's other pods leave no room", async () => {
  const sized = (cpu: string): Pod => podWith({ resources: { requests: { cpu }, limits: { cpu: '4' } } });
  const other = { ...sized('1'), metadata: { name: 'other', uid: 'u2' } };
  const { sync, calls, record, events } = setUp(sized('1'), { activePods: () => [sized('2'), other] });
  await sync();
  record.pod = sized('3500m');
  await sync();
  await sync();
  expect([withoutReports(calls), record.resize?.reason]).toEqual([[], 'Deferred']);
  record.pod = sized('3');
  await sync();
  expect([withoutReports(calls), record.resize]).toEqual([['update app-0 to 3000m of 4000m'], undefined]);
  expect(events.flatMap((event) => /Resize\w+/.exec(event) ?? [])).toEqual(['ResizeDeferred', 'ResizeStarted', 'ResizeCompleted']);
});

it('runs a postStart hook again that a snapshot has interrupted, and shows its failure', async () => {
  const hooked = (...command: string[]): Pod =>
    podOf({ containers: [containerOf('plain'), containerOf('app', { lifecycle: { postStart: { exec: { command } } } })] });
  const before = setUp(hooked('sleep', '60'));
  void before.syncPod(before.record);
  await before.clock.advance(1_000);
  const { sync, calls } = setUp(hooked('false'), {}, await resumeBench(before));
  await sync();
  expect(calls).toEqual(['exec app-0 false', 'stop app-0 in 30s', 'report running.unready PostStartHookError']);
});

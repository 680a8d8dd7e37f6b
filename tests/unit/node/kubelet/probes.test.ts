/** The schedule, thresholds and results of probes, on a manual clock. */
import { describe, expect, it } from 'vitest';
import type { Pod } from '#api';
import { listenHttp, type TickOptions } from '#host';
import { createProbes } from '../../../../src/node/kubelet/probes.ts';
import { createNetworkBench, createPodBench, failing, resumeBench } from './pod-bench.ts';
import { containerOf, exited, podOf, podWith, running, runtimeOf, sidecarOf } from './pod-fixtures.ts';

const probe = (name: string, more: object = {}) => ({ exec: { command: [name] }, ...more });
const RUNTIME = runtimeOf([running('app')]);

/** A probe fails while its command is in `broken`. `runs` lists each command with the second at which it ran. */
function setUp(pod: Pod, bench = createPodBench()) {
  const { context, clock, cri } = bench;
  const broken = new Set<string>();
  const runs: string[] = [];
  const changes: string[] = [];
  cri.execSync = async (_id, [name]) => {
    runs.push(`${name} ${clock.monotonicMs() / 1_000}`);
    return { exitCode: broken.has(name!) ? 1 : 0, stdout: 'no', stderr: '' };
  };
  const probes = createProbes(context, context.recorder, (uid) => void changes.push(uid));
  return { ...bench, probes, broken, runs, changes, start: (runtime = RUNTIME) => probes.update(pod, runtime, '') };
}

describe('the schedule', () => {
  it.each([
    [{}, ['live 0', 'live 10', 'live 20']],
    [{ periodSeconds: 15 }, ['live 0', 'live 15']],
    [{ initialDelaySeconds: 10 }, ['live 10', 'live 20']],
    [{ initialDelaySeconds: 11 }, ['live 20']],
  ])('with %j is %j', async (options, expected) => {
    const { start, clock, runs } = setUp(podWith({ livenessProbe: probe('live', options) }));
    start();
    start();
    await clock.advance(25_000);
    expect(runs).toEqual(expected);
  });

  it.each([
    ['starts at once for a container that is one period old', 10_000, true],
    ['is spread over a period for an older one', 10_001, false],
  ])('%s', async (_what, ageMs, isImmediate) => {
    const { start, clock, runs } = setUp(podWith({ livenessProbe: probe('live') }));
    await clock.advance(ageMs);
    start();
    await clock.advance(0);
    expect(runs.length).toBe(isImmediate ? 1 : 0);
    await clock.advance(9_999);
    expect(runs).toHaveLength(1);
  });

  it.each([
    [1, [false, true]],
    [2, [false, false]],
  ])('with a period of %is, is aligned after two and three successes: %j', async (periodSeconds, expected) => {
    const { start, clock } = setUp(podWith({ livenessProbe: probe('live', { periodSeconds }) }));
    const original = { ...clock };
    let options: TickOptions | undefined;
    clock.every = (ms, tick, given) => ((options = given), original.every(ms, tick));
    start();
    await clock.advance(periodSeconds * 1_000);
    const afterTwo = options!.isAligned!();
    await clock.advance(periodSeconds * 1_000);
    expect([afterTwo, options!.isAligned!()]).toEqual(expected);
  });

  it("skips a period while the last probe hasn't returned", async () => {
    const { context, clock, calls } = createPodBench();
    const pod = podWith({ livenessProbe: { exec: { command: ['sleep', '15'] } } });
    createProbes(context, context.recorder, () => undefined).update(pod, RUNTIME, '');
    await clock.advance(25_000);
    expect(calls).toHaveLength(2);
  });

  it('holds the other probes until the startup probe has passed, and then checks readiness at once', async () => {
    const pod = podWith({
      startupProbe: probe('start', { periodSeconds: 3 }),
      readinessProbe: probe('ready'),
      livenessProbe: probe('live'),
    });
    const { start, clock, runs, broken, probes } = setUp(pod);
    broken.add('start');
    start();
    await clock.advance(1_000);
    expect([probes.startup('app-0'), probes.readiness('app-0'), probes.liveness('app-0')]).toEqual([undefined, false, undefined]);
    broken.clear();
    await clock.advance(9_000);
    expect(runs).toEqual(['start 0', 'start 3', 'ready 3', 'ready 10', 'live 10']);
    expect([probes.startup('app-0'), probes.readiness('app-0'), probes.liveness('app-0')]).toEqual([true, true, true]);
  });
});

describe('the result', () => {
  it.each([
    ['readiness', {}, '+---+', 'yyyny'],
    ['readiness', {}, '+--+--', 'yyyyyy'],
    ['readiness', { successThreshold: 2, failureThreshold: 1 }, '+-++-', 'nnnyn'],
    ['liveness', { failureThreshold: 2 }, '+--++', 'yynnn'],
    ['startup', {}, '---+', '??nn'],
  ] as const)('of a %s probe with %j after %s is %s', async (kind, options, outcomes, expected) => {
    const { start, clock, broken, probes } = setUp(podWith({ [`${kind}Probe`]: probe('it', options) }));
    start();
    let results = '';
    for (const outcome of outcomes) {
      broken[outcome === '+' ? 'delete' : 'add']('it');
      await clock.advance(results ? 10_000 : 0);
      const result = probes[kind]('app-0');
      results += result === undefined ? '?' : result ? 'y' : 'n';
    }
    expect(results).toBe(expected);
  });

  it('is announced only when it changes, while each failure is an Event', async () => {
    const { start, clock, broken, changes, events, limitChecks, probes } = setUp(
      podWith({ readinessProbe: probe('ready', { failureThreshold: 1 }), livenessProbe: probe('live') }),
    );
    start();
    await clock.advance(10_000);
    broken.add('ready');
    await clock.advance(20_000);
    expect(changes).toEqual(['u1', 'u1', 'u1']);
    expect(events).toEqual(Array(2).fill('Warning Unhealthy: Readiness probe failed: no'));
    expect(limitChecks).toEqual(['app: no', 'app: no']);
    expect(probes.list()).toEqual([
      { kind: 'readiness', containerId: 'app-0', failures: 2, isPassing: false },
      { kind: 'liveness', containerId: 'app-0', failures: 0, isPassing: true },
    ]);
  });

  it("stays as it is if the probe can't be run", async () => {
    const { start, clock, cri, events, probes } = setUp(podWith({ livenessProbe: probe('live', { failureThreshold: 1 }) }));
    cri.execSync = failing('Unknown', 'no such file');
    start();
    await clock.advance(0);
    expect(probes.liveness('app-0')).toBeUndefined();
    expect(events).toEqual([
      'Warning Unhealthy: Liveness probe errored and resulted in unknown state: rpc error: code = Unknown desc = no such file',
    ]);
  });
});

describe('probing ends', () => {
  const pod = podWith({ readinessProbe: probe('ready'), livenessProbe: probe('live') });

  it.each(['its container exits', 'its pod is removed'])('when %s, and other pods keep theirs', async (when) => {
    const { start, clock, probes, runs } = setUp(pod);
    const other = podOf({ containers: [containerOf('db', { livenessProbe: probe('other') })] }, { uid: 'u2' });
    start();
    probes.update(other, runtimeOf([running('db')]), '');
    await clock.advance(0);
    if (when === 'its container exits') start(runtimeOf([exited('app', 0)]));
    else probes.remove('u1');
    await clock.advance(10_000);
    expect(runs).toEqual(['ready 0', 'live 0', 'other 0', 'other 10']);
    expect([probes.readiness('app-0'), probes.list().length]).toEqual([undefined, 1]);
  });

  it('without a result from a probe that is still running', async () => {
    const { context, clock } = createPodBench();
    const probes = createProbes(context, context.recorder, () => undefined);
    probes.update(podWith({ livenessProbe: { exec: { command: ['sleep', '5'] } } }), RUNTIME, '');
    await clock.advance(1_000);
    probes.remove('u1');
    await clock.advance(5_000);
    expect(probes.liveness('app-0')).toBeUndefined();
  });

  it('for liveness, but not for readiness, when the pod terminates', async () => {
    const { start, clock, probes, runs } = setUp(pod);
    start();
    probes.hold('another');
    await clock.advance(0);
    probes.hold('u1');
    await clock.advance(10_000);
    expect([runs, probes.liveness('app-0')]).toEqual([['ready 0', 'live 0', 'ready 10'], true]);
  });
});

describe('after a kubelet restart', () => {
  const both = { startupProbe: probe('start'), readinessProbe: probe('ready') };
  const reported = { containerID: 'containerd://app-0', started: true, ready: true };

  it.each([
    ['a ready container stays ready', both, reported, 'True', running('app'), [true, true]],
    ["readiness is lost if the pod wasn't ready", both, reported, 'False', running('app'), [true, undefined]],
    [
      'an unready container stays unready',
      both,
      { ...reported, started: false, ready: false },
      'True',
      running('app'),
      [undefined, undefined],
    ],
    [
      'a newer instance inherits nothing',
      both,
      { ...reported, containerID: 'containerd://old' },
      'True',
      running('app'),
      [undefined, undefined],
    ],
    ['an exited container inherits nothing', both, reported, 'True', exited('app', 0), [undefined, undefined]],
    ['a container without probes gets no results', {}, reported, 'True', running('app'), [undefined, undefined]],
  ])('%s', (_what, container, status, isPodReady, latest, expected) => {
    const conditions = [
      { type: 'Initialized', status: 'True' },
      { type: 'Ready', status: isPodReady },
    ];
    const pod = podOf(
      { containers: [], initContainers: [sidecarOf('app', container)] },
      {},
      { conditions, initContainerStatuses: [status] },
    );
    const { probes, start } = setUp(pod);
    probes.inherit(pod, runtimeOf([latest]));
    expect([probes.startup('app-0'), probes.readiness('app-0')]).toEqual(expected);
    start();
    expect(probes.readiness('app-0') === true).toBe(expected[1] === true);
  });
});

describe('after a resume from a snapshot', () => {
  /** Probes a container that is 5 seconds old for 25 seconds, with the given outcomes, and resumes with a failing command. */
  async function resumed(kind: string, outcomes: string, isFormat7 = false) {
    const pod = podWith({ [`${kind}Probe`]: probe('it', { failureThreshold: 99 }) });
    const before = setUp(pod);
    await before.clock.advance(5_000);
    before.start();
    for (const [at, outcome] of [...outcomes].entries()) {
      before.broken[outcome === '+' ? 'delete' : 'add']('it');
      await before.clock.advance(at === 0 ? 5_000 : 10_000);
    }
    const saved = before.snapshot();
    if (isFormat7) for (const progress of saved.get('probes')!.values()) Object.assign(progress as object, { commandContinues: undefined });
    const bench = setUp(pod, await resumeBench(setUp(pod, await resumeBench({ ...before, snapshot: () => saved }))));
    bench.broken.add('it');
    bench.start();
    return bench;
  }

  it.each([
    ['a passing probe gets as long as the first start took', 'liveness', '--+', 3],
    ["a liveness probe that hasn't passed yet gets no time, because the command continues", 'liveness', '---', 0],
    ["in format 7, that probe gets the container's age", 'liveness', '---', 3],
    ["a readiness probe that hasn't passed yet gets no time", 'readiness', '---', 0],
    ['a probe that had begun to fail gets no time', 'liveness', '-+-', 0],
  ])('%s', async (what, kind, outcomes, ignored) => {
    const { clock, runs, events } = await resumed(kind, outcomes, what.includes('format 7'));
    await clock.advance(50_000);
    expect(runs).toEqual(['it 35', 'it 45', 'it 55', 'it 65', 'it 75']);
    expect(events).toHaveLength(5 - ignored);
  });

  it('failures count again after the first success', async () => {
    const { clock, broken, events, probes } = await resumed('readiness', '--+');
    expect(probes.readiness('app-0')).toBe(true);
    broken.clear();
    await clock.advance(5_000);
    broken.add('it');
    await clock.advance(10_000);
    expect(events).toHaveLength(1);
  });
});

it("records an HTTP probe's warning, and closes its connection at the end", async () => {
  const { context, process, simulation, settle, events, machine } = await createNetworkBench();
  const redirect = async () => ({ status: 302, headers: [['location', 'http://elsewhere.test/'] as const] });
  await settle(listenHttp(process.network, 80, {}, redirect, (error) => events.push(String(error))));
  const probes = createProbes(context, context.recorder, () => undefined);
  const runtime = runtimeOf([running('app', { startedAt: process.clock.wallMs() })]);
  probes.update(podWith({ readinessProbe: { httpGet: { port: 80 } } }), runtime, '127.0.0.1');
  await simulation.run(1_000);
  expect(probes.readiness('app-0')).toBe(true);
  expect(events).toEqual([expect.stringMatching(/^Warning ProbeWarning: Readiness probe warning: Probe terminated redirects/)]);
  expect(machine.connections()).not.toEqual([]);
  probes.remove('u1');
  await simulation.run(1_000);
  expect(machine.connections()).toEqual([]);
});

it("probes each of a pod's running containers, and keeps their results apart", async () => {
  const containers = ['waiting', 'app', 'db'].map((name) => containerOf(name, { readinessProbe: probe(name) }));
  const { start, clock, broken, probes, runs } = setUp(podOf({ containers }));
  broken.add('app');
  start(runtimeOf([running('app'), running('db')]));
  await clock.advance(0);
  expect([runs, probes.readiness('app-0'), probes.readiness('db-0')]).toEqual([['app 0', 'db 0'], false, true]);
});

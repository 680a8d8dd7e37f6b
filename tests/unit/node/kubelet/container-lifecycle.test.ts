/** How the runtime's reports and the kubelet's requests move a container's state machine. */
import { describe, expect, it } from 'vitest';
import type { cri } from '#contracts';
import type { SavedLifecycle } from '#lifecycle';
import { ContainerLifecycle } from '../../../../src/node/kubelet/container-lifecycle.ts';
import { createPodBench, failing } from './pod-bench.ts';
import { exited, running, START_MS } from './pod-fixtures.ts';

type Latest = cri.ContainerStatus | undefined;

function setUp(latest?: Latest, saved?: SavedLifecycle) {
  const { process, clock, reports, listed } = createPodBench();
  const options = { name: 'app', image: 'app:1', clock, telemetry: process.telemetry, requestSync: () => undefined, saved };
  return { lifecycle: new ContainerLifecycle(options, latest), clock, reports, listed };
}

/** A container that has been restarted once and has exited again, so that its next restart is due after 10 seconds. */
function crashedTwice(more: Partial<cri.ContainerStatus> = {}) {
  const bench = setUp(exited('app', 1));
  const latest = exited('app', 1, { attempt: 1, ...more });
  bench.lifecycle.requestRestart(exited('app', 1), START_MS);
  bench.lifecycle.observe(latest);
  return { ...bench, latest };
}

const created = running('app', { state: 'CONTAINER_CREATED', startedAt: 0 });
const lastDetail = (lifecycle: ContainerLifecycle) => lifecycle.save().transitions.at(-1)?.detail;

it.each<[string, Latest[], string[]]>([
  ['nothing', [undefined, undefined], []],
  [
    'a whole life',
    [created, created, running('app'), running('app'), exited('app', 0), exited('app', 0)],
    ['created', 'running', 'exited'],
  ],
  ['a start that failed', [created, exited('app', 128)], ['created', 'exited']],
  ['a running container that vanishes', [running('app'), undefined], ['running', 'exited', 'waiting']],
  ['an exited container that is removed', [exited('app', 0), undefined], ['exited', 'waiting']],
  ['a newer attempt', [running('app'), running('app', { attempt: 1 })], ['running', 'exited', 'waiting', 'running']],
])('observes %s', (_what, [first, ...later], states) => {
  const { lifecycle } = setUp(first);
  for (const latest of later) lifecycle.observe(latest);
  expect(lifecycle.save().transitions.map(({ to }) => to)).toEqual(states);
});

it.each([created, running('app'), exited('app', 1)])("doesn't undo a restart when it sees the old $state attempt again", (latest) => {
  const { lifecycle } = setUp(latest);
  if (latest !== created) lifecycle.observe(exited('app', 1));
  lifecycle.requestRestart(latest, START_MS);
  lifecycle.observe(latest);
  expect(lifecycle.state).toBe('waiting');
});

it('publishes the state in which it finds a container, each change, and the end', () => {
  const { lifecycle, reports, listed } = setUp(running('app'));
  lifecycle.observe(exited('app', 1));
  lifecycle.stop();
  const report = { type: 'container', name: 'app' };
  expect(reports).toEqual([
    { ...report, state: 'running', containerId: 'app-0' },
    { ...report, state: 'exited', containerId: 'app-0' },
    report,
  ]);
  expect(listed()).toEqual([]);
});

describe('the crash back-off', () => {
  it('counts from the exit', async () => {
    const { lifecycle, latest, clock, reports } = crashedTwice();
    await clock.advance(4_000);
    lifecycle.requestRestart(latest, START_MS);
    expect([lifecycle.isBackingOff, lastDetail(lifecycle)]).toEqual([true, { delayMs: 10_000 }]);
    expect(reports.at(-1)).toMatchObject({ state: 'back-off', delayMs: 10_000 });
    await clock.advance(5_999);
    expect(lifecycle.state).toBe('back-off');
    await clock.advance(1);
    expect([lifecycle.state, lifecycle.isBackingOff]).toEqual(['waiting', false]);
  });

  it('is skipped if it has already passed', async () => {
    const { lifecycle, latest, clock } = crashedTwice();
    await clock.advance(10_000);
    lifecycle.requestRestart(latest, START_MS);
    expect([lifecycle.state, lastDetail(lifecycle)]).toEqual(['waiting', undefined]);
  });

  it.each([
    ['starts over after a run of more than 10 minutes', START_MS - 600_001, 0],
    ['continues after a shorter run', START_MS - 600_000, 10_000],
    ['continues if the container never started', 0, 10_000],
  ])('%s', (_what, startedAt, delayMs) => {
    expect(crashedTwice({ startedAt }).lifecycle.context.restartDelayMs).toBe(delayMs);
  });

  it.each([
    ['app:1', 'back-off'],
    ['app:2', 'waiting'],
  ])('with the image %s in the spec, leads to %s', (image, state) => {
    const { lifecycle, latest } = crashedTwice();
    lifecycle.requestRestart(latest, START_MS);
    lifecycle.useImage(image);
    expect(lifecycle.state).toBe(state);
  });
});

it.each<[string, Latest, string]>([
  ['has never run', undefined, 'waiting'],
  ['has run before', exited('app', 1), 'exited'],
])('backs off after a failed pull, and gives up when the pod of a container that %s ends', (_what, latest, state) => {
  const { lifecycle, reports } = setUp(latest);
  if (latest) lifecycle.requestRestart(latest, START_MS);
  expect(lifecycle.mayCreate).toBe(false);
  lifecycle.send({ type: 'PULL' });
  expect(lifecycle.mayCreate).toBe(true);
  lifecycle.failPull('not found');
  expect([lifecycle.isBackingOff, reports.at(-1)]).toMatchObject([true, { state: 'pull-back-off', delayMs: 10_000 }]);
  lifecycle.cancelRestart(latest);
  expect(lifecycle.state).toBe(state);
});

it('stays in stopping until the exit is observed, but returns to running if the stop fails', async () => {
  const { lifecycle } = setUp(running('app'));
  await expect(lifecycle.whileStopping('Killing', failing('Unavailable', 'refused'))).rejects.toThrow('refused');
  expect(lifecycle.state).toBe('running');
  await lifecycle.whileStopping('Killing', async () => undefined);
  expect(lifecycle.state).toBe('stopping');
  lifecycle.observe(exited('app', 143, { reason: 'Error' }));
  expect(lastDetail(lifecycle)).toEqual({ exitCode: 143, reason: 'Error' });
});

it.each([
  ['PULL', undefined, 'waiting'],
  ['STOP', running('app'), 'running'],
] as const)('resumes before the %s call that a snapshot has interrupted', (type, latest, state) => {
  const { lifecycle } = setUp(latest);
  lifecycle.send({ type });
  expect(setUp(latest, lifecycle.save()).lifecycle.state).toBe(state);
});

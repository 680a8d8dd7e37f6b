/** A pod's container statuses, phase and conditions, from its spec and its runtime state. */
import { releaseNamed } from '#releases';
import { describe, expect, it } from 'vitest';
import type { Pod, PodStatus } from '#api';
import type { cri } from '#contracts';
import {
  containerStatusesOf,
  finalPhase,
  finalStatusesOf,
  mergedConditions,
  podStatusOf,
  suggestedPhase,
  type StatusInput,
} from '../../../../src/node/kubelet/pod-status.ts';
import { containerOf, exited, podOf, podWith, running, runtimeOf, sandboxOf, sidecarOf, START_MS } from './pod-fixtures.ts';

type Instances = cri.ContainerStatus[];

const THEN = '2026-01-01T00:00:00Z';
const NOW = '2026-01-01T00:01:00Z';
const BACK_OFF = { reason: 'CrashLoopBackOff', message: 'back-off 10s' };
const backingOff = { waiting: new Map([['app', BACK_OFF]]) };
const NEVER = { restartPolicy: 'Never' };
const INIT = { initContainers: [containerOf('init')] };
const SIDECAR = { initContainers: [sidecarOf('init')] };
const TWO = { containers: [containerOf('app'), containerOf('db')] };

const inputOf = (pod: Pod, instances: Instances, more: Partial<StatusInput> = {}): StatusInput => ({
  release: releaseNamed('1.35'),
  pod,
  runtime: runtimeOf(instances),
  waiting: new Map(),
  isReady: () => true,
  isStarted: () => true,
  terminationMessage: () => '',
  observed: {},
  hostIp: '10.0.0.20',
  nowMs: START_MS + 60_000,
  previous: undefined,
  ...more,
});

function statusOf(...args: Parameters<typeof inputOf>): PodStatus {
  const input = inputOf(...args);
  const containers = containerStatusesOf(input);
  return podStatusOf(input, containers, input.rejected ? 'Failed' : suggestedPhase(input.pod, containers));
}
const appOf = (...args: Parameters<typeof inputOf>) => containerStatusesOf(inputOf(...args)).statuses[0]!;
const conditionOf = (status: PodStatus, wanted: string) => status.conditions?.find(({ type }) => type === wanted);

describe("a container's status", () => {
  const ended = (exitCode: number, reason: string, more: object = {}) => ({
    terminated: { containerID: 'containerd://app-0', exitCode, reason, startedAt: THEN, finishedAt: THEN, ...more },
  });
  const RUNNING = { running: { startedAt: THEN } };
  const CREATING = { waiting: { reason: 'ContainerCreating' } };

  it('has only the name and the image before the container exists', () => {
    const status = appOf(podWith({ resources: { requests: { cpu: '1' } } }), []);
    expect(status).toEqual({
      name: 'app',
      image: 'app:1',
      imageID: '',
      state: CREATING,
      lastState: {},
      ready: false,
      started: false,
      restartCount: 0,
    });
  });

  it('describes the newest instance', () => {
    const user = { uid: 1, gid: 2, supplementalGroups: [3] };
    expect(appOf(podWith({ image: 'app:2' }), [running('app', { attempt: 1, user }), exited('app', 1)])).toEqual({
      name: 'app',
      containerID: 'containerd://app-1',
      image: 'app:1',
      imageID: 'app@sha256:1',
      state: RUNNING,
      lastState: ended(1, 'Error'),
      ready: true,
      started: true,
      restartCount: 1,
      resources: {},
      user: { linux: user },
    });
  });

  it.each<[string, Pod, Instances, Partial<StatusInput>, object, object]>([
    ['waits for the init containers', podOf(INIT), [], {}, { waiting: { reason: 'PodInitializing' } }, {}],
    ['is created', podOf(), [running('app', { state: 'CONTAINER_CREATED' })], {}, CREATING, {}],
    ['has completed', podOf(), [exited('app', 0)], { terminationMessage: () => 'bye' }, ended(0, 'Completed', { message: 'bye' }), {}],
    [
      'never started',
      podOf(),
      [exited('app', 128, { reason: 'StartError', message: 'no' })],
      {},
      ended(128, 'StartError', { message: 'no' }),
      {},
    ],
    ["can't be created", podOf(), [], backingOff, { waiting: BACK_OFF }, {}],
    ['is backing off', podOf(), [exited('app', 1)], backingOff, { waiting: BACK_OFF }, ended(1, 'Error')],
    ['runs again', podOf(), [running('app')], backingOff, RUNNING, {}],
    ["won't restart", podOf(NEVER), [exited('app', 1)], backingOff, ended(1, 'Error'), {}],
    ['is in a terminating pod', podOf({}, { deletionTimestamp: NOW }), [exited('app', 1)], backingOff, ended(1, 'Error'), {}],
  ])('has the states of one that %s', (_what, pod, instances, more, state, lastState) => {
    const status = appOf(pod, instances, more);
    expect([status.state, status.lastState, status.ready, status.started]).toEqual([
      state,
      lastState,
      state === RUNNING,
      state === RUNNING,
    ]);
  });

  it.each<[string, object, cri.ContainerStatus, boolean]>([
    ['a running init container', INIT, running('init'), false],
    ['a failed init container', INIT, exited('init', 1), false],
    ['a completed init container', INIT, exited('init', 0), true],
    ['a running sidecar', SIDECAR, running('init'), true],
    ['a completed sidecar', SIDECAR, exited('init', 0), false],
  ])('counts %s as ready or not', (_what, spec, instance, isReady) => {
    expect(statusOf(podOf(spec), [instance]).initContainerStatuses![0]!.ready).toBe(isReady);
  });

  it('has the latest of several earlier instances as its last state', () => {
    const status = appOf(podOf(), [running('app', { attempt: 2 }), exited('app', 137, { attempt: 1 }), exited('app', 1)]);
    expect([status.restartCount, status.lastState?.terminated?.exitCode]).toEqual([2, 137]);
  });

  it('is neither ready nor started for an ephemeral container', () => {
    const [status] = statusOf(podOf({ ephemeralContainers: [containerOf('debug')] }), [running('debug')]).ephemeralContainerStatuses!;
    expect([status!.state, status!.ready, status!.started]).toEqual([RUNNING, false, undefined]);
  });

  it.each([
    [{ limits: { cpu: '2' }, requests: { cpu: '1' } }, { limits: { cpu: '2' }, requests: { cpu: '1' } }, { cpu: '1' }],
    [{ limits: { cpu: '2' }, requests: {} }, { limits: { cpu: '2' } }, { cpu: '2' }],
    [{ limits: {}, requests: {} }, {}, undefined],
  ])("shows the applied resources %j instead of the spec's", (applied, resources, allocated) => {
    const annotations = { 'io.kubernetes.container.resources': JSON.stringify(applied) };
    const status = appOf(podWith({ resources: { requests: { cpu: '3' } } }), [running('app', { annotations })]);
    expect([status.resources, status.allocatedResources]).toEqual([resources, allocated]);
  });

  it.each([
    [{}, {}],
    [{ readOnly: true }, { readOnly: true, recursiveReadOnly: 'Disabled' }],
    [
      { readOnly: true, recursiveReadOnly: 'IfPossible' },
      { readOnly: true, recursiveReadOnly: 'Enabled' },
    ],
  ])('lists a mount with %j', (more, expected) => {
    const mount = { name: 'data', mountPath: '/data' };
    expect(appOf(podWith({ volumeMounts: [{ ...mount, ...more }] }), []).volumeMounts).toEqual([{ ...mount, ...expected }]);
  });
});

describe('the phase', () => {
  const ON_FAILURE = { restartPolicy: 'OnFailure' };
  const retriedOn42 = { ...NEVER, restartPolicyRules: [{ action: 'Restart', exitCodes: { operator: 'In', values: [42] } }] };

  it.each<[string, string, object, Instances, Partial<StatusInput>?]>([
    ['Pending', "one container doesn't exist yet", TWO, [running('app')]],
    ['Running', 'a container runs', NEVER, [running('app')]],
    ['Running', 'a container will restart', {}, [exited('app', 0)]],
    ['Running', 'a container is backing off', ON_FAILURE, [exited('app', 1)], backingOff],
    [
      'Running',
      'a replacement has been created',
      ON_FAILURE,
      [running('app', { attempt: 1, state: 'CONTAINER_CREATED' }), exited('app', 0)],
    ],
    ['Running', 'a rule restarts the container', { containers: [containerOf('app', retriedOn42)] }, [exited('app', 42)]],
    ['Running', 'a sidecar outlives the app', { ...NEVER, ...SIDECAR }, [exited('app', 0), running('init')]],
    ['Running', 'one container has failed and another runs', { ...NEVER, ...TWO }, [exited('app', 1), running('db')]],
    ['Succeeded', 'the container has completed', ON_FAILURE, [exited('app', 0)]],
    ['Succeeded', 'only a sidecar has failed', { ...NEVER, ...SIDECAR }, [exited('app', 0), exited('init', 137)]],
    ['Failed', 'one container has failed', { ...NEVER, ...TWO }, [exited('app', 0), exited('db', 1)]],
    ['Failed', 'an init container has failed for the last time', { ...NEVER, ...INIT }, [exited('init', 1)]],
    ['Pending', 'a failed init container will restart', INIT, [exited('init', 1)]],
    ['Pending', 'an init container has completed', { ...NEVER, ...INIT }, [exited('init', 0)]],
    [
      'Pending',
      'a sidecar outlives a failed init container',
      { ...NEVER, initContainers: [sidecarOf('s'), containerOf('init')] },
      [running('s'), exited('init', 1)],
    ],
  ])('is %s if %s', (phase, _why, spec, instances, more = {}) => {
    expect(statusOf(podOf(spec), instances, more).phase).toBe(phase);
  });

  it.each<[string, object, Instances, string, string]>([
    ['has completed', {}, [exited('app', 0)], 'Completed', 'Succeeded'],
    ['has completed, while another was killed,', TWO, [exited('app', 0), exited('db', 137)], 'Completed', 'Failed'],
    ['was killed', {}, [exited('app', 137)], 'Error', 'Failed'],
    ['never ran', INIT, [exited('init', 0)], 'ContainerStatusUnknown', 'Failed'],
    ['never ran beside its sidecar', SIDECAR, [exited('init', 137)], 'ContainerStatusUnknown', 'Failed'],
    ['was waiting for an init container', INIT, [exited('init', 137)], 'PodInitializing', 'Failed'],
  ])('of a deleted pod whose container %s is final', (_what, spec, instances, reason, phase) => {
    const containers = finalStatusesOf(inputOf(podOf(spec), instances));
    const { terminated, waiting } = containers.statuses[0]!.state!;
    expect([(terminated ?? waiting)!.reason, finalPhase(containers)]).toEqual([reason, phase]);
  });
});

describe('the conditions', () => {
  const unready = (names: string): string => `False ContainersNotReady containers with unready status: [${names}]`;
  const INCOMPLETE = 'False ContainersNotInitialized containers with incomplete status: [init]';
  const textOf = (status: PodStatus, type: string): string => {
    const { status: value, reason, message } = conditionOf(status, type)!;
    return [value, reason, message].filter(Boolean).join(' ');
  };

  it.each<[string, object, Instances, Partial<StatusInput>, string, string]>([
    ['is ready', INIT, [running('app'), exited('init', 0)], {}, 'True', 'True'],
    ['fails its readiness probes', TWO, [running('app'), running('db')], { isReady: () => false }, 'True', unready('app db')],
    [
      'has one unready container of two',
      TWO,
      [running('app'), running('db')],
      { isReady: ({ name }) => name === 'app' },
      'True',
      unready('db'),
    ],
    [
      'runs the second of two init containers',
      { initContainers: [containerOf('first'), containerOf('init')] },
      [running('init'), exited('first', 0)],
      {},
      INCOMPLETE,
      unready('app'),
    ],
    ['is initializing', INIT, [running('init')], {}, INCOMPLETE, unready('app')],
    ['has been initialized', INIT, [exited('init', 0)], {}, 'True', unready('app')],
    ["has a sidecar that hasn't started", SIDECAR, [running('init')], { isStarted: () => false }, INCOMPLETE, unready('app')],
    ['has an unready sidecar', SIDECAR, [running('init')], { isReady: () => false }, 'True', unready('init app')],
    ['has a crashed sidecar', SIDECAR, [running('app'), exited('init', 1)], {}, 'True', unready('init')],
    ['has succeeded', NEVER, [exited('app', 0)], {}, 'True PodCompleted', 'False PodCompleted'],
    ['has failed', NEVER, [exited('app', 1)], {}, 'True', 'False PodFailed'],
  ])('of a pod that %s', (_what, spec, instances, more, initialized, ready) => {
    const status = statusOf(podOf(spec), instances, more);
    expect(['Initialized', 'ContainersReady', 'Ready'].map((type) => textOf(status, type))).toEqual([initialized, ready, ready]);
  });

  it.each<[object[], Instances, string]>([
    [[{ type: 'Gate', status: 'True' }], [running('app')], 'True'],
    [
      [{ type: 'Gate', status: 'False' }],
      [running('app')],
      'False ReadinessGatesNotReady the status of pod readiness gate "Gate" is not "True", but False',
    ],
    [[], [running('app')], 'False ReadinessGatesNotReady corresponding condition of pod readiness gate "Gate" does not exist.'],
    [[], [], unready('app')],
  ])('include a readiness gate with %j in Ready', (conditions, instances, expected) => {
    const pod = podOf({ readinessGates: [{ conditionType: 'Gate' }] }, {}, { conditions });
    expect(textOf(statusOf(pod, instances), 'Ready')).toBe(expected);
  });

  it('keep their transition time until their status changes', () => {
    const previous = statusOf(podOf(), [], { nowMs: START_MS, runtime: undefined });
    const { conditions } = statusOf(podOf(), [running('app')], { previous });
    expect(conditions!.map(({ type, status, lastTransitionTime }) => `${type} ${status} ${lastTransitionTime}`)).toEqual([
      `PodReadyToStartContainers True ${NOW}`,
      `Initialized True ${THEN}`,
      `Ready True ${NOW}`,
      `ContainersReady True ${NOW}`,
      `PodScheduled True ${THEN}`,
    ]);
  });

  it.each<[string, Partial<StatusInput>, string]>([
    ['DisruptionTarget', { rejected: { reason: 'Evicted', message: 'why', isDisruption: true } }, 'TerminationByKubelet'],
    ['PodResizePending', { resize: { reason: 'Deferred', message: 'why' } }, 'Deferred'],
  ])('include %s from when it first applied', (type, more, reason) => {
    const previous = statusOf(podOf(), [], { ...more, nowMs: START_MS + 1_000 });
    const expected = { type, status: 'True', reason, message: 'why', lastProbeTime: null, lastTransitionTime: '2026-01-01T00:00:01Z' };
    expect(conditionOf(statusOf(podOf(), [], { ...more, previous }), type)).toEqual(expected);
    const other = { conditions: [{ type: 'DisruptionTarget', status: 'True', reason: 'Other', lastTransitionTime: THEN }] };
    expect(conditionOf(statusOf(podOf(), [], { ...more, previous: other }), type)).toEqual({ ...expected, lastTransitionTime: NOW });
  });

  it("replace the kubelet's types in the API, and keep the others", () => {
    const conditions = (status: string, ...types: string[]) => types.map((type) => ({ type, status }));
    const known = conditions('False', 'Gate', 'Ready', 'PodResizePending', 'DisruptionTarget');
    const own = conditions('True', 'Ready', 'DisruptionTarget');
    expect(mergedConditions(known, own)).toEqual([...own, ...conditions('False', 'Gate')]);
  });
});

describe("the pod's fields", () => {
  it('have its addresses, its start time and the observed generation', () => {
    const { conditions, containerStatuses, ...rest } = statusOf(podOf(), [running('app')], { observed: { observedGeneration: 2 } });
    expect(rest).toEqual({
      phase: 'Running',
      observedGeneration: 2,
      hostIP: '10.0.0.20',
      hostIPs: [{ ip: '10.0.0.20' }],
      podIP: '10.244.1.2',
      podIPs: [{ ip: '10.244.1.2' }],
      startTime: NOW,
    });
    expect([conditions!.map(({ observedGeneration }) => observedGeneration), containerStatuses!.length]).toEqual([[2, 2, 2, 2, 2], 1]);
  });

  it('carry over from the previous status', () => {
    const previous: PodStatus = { podIP: '10.244.1.9', qosClass: 'Burstable', reason: 'Evicted', message: 'why', startTime: THEN };
    const status = statusOf(podOf(), [], { previous, runtime: runtimeOf([], [sandboxOf({ state: 'SANDBOX_NOTREADY' })]) });
    expect(status).toMatchObject({ ...previous, containerStatuses: [{ name: 'app' }] });
    expect(conditionOf(status, 'PodReadyToStartContainers')!.status).toBe('False');
  });

  it.each([
    [runtimeOf([]), '10.0.0.20'],
    [undefined, undefined],
  ])("have the node's address for a hostNetwork pod once it has a sandbox (%#)", (runtime, podIp) => {
    expect(statusOf(podOf({ hostNetwork: true }), [], { runtime }).podIP).toBe(podIp);
  });

  it('have no container statuses if the pod was rejected before any ran, also after a kubelet restart', () => {
    const rejected = { reason: 'OutOfcpu', message: 'no room' };
    const status = statusOf(podOf(INIT), [], { rejected });
    const restarted = inputOf(podOf(INIT), [], { previous: status });
    expect(status).toMatchObject(rejected);
    expect([status.containerStatuses, status.initContainerStatuses, conditionOf(status, 'DisruptionTarget')]).toEqual([
      undefined,
      undefined,
      undefined,
    ]);
    expect(podStatusOf(restarted, containerStatusesOf(restarted), 'Failed')).toEqual(status);
    expect(statusOf(podOf(), [exited('app', 137)], { rejected }).containerStatuses).toHaveLength(1);
  });
});

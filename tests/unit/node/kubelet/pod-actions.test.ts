import { describe, expect, it } from 'vitest';
import type { Pod } from '../../../../src/kubernetes/api/index.ts';
import { containerHash, nextSandboxAttempt, planPod, type ProbeResults } from '../../../../src/node/kubelet/pod-actions.ts';
import type { RuntimePod } from '../../../../src/node/kubelet/cri-client.ts';
import { containerOf, exited, podOf, running, runtimeOf, sandboxOf, sidecarOf } from './pod-fixtures.ts';

const noProbes: ProbeResults = { liveness: () => undefined, startup: () => undefined };
const pod = (spec: object): Pod =>
  ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'p', namespace: 'default', uid: 'u' },
    spec: { containers: [{ name: 'a', image: 'x' }], ...spec },
    status: {},
  }) as Pod;
type Instance = { name: string; state: 'RUNNING' | 'EXITED' | 'CREATED'; exitCode?: number; sandbox?: string; image?: string; id?: string };
const runtime = (sandboxes: readonly (readonly [string, boolean])[], instances: readonly Instance[]): RuntimePod => ({
  uid: 'u',
  name: 'p',
  namespace: 'default',
  sandboxes: sandboxes.map(([id, ready], at) => ({
    id,
    metadata: { name: 'p', uid: 'u', namespace: 'default', attempt: sandboxes.length - 1 - at },
    state: ready ? 'SANDBOX_READY' : 'SANDBOX_NOTREADY',
    createdAt: 0,
    labels: {},
    annotations: {},
    ip: '10.244.1.2',
    hostNetwork: false,
  })),
  containers: instances.map(({ name, state, exitCode = 0, sandbox = 's', image = 'x', id = name }) => ({
    id,
    podSandboxId: sandbox,
    metadata: { name, attempt: 0 },
    image,
    imageRef: '',
    state: `CONTAINER_${state}` as const,
    createdAt: 0,
    startedAt: 0,
    finishedAt: 0,
    exitCode,
    reason: '',
    message: '',
    mounts: [],
    logPath: '',
    labels: { 'io.kubernetes.container.name': name },
    annotations: { 'io.kubernetes.container.hash': containerHash({ name, image }) },
  })),
});
const summary = (given: Pod, known: RuntimePod | undefined, probes = noProbes): string => {
  const { sandbox, steps } = planPod(given, known, { probes, resized: [] });
  const parts = [
    { keep: '', replace: `sandbox ${nextSandboxAttempt(known)}`, stop: 'kill pod' }[sandbox],
    ...steps.map(({ kill }) => kill && `kill ${kill.status.metadata.name}`),
    ...steps.map(({ container, role, starts }) => starts && `${role === 'app' ? 'start' : 'init'} ${container.name}`),
  ];
  return parts.filter(Boolean).join(', ');
};

describe('what is to be done for a pod', () => {
  const inits = {
    initContainers: [
      { name: 'i', image: 'x' },
      { name: 'j', image: 'x' },
    ],
  };
  const sidecar = { initContainers: [{ name: 'i', image: 'x', restartPolicy: 'Always' }] };
  const ready = [['s', true]] as const;
  it.each<[string, Pod, RuntimePod | undefined, string]>([
    ['a new pod gets its sandbox and its containers', pod({}), undefined, 'sandbox 0, start a'],
    ['what runs is left alone', pod({}), runtime(ready, [{ name: 'a', state: 'RUNNING' }]), ''],
    ['what was created and never started is started', pod({}), runtime(ready, [{ name: 'a', state: 'CREATED' }]), 'start a'],
    ['a container that ended is started again', pod({}), runtime(ready, [{ name: 'a', state: 'EXITED' }]), 'start a'],
    [
      'OnFailure starts only what failed',
      pod({
        restartPolicy: 'OnFailure',
        containers: [
          { name: 'a', image: 'x' },
          { name: 'b', image: 'x' },
        ],
      }),
      runtime(ready, [
        { name: 'a', state: 'EXITED', exitCode: 1 },
        { name: 'b', state: 'EXITED' },
      ]),
      'start a',
    ],
    [
      'a pod that is done gives its sandbox up',
      pod({ restartPolicy: 'Never' }),
      runtime(ready, [{ name: 'a', state: 'EXITED', exitCode: 1 }]),
      'kill pod',
    ],
    [
      'a sandbox that is gone is replaced',
      pod({}),
      runtime([['s', false]], [{ name: 'a', state: 'EXITED', exitCode: 255 }]),
      'sandbox 1, start a',
    ],
    [
      'a pod that is never restarted gets no new sandbox',
      pod({ restartPolicy: 'Never' }),
      runtime([['s', false]], [{ name: 'a', state: 'EXITED', exitCode: 255 }]),
      'kill pod',
    ],
    ['init containers come first', pod(inits), undefined, 'sandbox 0, init i'],
    ['the second init container waits for the first', pod(inits), runtime(ready, [{ name: 'i', state: 'RUNNING' }]), ''],
    ['the second follows the first', pod(inits), runtime(ready, [{ name: 'i', state: 'EXITED' }]), 'init j'],
    [
      'the containers follow the last',
      pod(inits),
      runtime(ready, [
        { name: 'j', state: 'EXITED' },
        { name: 'i', state: 'EXITED' },
      ]),
      'start a',
    ],
    ['an init container that failed is tried again', pod(inits), runtime(ready, [{ name: 'i', state: 'EXITED', exitCode: 1 }]), 'init i'],
    [
      'an init container that failed ends a pod that is never restarted',
      pod({ ...inits, restartPolicy: 'Never' }),
      runtime(ready, [{ name: 'i', state: 'EXITED', exitCode: 1 }]),
      'kill pod',
    ],
    ['a sidecar that runs lets the containers start', pod(sidecar), runtime(ready, [{ name: 'i', state: 'RUNNING' }]), 'start a'],
    [
      'a sidecar that ended is started again beside the containers',
      pod(sidecar),
      runtime(ready, [
        { name: 'a', state: 'RUNNING' },
        { name: 'i', state: 'EXITED' },
      ]),
      'init i',
    ],
    [
      'another image is another container',
      pod({ containers: [{ name: 'a', image: 'y' }] }),
      runtime(ready, [{ name: 'a', state: 'RUNNING' }]),
      'kill a, start a',
    ],
    [
      'a sidecar restarts with its new image, even in a pod that never restarts',
      pod({ ...sidecar, restartPolicy: 'Never' }),
      runtime(ready, [
        { name: 'a', state: 'RUNNING' },
        { name: 'i', state: 'RUNNING', image: 'old' },
      ]),
      'kill i, init i',
    ],
    [
      "a crashed sidecar doesn't delay the next one's new image",
      pod({ initContainers: inits.initContainers.map((container) => ({ ...container, restartPolicy: 'Always' })) }),
      runtime(ready, [
        { name: 'a', state: 'RUNNING' },
        { name: 'i', state: 'EXITED' },
        { name: 'j', state: 'RUNNING', image: 'old' },
      ]),
      'kill j, init i, init j',
    ],
    [
      "a sidecar that crashes after its turn doesn't hold up the app",
      pod({ initContainers: [...sidecar.initContainers, inits.initContainers[1]] }),
      runtime(ready, [
        { name: 'j', state: 'EXITED', exitCode: 0 },
        { name: 'i', state: 'EXITED', exitCode: 1 },
      ]),
      'init i, start a',
    ],
    ["a removed init container doesn't run again beside the next one", pod(inits), runtime(ready, [{ name: 'j', state: 'RUNNING' }]), ''],
    ['a running init container keeps its old image', pod(inits), runtime(ready, [{ name: 'i', state: 'RUNNING', image: 'old' }]), ''],
  ])('%s', (_name, given, known, expected) => {
    expect(summary(given, known)).toBe(expected);
  });

  it.each([
    ['Always', 'Container a failed liveness probe, will be restarted'],
    ['Never', 'Container a failed liveness probe'],
  ])('with the restart policy %s, reports "%s"', (restartPolicy, message) => {
    const signals = { probes: { ...noProbes, liveness: () => false }, resized: [] };
    const { steps } = planPod(pod({ restartPolicy }), runtime(ready, [{ name: 'a', state: 'RUNNING' }]), signals);
    expect(steps).toMatchObject([{ kill: { message } }]);
  });

  it('ends what fails its liveness or startup probe', () => {
    const known = runtime(ready, [{ name: 'a', state: 'RUNNING' }]);
    expect(summary(pod({}), known, { liveness: () => false, startup: () => undefined })).toBe('kill a, start a');
    expect(summary(pod({}), known, { liveness: () => undefined, startup: () => false })).toBe('kill a, start a');
    expect(summary(pod({ restartPolicy: 'Never' }), known, { liveness: () => false, startup: () => undefined })).toBe('kill a');
  });
});

describe('a sidecar with a startup probe', () => {
  const given = podOf({ initContainers: [sidecarOf('proxy', { startupProbe: {} })] });

  it.each([
    [undefined, ''],
    [true, 'start app'],
    [false, 'kill proxy, init proxy'],
  ])('whose result is %s leads to "%s"', (result, expected) => {
    expect(summary(given, runtimeOf([running('proxy')]), { ...noProbes, startup: () => result })).toBe(expected);
  });

  it.each([
    [false, [], 'Init container proxy failed liveness probe'],
    [true, ['proxy'], 'Container proxy resize requires restart'],
  ])('with the liveness %s and the resizes %j is killed with "%s"', (isAlive, resized, message) => {
    const { steps } = planPod(given, runtimeOf([running('proxy')]), { probes: { liveness: () => isAlive, startup: () => true }, resized });
    expect(steps[0]).toMatchObject({ kill: { message }, starts: true });
  });
});

it.each([
  ['has no IP address', {}, [sandboxOf({ ip: '' })]],
  ["is on the host's network", {}, [sandboxOf({ hostNetwork: true })]],
  ["isn't on the host's network", { hostNetwork: true }, [sandboxOf()]],
  ["isn't the only ready one", {}, [sandboxOf({}, 1), sandboxOf()]],
])('replaces a sandbox that %s', (_why, spec, sandboxes) => {
  expect(summary(podOf(spec), runtimeOf([running('app')], sandboxes))).toBe(`sandbox ${sandboxes.length}, start app`);
});

it.each([
  ['starts in an existing sandbox', runtimeOf([running('app')]), ['debug']],
  ["doesn't restart", runtimeOf([running('app'), exited('debug', 1)]), []],
  ["doesn't start with a new sandbox", undefined, ['app']],
])('an ephemeral container %s', (_what, known, expected) => {
  const { steps } = planPod(podOf({ ephemeralContainers: [containerOf('debug')] }), known, { probes: noProbes, resized: [] });
  expect(steps.flatMap(({ container, starts }) => (starts ? container.name : []))).toEqual(expected);
});

it('restarts only the container that fails its liveness probe', () => {
  const given = podOf({ containers: [containerOf('app'), containerOf('db')] });
  const probes = { ...noProbes, liveness: (id: string) => id !== 'db-0' };
  expect(summary(given, runtimeOf([running('app'), running('db')]), probes)).toBe('kill db, start db');
});

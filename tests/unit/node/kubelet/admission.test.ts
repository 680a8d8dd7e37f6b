/** What a kubelet refuses to run, and in which words. */
import { describe, expect, it } from 'vitest';
import type { Pod } from '#api';
import { admissionProblem, createAdmission, hasUncheckedAffinity, type AdmissionOptions } from '../../../../src/node/kubelet/admission.ts';
import { createPodBench } from './pod-bench.ts';

const room = { cpuMillis: 4_000, memoryBytes: 1_000, storageBytes: 0 };
const podOf = (container: object): Pod =>
  ({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a' }, spec: { containers: [{ name: 'a', ...container }] } }) as unknown as Pod;
const asking = (cpu: string): Pod => podOf({ resources: { requests: { cpu } } });
const listening = (hostPort: number, hostIP?: string): Pod => podOf({ ports: [{ containerPort: 80, hostPort, hostIP }] });
const withSpec = (pod: Pod, spec: object): Pod => ({ ...pod, spec: { ...pod.spec!, ...spec } });
const asStatic = (pod: Pod): Pod => ({ ...pod, metadata: { name: 'a', annotations: { 'kubernetes.io/config.source': 'file' } } });
const PORT_TAKEN = "Predicate NodePorts failed: node(s) didn't have free ports for the requested pod ports";

describe('a kubelet', () => {
  it.each([
    [
      'more processor than there is',
      asking('500'),
      [asking('100m')],
      'OutOfcpu',
      "Node didn't have enough resource: cpu, requested: 500000, used: 100, capacity: 4000",
    ],
    ['a host port that is taken', listening(80), [listening(80, '10.0.0.1')], 'NodePorts', PORT_TAKEN],
    [
      'a Windows pod',
      withSpec(podOf({}), { os: { name: 'windows' } }),
      [],
      'PodOSNotSupported',
      "Failed to admit pod as the OS field doesn't match node OS",
    ],
    [
      'an init container that needs more memory than there is',
      withSpec(podOf({}), { initContainers: [{ name: 'i', resources: { requests: { memory: '1001' } } }] }),
      [],
      'OutOfmemory',
      "Node didn't have enough resource: memory, requested: 1001, used: 0, capacity: 1000",
    ],
    [
      'one pod too many',
      podOf({}),
      [podOf({}), podOf({})],
      'OutOfpods',
      "Node didn't have enough resource: pods, requested: 1, used: 2, capacity: 2",
    ],
  ])('refuses %s', (_what, pod, others, reason, message) => {
    expect(admissionProblem(pod, others, room, 2)).toEqual({ reason, message });
  });

  it.each([
    ['what just fits', asking('3900m'), [asking('100m')]],
    ['the same port on another address', listening(80, '10.0.0.2'), [listening(80, '10.0.0.1')]],
    ['another port', listening(81), [listening(80)]],
    ['a Linux pod', withSpec(podOf({}), { os: { name: 'linux' } }), []],
    ['a static pod on a full node', asStatic(asking('1')), [asking('4')]],
    ['pods that ask for nothing on an overfull node', podOf({}), [asking('5')]],
  ])('takes %s', (_what, pod, others) => {
    expect(admissionProblem(pod, others, room, 2)).toBeUndefined();
  });
});

it.each<[string, Pod, boolean]>([
  ['a node selector', withSpec(podOf({}), { nodeSelector: { a: 'b' } }), true],
  ['a node affinity', withSpec(podOf({}), { affinity: { nodeAffinity: {} } }), true],
  ['neither', podOf({}), false],
  ['a static pod', asStatic(withSpec(podOf({}), { nodeSelector: { a: 'b' } })), false],
  [
    'a scheduled pod',
    { ...withSpec(podOf({}), { nodeSelector: { a: 'b' } }), status: { conditions: [{ type: 'PodScheduled', status: 'True' }] } },
    false,
  ],
])('decides whether to check the affinity for %s', (_what, pod, expected) => {
  expect(hasUncheckedAffinity(pod)).toBe(expected);
});

describe('the admission of several pods', () => {
  const [a, b, c] = ['a', 'b', 'c'].map((uid) => ({ ...asking('3'), metadata: { name: uid, uid } })) as [Pod, Pod, Pod];
  function reasonsOf(options: Partial<AdmissionOptions>): (pod: Pod) => string | undefined {
    const { settings } = createPodBench().context;
    const admit = createAdmission({
      settings,
      activePods: () => [a, b, c],
      isKnown: () => false,
      room: () => room,
      pressure: () => undefined,
      ...options,
    });
    return (pod) => admit(pod)?.reason;
  }

  it('counts admitted pods until they finish, and never those that it has rejected', () => {
    const active = [a, b, c];
    const admit = reasonsOf({ activePods: () => active });
    expect([admit(a), admit(b)]).toEqual([undefined, 'OutOfcpu']);
    active.shift();
    expect(admit(c)).toBeUndefined();
  });

  it('counts the other pods that ran before the kubelet started', () => {
    const admit = reasonsOf({ isKnown: (uid) => uid === 'b' });
    expect([admit(a), admit(b)]).toEqual(['OutOfcpu', undefined]);
  });

  it('rejects a forbidden sysctl first, and then any pod under pressure', () => {
    const admit = reasonsOf({ pressure: () => ({ reason: 'Evicted', message: '' }) });
    const tuned = withSpec(a, { securityContext: { sysctls: [{ name: 'vm.swappiness', value: '1' }] } });
    expect([admit(tuned), admit(b)]).toEqual(['SysctlForbidden', 'Evicted']);
  });
});

it('adds up the requests of all other pods', () => {
  expect(admissionProblem(asking('2'), [asking('1'), asking('1500m')], room, 110)?.message).toBe(
    "Node didn't have enough resource: cpu, requested: 2000, used: 2500, capacity: 4000",
  );
});

/** The security context of a container: what is taken from the pod, and who may not be root. */
import { describe, expect, it } from 'vitest';
import type { Container, Pod } from '#api';
import { commonUserOf, rootProblem, securityOf } from '../../../../src/node/kubelet/security.ts';

const container = (securityContext: object = {}): Container => ({ name: 'a', image: 'x', securityContext }) as Container;
const pod = (securityContext: object = {}, more: object = {}): Pod =>
  ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'p', namespace: 'n', uid: 'u' },
    spec: { containers: [], securityContext, ...more },
  }) as unknown as Pod;

describe('the security context of a container', () => {
  it.each<[string, Pod, Container, object]>([
    ['is empty where nobody says anything', pod(), container(), { pidMode: 'CONTAINER' }],
    [
      'takes the pod’s users and groups',
      pod({ runAsUser: 1, runAsGroup: 2, fsGroup: 3, supplementalGroups: [4] }),
      container(),
      { runAsUser: 1, runAsGroup: 2, supplementalGroups: [4, 3], pidMode: 'CONTAINER' },
    ],
    ['is its own first', pod({ runAsUser: 1 }), container({ runAsUser: 0 }), { runAsUser: 0, pidMode: 'CONTAINER' }],
    [
      'has capabilities and a root that is only read',
      pod(),
      container({ readOnlyRootFilesystem: true, capabilities: { add: ['NET_ADMIN'], drop: ['ALL'] } }),
      { readOnlyRootFilesystem: true, addCapabilities: ['NET_ADMIN'], dropCapabilities: ['ALL'], pidMode: 'CONTAINER' },
    ],
    [
      'has its profiles, and may forbid new privileges',
      pod({ seccompProfile: { type: 'Localhost', localhostProfile: 'a.json' }, supplementalGroupsPolicy: 'Strict' }),
      container({ appArmorProfile: { type: 'RuntimeDefault' }, allowPrivilegeEscalation: false }),
      {
        seccomp: { profileType: 'Localhost', localhostRef: '/var/lib/kubelet/seccomp/a.json' },
        apparmor: { profileType: 'RuntimeDefault' },
        supplementalGroupsPolicy: 'Strict',
        noNewPrivs: true,
        pidMode: 'CONTAINER',
      },
    ],
    [
      "prefers its own group and profiles to the pod's",
      pod({ runAsGroup: 2, seccompProfile: { type: 'RuntimeDefault' }, appArmorProfile: { type: 'RuntimeDefault' } }),
      container({ runAsGroup: 5, seccompProfile: { type: 'Unconfined' }, appArmorProfile: { type: 'Unconfined' } }),
      { runAsGroup: 5, seccomp: { profileType: 'Unconfined' }, apparmor: { profileType: 'Unconfined' }, pidMode: 'CONTAINER' },
    ],
    ['shares the processes of its pod', pod({}, { shareProcessNamespace: true }), container(), { pidMode: 'POD' }],
    ['or of the machine', pod({}, { hostPID: true }), container(), { pidMode: 'NODE' }],
  ])('%s', (_what, given, own, expected) => {
    expect(securityOf(given, own, undefined)).toEqual(expected);
  });

  it('of an ephemeral container names its target', () => {
    expect(securityOf(pod(), container(), 'id')).toEqual({ pidMode: 'TARGET', targetId: 'id' });
  });
});

describe('runAsNonRoot', () => {
  const where = '(pod: "p_n(u)", container: a)';
  it.each<[string, Pod, Container, number, string | undefined]>([
    ['lets another user run', pod({ runAsNonRoot: true, runAsUser: 1 }), container(), 0, undefined],
    ['lets an image of another user run', pod({ runAsNonRoot: true }), container(), 101, undefined],
    [
      'refuses an image of root',
      pod({ runAsNonRoot: true }),
      container(),
      0,
      `container has runAsNonRoot and image will run as root ${where}`,
    ],
    [
      'refuses a wish for root',
      pod({ runAsUser: 0 }),
      container({ runAsNonRoot: true }),
      101,
      `container's runAsUser breaks non-root policy ${where}`,
    ],
    ['is its container’s matter first', pod({ runAsNonRoot: true }), container({ runAsNonRoot: false }), 0, undefined],
  ])('%s', (_what, given, own, uid, problem) => {
    expect(rootProblem(given, own, { uid })).toBe(problem);
  });
});

it("can't verify runAsNonRoot for an image whose user is a name", () => {
  expect(rootProblem(pod({ runAsNonRoot: true }), container(), { uid: 101, username: 'nginx' })).toContain('non-numeric user (nginx)');
});

it.each([
  [{}, 1],
  [{ runAsUser: 2 }, undefined],
])('finds the common user of a pod whose init container has %j', (own, user) => {
  expect(commonUserOf(pod({ runAsUser: 1 }, { containers: [container()], initContainers: [container(own)] }))).toBe(user);
});

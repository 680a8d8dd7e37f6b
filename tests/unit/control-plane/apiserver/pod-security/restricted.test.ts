import { expect, it } from 'vitest';
import { containersWith, violationText } from './fixtures.ts';

const ofPod = { runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } };
const ofContainer = { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'], add: ['NET_BIND_SERVICE'] } };

it.each([
  [{ runAsUser: 1000 }, {}, ''],
  [{ runAsNonRoot: undefined, seccompProfile: undefined }, ofPod, ''],
  [
    {},
    { allowPrivilegeEscalation: undefined },
    'allowPrivilegeEscalation != false (container "a" must set securityContext.allowPrivilegeEscalation=false)',
  ],
  [
    {},
    { capabilities: { add: ['SYS_TIME'] } },
    'unrestricted capabilities (container "a" must set securityContext.capabilities.drop=["ALL"]; container "a" must not include "SYS_TIME" in securityContext.capabilities.add)',
  ],
  [{ runAsNonRoot: undefined }, {}, 'runAsNonRoot != true (pod or container "a" must set securityContext.runAsNonRoot=true)'],
  [
    { runAsNonRoot: false },
    { runAsNonRoot: false },
    'runAsNonRoot != true (pod and container "a" must not set securityContext.runAsNonRoot=false)',
  ],
  [{ runAsUser: 0 }, { runAsUser: 0 }, 'runAsUser=0 (pod and container "a" must not set runAsUser=0)'],
  [
    { seccompProfile: undefined },
    {},
    'seccompProfile (pod or container "a" must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")',
  ],
  [
    {},
    { seccompProfile: { type: 'Unconfined' } },
    'seccompProfile (container "a" must not set securityContext.seccompProfile.type to "Unconfined")',
  ],
])('checks a hardened pod that is changed by %j, and its container by %j', (podChange, containerChange, text) => {
  expect(
    violationText('restricted', { securityContext: { ...ofPod, ...podChange }, ...containersWith({ ...ofContainer, ...containerChange }) }),
  ).toBe(text);
});

it('reports restricted volume types in place of hostPath volumes', () => {
  const volumes = [
    { name: 'share', nfs: {} },
    { name: 'tmp', emptyDir: {} },
    { name: 'root', hostPath: {} },
  ];
  expect(violationText('restricted', { volumes })).toBe(
    'restricted volume types (volumes "share", "root" use restricted volume types "hostPath", "nfs")',
  );
});

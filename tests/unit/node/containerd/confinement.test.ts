import { expect, it } from 'vitest';
import { storeProfiles, type Files } from '#host';
import { assertProfilesExist, confine } from '../../../../src/node/containerd/confinement.ts';
import type { CreateTaskRequest } from '../../../../src/node/containerd/task.ts';
import { taskRequest } from './app.ts';
import { filesWith } from './files-with.ts';

const localhost = (localhostRef: string) => ({ profileType: 'Localhost', localhostRef });
function node(): Files {
  const files = filesWith({ '/good.json': '{}', '/bad.json': '{' });
  storeProfiles(files, [{ name: 'strict', mode: 'enforce', rules: [] }]);
  return files;
}

it.each([
  [{ apparmor: localhost('none') }, 'apparmor profile not found none'],
  [{ seccomp: localhost('/none') }, 'cannot load seccomp profile "/none"'],
  [{ seccomp: localhost('/bad.json') }, 'decoding seccomp profile failed "/bad.json"'],
])('refuses %j', (security, message) => expect(() => assertProfilesExist(node(), taskRequest({ security }))).toThrow(message));

it.each([
  {},
  { security: { apparmor: localhost('strict'), seccomp: localhost('/good.json') } },
  { privileged: true, security: { seccomp: localhost('/none') } },
])('accepts %j', (more) => expect(() => assertProfilesExist(node(), taskRequest(more))).not.toThrow());

it.each<[Partial<CreateTaskRequest>, object]>([
  [{}, {}],
  [{ security: { apparmor: localhost('strict') } }, { label: 'strict (enforce)', isWrapped: true }],
  [{ security: { apparmor: { profileType: 'Unconfined' }, seccomp: { profileType: 'Unconfined' } } }, { label: 'unconfined' }],
  [{ security: { seccomp: { profileType: 'RuntimeDefault' }, noNewPrivs: true } }, { hasSeccompFilter: true, hasNoNewPrivileges: true }],
  [
    { privileged: true, security: { seccomp: { profileType: 'RuntimeDefault' } } },
    { label: 'unconfined', privileged: true },
  ],
  [
    { privileged: true, security: { firstHostId: 65_536 } },
    { label: 'unconfined', firstHostId: 65_536 },
  ],
])('confines %j', (more, expected) => {
  const root = filesWith({});
  const { files, privileged, confinement } = confine(node(), root, 0, taskRequest(more));
  const { appArmorLabel, ...rest } = confinement!;
  const defaults = {
    label: 'cri-containerd.apparmor.d (enforce)',
    isWrapped: false,
    privileged: false,
    hasSeccompFilter: false,
    hasNoNewPrivileges: false,
  };
  expect({ label: appArmorLabel(), isWrapped: files !== root, privileged, ...rest }).toEqual({ ...defaults, ...expected });
});

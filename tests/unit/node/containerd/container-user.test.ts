import { expect, it } from 'vitest';
import type { cri } from '#contracts';
import { ALL_CAPABILITIES } from '#host';
import { userOf } from '../../../../src/node/containerd/container-user.ts';
import { filesWith } from './files-with.ts';

const root = filesWith({
  '/etc/passwd': 'root:x:0:0::/root:/bin/sh\napp:x:100:101::/home/app:/bin/sh\n',
  '/etc/group': 'audio:x:29:other,app\nvideo:x:44:other\n',
});

it.each<[cri.ContainerSecurity, number, number[], string]>([
  [{}, 100, [101, 29], '/home/app'],
  [{ runAsGroup: 5, supplementalGroups: [7, 5] }, 100, [5, 7, 29], '/home/app'],
  [{ supplementalGroupsPolicy: 'Strict' }, 100, [101], '/home/app'],
  [{ runAsUser: 9, dropCapabilities: ['ALL'] }, 9, [0], '/'],
  [{ runAsUser: 0 }, 0, [0], '/root'],
])('%j runs as %i with the groups %j', (security, uid, groups, home) => {
  const user = userOf(root, 100, security, false);
  expect([user.credentials, user.home]).toEqual([{ uid, gid: groups[0], groups }, home]);
});

it('adds capabilities to the defaults, and drops them', () => {
  const held = (security: cri.ContainerSecurity, isPrivileged = false) => userOf(filesWith({}), 0, security, isPrivileged);
  expect(held({ addCapabilities: ['cap_net_admin'], dropCapabilities: ['ALL'] }).credentials.capabilities).toEqual(['NET_ADMIN']);
  expect(held({ dropCapabilities: ['CHOWN'] }).capabilities).toEqual(held({}).capabilities.filter((name) => name !== 'CHOWN'));
  expect([held({}).capabilities.length, held({ addCapabilities: ['ALL'] }).capabilities]).toEqual([14, ALL_CAPABILITIES]);
  expect(held({ dropCapabilities: ['ALL'] }, true)).toEqual({
    credentials: { uid: 0, gid: 0, groups: [0] },
    home: '/',
    capabilities: ALL_CAPABILITIES,
  });
});

import { expect, it } from 'vitest';
import { bootstrapTokenUser } from '../../../../../src/control-plane/apiserver/authentication/bootstrap-token.ts';
import { make, labWithObjects } from '../lab/objects.ts';

const NOW = '2026-01-01T00:00:00Z';

async function userOf(values: object, metadata = {}, type = 'bootstrap.kubernetes.io/token', token = 'abcdef.0123456789abcdef') {
  const all = { 'token-id': 'abcdef', 'token-secret': '0123456789abcdef', 'usage-bootstrap-authentication': 'true', ...values };
  const data = Object.fromEntries(Object.entries(all).map(([key, value]) => [key, btoa(value)]));
  const { core } = await labWithObjects([
    make('Secret', { name: 'bootstrap-token-abcdef', namespace: 'kube-system', ...metadata }, { type, data }),
  ]);
  return bootstrapTokenUser(core.caches, token, Date.parse(NOW));
}

it.each([
  [{}, []],
  [
    { expiration: '2026-01-01T00:00:01Z', 'auth-extra-groups': 'system:bootstrappers:a,system:bootstrappers:b' },
    ['system:bootstrappers:a', 'system:bootstrappers:b'],
  ],
])('accepts a token whose Secret has %j', async (values, groups) => {
  expect(await userOf(values)).toEqual({ name: 'system:bootstrap:abcdef', groups: ['system:bootstrappers', ...groups] });
});

it.each<[string, ...Parameters<typeof userOf>]>([
  ['has another secret', { 'token-secret': 'fedcba9876543210' }],
  ['has another ID', { 'token-id': 'fedcba' }],
  ["isn't for authentication", { 'usage-bootstrap-authentication': 'false' }],
  ['has expired', { expiration: NOW }],
  ['has an invalid expiration', { expiration: 'tomorrow' }],
  ['has an invalid group', { 'auth-extra-groups': 'system:bootstrappers:a,developers' }],
  ['is being deleted', {}, { deletionTimestamp: NOW }],
  ['is in another namespace', {}, { namespace: 'default' }],
  ['has another type', {}, {}, 'Opaque'],
  ['matches only its start', {}, {}, undefined, 'abcdef.0123456789abcdef0'],
])('refuses a token whose Secret %s', async (_, ...secret) => {
  expect(await userOf(...secret)).toBeUndefined();
});

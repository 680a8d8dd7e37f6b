import { expect, test } from 'vitest';
import { bootstrapTokenOf } from '../../../../../src/control-plane/controllers/bootstrap-signer/bootstrap-token.ts';
import { tokenSecret } from './token-secret.ts';

test('reads a token from its Secret', () => {
  expect(bootstrapTokenOf(tokenSecret('abcdef', { expiration: '2025-01-01T00:00:00Z' }))).toEqual({
    id: 'abcdef',
    secret: '0123456789abcdef',
    expiresMs: Date.parse('2025-01-01T00:00:00Z'),
    signs: true,
  });
});

test.each([
  ['a name that lacks the ID', tokenSecret('abcdef', {}, { name: 'bootstrap-token-other1' })],
  ['a short secret', tokenSecret('abcdef', { 'token-secret': 'short' })],
  ['another namespace', tokenSecret('abcdef', {}, { namespace: 'default' })],
  ['another type', { ...tokenSecret('abcdef'), type: 'Opaque' }],
])('ignores a Secret with %s', (_, secret) => {
  expect(bootstrapTokenOf(secret)).toBeUndefined();
});

import { expect, test } from 'vitest';
import { createCrypto, seededRandom } from '#host';
import { legacyToken } from '../../../../../src/control-plane/controllers/serviceaccount-token/legacy-token.ts';
import { objectOf } from '../control-loop-bench.ts';

test('a legacy token names its ServiceAccount and Secret, and has no expiration', () => {
  const crypto = createCrypto(seededRandom('legacy'));
  const token = legacyToken(
    crypto,
    crypto.generateKey(),
    objectOf('ServiceAccount', 'robot', {}, { uid: 'u' }),
    objectOf('Secret', 'token'),
  );
  expect(JSON.parse(Buffer.from(token.split('.')[1]!, 'base64url').toString())).toEqual({
    iss: 'kubernetes/serviceaccount',
    'kubernetes.io/serviceaccount/namespace': 'default',
    'kubernetes.io/serviceaccount/secret.name': 'token',
    'kubernetes.io/serviceaccount/service-account.name': 'robot',
    'kubernetes.io/serviceaccount/service-account.uid': 'u',
    sub: 'system:serviceaccount:default:robot',
  });
});

import { describe, expect, test } from 'vitest';
import { change, create } from '../kind-steps.ts';
import { write } from '../submit.ts';

describe('configuration', () => {
  test('secrets take text, need the keys of their type and keep it', () => {
    const secret = create('v1', 'Secret', { metadata: { name: 's', namespace: 'default' }, stringData: { a: 'é' } });
    expect(secret.object).toMatchObject({ type: 'Opaque', data: { a: 'w6k=' } });
    expect(secret.object['stringData']).toBeUndefined();
    expect(create('v1', 'Secret', { metadata: { name: 's', namespace: 'default' }, type: 'kubernetes.io/ssh-auth' }).errors).toEqual([
      'data[ssh-privatekey]: Required value',
    ]);
    expect(
      change('v1', 'Secret', { metadata: { name: 's', namespace: 'default' } }, (object) => (object.type = 'kubernetes.io/tls')),
    ).toEqual([
      'type: Invalid value: "kubernetes.io/tls": field is immutable',
      'data[tls.crt]: Required value',
      'data[tls.key]: Required value',
    ]);
  });
});

test('a Docker config must be JSON', () => {
  const { errors } = write('Secret', { type: 'kubernetes.io/dockerconfigjson', stringData: { '.dockerconfigjson': 'other' } });
  expect(errors).toEqual([expect.stringContaining("invalid character 'o' looking for beginning of value")]);
});

test('a TLS Secret without PEM data is accepted with a warning', () => {
  expect(write('Secret', { type: 'kubernetes.io/tls', stringData: { 'tls.crt': 'a', 'tls.key': 'b' } })).toMatchObject({
    errors: [],
    warnings: [expect.stringContaining('tls: failed to find any PEM data in certificate input')],
  });
});

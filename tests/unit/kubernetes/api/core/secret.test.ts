import { describe, expect, test } from 'vitest';
import { change, create } from '../kind-steps.ts';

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

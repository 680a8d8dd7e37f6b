import { describe, expect, it } from 'vitest';
import type { Secret } from '#api';
import { bootstrapTokenOf } from '../../../../../src/control-plane/controllers/bootstrap-signer/bootstrap-token.ts';

describe('bootstrap tokens', () => {
  const secret = (fields: Record<string, string>, name = 'bootstrap-token-abcdef') =>
    ({
      type: 'bootstrap.kubernetes.io/token',
      metadata: { name, namespace: 'kube-system' },
      data: Object.fromEntries(Object.entries(fields).map(([key, value]) => [key, btoa(value)])),
    }) as unknown as Secret;
  const whole = { 'token-id': 'abcdef', 'token-secret': '0123456789abcdef', 'usage-bootstrap-signing': 'true' };

  it('are read only where id, name and secret fit', () => {
    expect(bootstrapTokenOf(secret({ ...whole, expiration: '2025-01-01T00:00:00Z' }))).toEqual({
      id: 'abcdef',
      secret: '0123456789abcdef',
      expiresMs: Date.parse('2025-01-01T00:00:00Z'),
      signs: true,
    });
    expect(bootstrapTokenOf(secret(whole, 'bootstrap-token-other1'))).toBeUndefined();
    expect(bootstrapTokenOf(secret({ ...whole, 'token-secret': 'short' }))).toBeUndefined();
  });
});

import { describe, expect, it } from 'vitest';
import { SimpleTokens } from '../../../../../src/control-plane/etcd/auth/simple-tokens.ts';

describe('a token', () => {
  it('lives five minutes after its last use', () => {
    let nowMs = 0;
    const tokens = new SimpleTokens({ monotonicMs: () => nowMs } as never);
    tokens.changed({ authenticate: { name: 'alice', token: 't' } });
    nowMs = 299_000;
    expect(tokens.userOf('t')).toBe('alice');
    nowMs += 299_000;
    expect(tokens.userOf('t')).toBe('alice');
    nowMs += 300_000;
    expect(tokens.userOf('t')).toBeUndefined();
  });

  it('ends with its user, with the password and with authentication', () => {
    const tokens = new SimpleTokens({ monotonicMs: () => 0 } as never);
    const logIn = (): void => tokens.changed({ authenticate: { name: 'alice', token: 't' } });
    for (const change of [
      { userDelete: { name: 'alice' } },
      { userChangePassword: { name: 'alice', password: undefined } },
      { disable: {} },
    ]) {
      logIn();
      tokens.changed({ userDelete: { name: 'bob' } });
      expect(tokens.userOf('t')).toBe('alice');
      tokens.changed(change);
      expect(tokens.userOf('t')).toBeUndefined();
    }
  });
});

import { expect, test } from 'vitest';
import type { Certificate, DialOptions, Identity } from '#host';
import { isWithinValidity, rememberSession, sessionKeyOf } from '../../../../../../src/os/host/network/network-stack/tls-sessions.ts';

const certificate = (signature: number) => ({ der: Uint8Array.of(signature), notBeforeMs: 1_000, notAfterMs: 2_000 }) as Certificate;
const identity = (signature: number) => ({ chain: [certificate(signature)] }) as unknown as Identity;
const keyWith = (change: DialOptions, address = '10.0.0.1', port = 443): string =>
  sessionKeyOf(address, port, { serverName: 'server', identity: identity(1), rootCas: [certificate(2)], ...change });

test('a session is resumed only with the same server, server name, client certificate and trust', () => {
  expect(keyWith({})).toBe(keyWith({}));
  const changes = [{ serverName: 'other' }, { identity: identity(3) }, { rootCas: [certificate(3)] }, { insecureSkipVerify: true }];
  const keys = [keyWith({}), keyWith({}, '10.0.0.2'), keyWith({}, '10.0.0.1', 6443), ...changes.map((change) => keyWith(change))];
  expect([...new Set(keys)]).toEqual(keys);
});

test('a full cache evicts the session that was stored longest ago', () => {
  const sessions = new Map<string, number>();
  for (const port of [...Array(512).keys(), 0, 512]) rememberSession(sessions, String(port), port);
  expect([sessions.size, sessions.has('0'), sessions.has('1')]).toEqual([512, true, false]);
});

test('the validity period includes both of its ends (RFC 5280 §4.1.2.5)', () => {
  expect([999, 1_000, 2_000, 2_001].filter((wallMs) => isWithinValidity(certificate(1), wallMs))).toEqual([1_000, 2_000]);
});

import { expect, test } from 'vitest';
import { resolveServer } from '../../../../src/kubernetes/client/server-address.ts';

test.each([
  ['https://10.0.0.10:6443', { protocol: 'https', host: '10.0.0.10:6443', port: 6443, prefix: '' }, '10.0.0.10'],
  ['http://localhost/proxy/', { protocol: 'http', host: 'localhost', port: 80, prefix: '/proxy' }, '127.0.0.1'],
])('parses %s', (url, parts, address) => {
  const server = resolveServer(url, undefined);
  expect(server).toMatchObject(parts);
  expect(server.address()).toBe(address);
});

test('refuses another protocol at once, and an unknown name only when its address is needed', () => {
  expect(() => resolveServer('ftp://api', undefined)).toThrow('host must be a URL or a host:port pair');
  const server = resolveServer('https://api', undefined);
  expect(() => server.address()).toThrow('dial tcp: lookup api: no such host');
});

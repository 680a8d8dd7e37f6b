import { expect, it } from 'vitest';
import { createCrypto, seededRandom } from '#host';
import { memberIdOf, ownPeerUrls, parseInitialCluster, urlTarget } from '../../../../src/control-plane/etcd/identity.ts';

it("derives a member's ID from its URLs in any order, and from the second in which it was added", () => {
  const crypto = createCrypto(seededRandom('ids'));
  const idAt = (ms?: number, urls = ['http://a:1', 'http://b:1']) => memberIdOf(crypto, urls, 'token', ms);
  expect(idAt()).toMatch(/^[\da-f]{15,16}$/);
  expect([idAt(undefined, ['http://b:1', 'http://a:1']), idAt(1_999)]).toEqual([idAt(), idAt(1_000)]);
  expect(new Set([idAt(), idAt(1_000), idAt(2_000)]).size).toBe(3);
});

it.each([
  ['http://a:1', 'empty URL given for "http://a:1"'],
  ['a=ftp://a:1', 'URL scheme must be http, https, unix, or unixs'],
  ['a=http://a:1/raft', 'URL must not contain a path'],
  ['b=http://a:1', 'couldn\'t find local name "a"'],
  ['a=http://a:1,a=http://a:2', '--initial-cluster has a=http://a:2 but missing from --initial-advertise-peer-urls=http://a:1'],
  ['a=http://a:1,b=http://a:1', 'has duplicate url'],
])('refuses --initial-cluster=%s', (text, message) => {
  expect(() => ownPeerUrls(parseInitialCluster(text), 'a', ['http://a:1'], undefined)).toThrow(message);
});

it("refuses an advertised URL that isn't in --initial-cluster", () => {
  expect(() => ownPeerUrls(parseInitialCluster('a=http://a:1'), 'a', ['http://a:1', 'http://a:2'], undefined)).toThrow(
    '--initial-advertise-peer-urls has http://a:2 but missing from --initial-cluster=a=http://a:1',
  );
});

it('splits a URL into its address, port and scheme', () => {
  expect(urlTarget('https://localhost:2380/')).toEqual({ address: '127.0.0.1', port: 2380, isTls: true });
});

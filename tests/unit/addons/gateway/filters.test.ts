/** What an HTTPRoute's filters do to paths, redirects and headers. */
import { expect, it } from 'vitest';
import { modifyHeaders, redirectLocation, rewritePath } from '../../../../src/addons/gateway/filters.ts';

it.each([
  ['/foo/bar', '/foo', { replacePrefixMatch: '/xyz' }, '/xyz/bar'],
  ['/foo/bar', '/foo/', { replacePrefixMatch: '/xyz/' }, '/xyz/bar'],
  ['/foo/', '/foo', { replacePrefixMatch: '/xyz' }, '/xyz/'],
  ['/foo', '/foo', { replacePrefixMatch: '' }, '/'],
  ['/foo/bar', '/', { replacePrefixMatch: '/xyz' }, '/xyz/foo/bar'],
  ['/foo/bar', '/foo', { replaceFullPath: '/xyz' }, '/xyz'],
])('rewrites %s under the prefix %s with %j to %s', (path, prefix, rewrite, expected) => {
  expect(rewritePath(path, prefix, rewrite)).toBe(expected);
});

it.each([
  [{ port: 80 }, 'http://shop.test/old/page?x=1'],
  [{ scheme: 'https', port: 8443 }, 'https://shop.test:8443/old/page?x=1'],
  [{ path: { replacePrefixMatch: '/new' } }, 'http://shop.test:8080/new/page?x=1'],
  [{ scheme: 'https', hostname: 'new.test', path: { replaceFullPath: '/' } }, 'https://new.test/?x=1'],
])('redirects with %j to %s', (redirect, expected) => {
  const url = { scheme: 'http', host: 'shop.test', port: 8080, path: '/old/page', search: '?x=1' };
  expect(redirectLocation(url, '/old', { statusCode: 302, ...redirect })).toBe(expected);
});

it('sets, adds and removes several headers, whatever their case', () => {
  const named = (...names: string[]) => names.map((name) => ({ name, value: 'new' }));
  const headers = ['a', 'b', 'c', 'd', 'kept'].map((name) => [name, 'old'] as const);
  expect(
    modifyHeaders(headers, { set: named('A', 'X'), add: named('B', 'Y'), remove: ['C', 'D'] })
      .map((pair) => pair.join(': '))
      .sort(),
  ).toEqual(['a: new', 'b: old,new', 'kept: old', 'x: new', 'y: new']);
});

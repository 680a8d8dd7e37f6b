/** Which requests an HTTPRoute's match accepts, and which of two matches wins. */
import { expect, it } from 'vitest';
import type { RouteMatch } from '../../../../src/addons/gateway/api.ts';
import { byPrecedence, compileMatch } from '../../../../src/addons/gateway/matching.ts';

const named = (values: Record<string, string>) => Object.entries(values).map(([name, value]) => ({ name, value }));
const prefix = (value: string) => ({ path: { type: 'PathPrefix', value } });

it.each<[RouteMatch, boolean]>([
  [{ path: { type: 'Exact', value: '/api' } }, false],
  [{ ...prefix('/api'), method: 'POST' }, false],
  [{ headers: named({ Env: 'canary', Version: 'v2' }) }, true],
  [{ headers: named({ Env: 'canary', Version: 'v1' }) }, false],
  [{ headers: named({ Env: 'Canary' }) }, false],
  [{ headers: [{ type: 'RegularExpression', name: 'version', value: 'v[0-9]' }] }, true],
  [{ queryParams: named({ page: '2', sort: 'name' }) }, true],
  [{ queryParams: named({ page: '2', sort: 'age' }) }, false],
  [{ ...prefix('/shop'), headers: named({ Env: 'canary' }) }, false],
])('%j accepts a request only if every part matches: %s', (match, isAccepted) => {
  const headers = Object.entries({ env: 'canary', version: 'v2' });
  const request = { method: 'GET', path: '/api/orders', query: new URLSearchParams('page=2&sort=name'), headers };
  expect(compileMatch(match).accepts(request)).toBe(isAccepted);
});

it('ranks by hostname, and then by exact path, prefix length, method, headers and query parameters', () => {
  const ranked: [string, RouteMatch][] = [
    ['a.shop.test', {}],
    ['*.shop.test', {}],
    ['*.test', {}],
    ['', { path: { type: 'Exact', value: '/' } }],
    ['', prefix('/api/v2')],
    ['', prefix('/api')],
    ['', { method: 'GET' }],
    ['', { headers: named({ a: '1', b: '1' }) }],
    ['', { headers: named({ a: '1' }) }],
    ['', { queryParams: named({ a: '1', b: '1' }) }],
    ['', { queryParams: named({ a: '1' }) }],
    ['', {}],
  ];
  const candidates = ranked.map(([hostname, match], at) => ({ hostname, matcher: compileMatch(match), at }));
  expect(
    candidates
      .toReversed()
      .sort(byPrecedence)
      .map(({ at }) => at),
  ).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11]);
});

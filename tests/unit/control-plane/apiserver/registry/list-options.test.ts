import { expect, it } from 'vitest';
import { CURRENT, releaseNamed } from '#releases';
import { listOptionsOf } from '../../../../../src/control-plane/apiserver/registry/list-options.ts';
import { requestInfoOf } from '../../../../../src/control-plane/apiserver/request-info.ts';

const read = (query: string, version: string = CURRENT) =>
  listOptionsOf(requestInfoOf('GET', `/api/v1/pods?${query}`), query.startsWith('watch'), releaseNamed(version));

it('reads every option', () => {
  expect(
    read(
      'watch&resourceVersion=7&resourceVersionMatch=NotOlderThan&sendInitialEvents=false&limit=-1&timeoutSeconds=5&allowWatchBookmarks=1',
    ),
  ).toEqual({
    resourceVersion: '7',
    resourceVersionMatch: 'NotOlderThan',
    sendInitialEvents: false,
    limit: 0,
    timeoutSeconds: 5,
    allowWatchBookmarks: true,
    continueToken: '',
  });
});

it.each([
  '',
  'resourceVersion=0&resourceVersionMatch=NotOlderThan',
  'resourceVersion=1&resourceVersionMatch=Exact',
  'continue=x&resourceVersion=y',
  'watch',
  'watch&resourceVersion=1&continue=x',
])('accepts "%s"', (query) => expect(() => read(query)).not.toThrow());

it.each([
  ['resourceVersionMatch=Exact', 'is forbidden unless resourceVersion is provided'],
  ['resourceVersion=1&resourceVersionMatch=Exact&continue=x', 'is forbidden when continue is provided'],
  ['resourceVersion=1&resourceVersionMatch=Any', 'Unsupported value: "Any"'],
  ['resourceVersion=0&resourceVersionMatch=Exact', '"exact" is forbidden for resourceVersion "0"'],
  ['sendInitialEvents=false', 'sendInitialEvents is forbidden for list'],
  ['resourceVersion=-1', /^invalid resource version: resourceVersion: Invalid value: "-1"/],
  ['watch&resourceVersion=x&continue=x', /^resourceVersion: Invalid value: "x"/],
  ['watch&sendInitialEvents=true', 'sendInitialEvents requires setting resourceVersionMatch to NotOlderThan'],
  ['watch&resourceVersionMatch=NotOlderThan', 'is forbidden for watch unless sendInitialEvents is provided'],
  ['watch&continue=x', 'is forbidden when continue is provided'],
  ['watch&continue=x&resourceVersion=0', 'is forbidden when continue is provided'],
])('refuses "%s"', (query, message) => expect(() => read(query)).toThrow(message));

it('has no initial events before 1.34', () => {
  expect(() => read('watch&sendInitialEvents=true&resourceVersionMatch=NotOlderThan', '1.33')).toThrow(
    'unless the WatchList feature gate is enabled',
  );
  expect(read('watch&continue=x', '1.33').continueToken).toBe('x');
});

import { expect, test } from 'vitest';
import { splitUrl } from '../../../src/stdlib/url.ts';

const split = (url: string) =>
  splitUrl(url, (reason) => {
    throw new Error(reason);
  });

test.each([
  [
    'HTTPS://me@[::1]:8/a%20b?c#d',
    { scheme: 'https', userinfo: 'me', hostname: '::1', port: '8', path: '/a%20b', query: 'c', fragment: 'd' },
  ],
  ['web:80', { scheme: 'web', host: '', opaque: '80' }],
  ['../a', { scheme: '', path: '../a' }],
])('splits %s', (url, parts) => {
  expect(split(url)).toMatchObject(parts);
});

test.each([
  [':80', 'missing protocol scheme'],
  ['10.0.0.1:80', 'first path segment in URL cannot contain colon'],
  ['http://web:http', 'invalid port ":http" after host'],
  ['/%zz', 'invalid URL escape "%zz"'],
])('refuses %s', (url, reason) => {
  expect(() => split(url)).toThrow(reason);
});

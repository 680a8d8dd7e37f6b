import { expect, test } from 'vitest';
import { callsOf } from '../../../../../src/ui/model/traffic/call.ts';
import { span, whole } from './fixtures.ts';

test.each([
  [200, false, 'HTTP 200'],
  [404, false, 'HTTP 404'],
  [500, true, 'HTTP 500'],
  [0, true, ''],
])('a curl from a pod that gets the status %i is a failed call: %s', (code, isFailed, answer) => {
  const fetch = span('curl', 0, { 'url.full': 'http://carts:7070/items', 'http.response.status_code': code });
  expect(callsOf(fetch, whole)).toMatchObject([
    { from: { pod: 'shop/front-0' }, to: { part: 'shop/cart' }, address: 'carts:7070', isFailed, answer },
  ]);
});

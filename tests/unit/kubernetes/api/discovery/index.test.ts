// The expected errors are those of kube-apiserver 1.33.4.
import { expect, test } from 'vitest';
import { write } from '../submit.ts';

test.each<[string, object, string]>([
  [
    'EndpointSlice',
    { addressType: 'IPv4', endpoints: [{ addresses: ['2001:db8::1'] }] },
    'endpoints[0].addresses: Invalid value: "2001:db8::1": must be an IPv4 address',
  ],
])('a new %s is refused: %j', (kind, body, error) => {
  expect(write(kind, body).errors).toEqual([expect.stringContaining(error)]);
});

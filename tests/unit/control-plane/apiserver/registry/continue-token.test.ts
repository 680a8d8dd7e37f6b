import { expect, it } from 'vitest';
import { encodeBase64Url } from '#stdlib';
import { formatContinueToken, parseContinueToken } from '../../../../../src/control-plane/apiserver/registry/continue-token.ts';

const tokenOf = (fields: object): string => encodeBase64Url(JSON.stringify({ v: 'meta.k8s.io/v1', rv: 5, start: 'a', ...fields }));

it("writes and reads Kubernetes' format", () => {
  expect(formatContinueToken({ revision: 5, start: 'a' })).toBe(tokenOf({}));
  expect(parseContinueToken(tokenOf({}))).toEqual({ revision: 5, start: 'a' });
});

it.each([
  ['!abc', 'illegal base64 data at input byte 0'],
  ['+abc', 'illegal base64 data at input byte 0'],
  ['abcde', 'illegal base64 data at input byte 4'],
  [encodeBase64Url('x'), "invalid character 'x'"],
  [tokenOf({ v: 'v2' }), 'server does not recognize this encoded version'],
  [tokenOf({ rv: 0 }), 'incorrect encoded start resourceVersion'],
  [tokenOf({ start: '' }), 'encoded start key empty'],
  [tokenOf({ start: '../secrets' }), 'continue key is not valid: ../secrets'],
])('refuses %s', (token, message) => expect(() => parseContinueToken(token)).toThrow(message));

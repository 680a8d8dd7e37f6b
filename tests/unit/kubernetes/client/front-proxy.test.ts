import { expect, test } from 'vitest';
import { frontProxyRules, isFrontProxy, proxiedUser } from '#client';
import type { Certificate, HeaderPairs } from '#host';
import { declareFlags, parseFlags } from '#stdlib';

const FLAGS = declareFlags({
  list: 'requestheader-allowed-names requestheader-username-headers requestheader-group-headers requestheader-extra-headers-prefix',
});
const HEADERS: HeaderPairs = [
  ['x-remote-user', 'kim'],
  ['x-remote-group', 'dev'],
  ['x-remote-group', 'ops'],
  ['x-remote-extra-example.com%2fproject', 'shop'],
];
const KIM = { name: 'kim', groups: ['dev', 'ops'], extra: { 'example.com/project': ['shop'] } };
const certificate = (subject: string, issuer = subject) =>
  ({ subject: { commonName: subject }, issuer: { commonName: issuer } }) as Certificate;

test.each([
  [[], true, KIM],
  [['--requestheader-allowed-names=other,proxy'], true, KIM],
  [['--requestheader-allowed-names=other'], true, undefined],
  [[], false, undefined],
  [['--requestheader-username-headers=X-Remote-User'], false, { name: 'kim', groups: [] }],
])('with the flags %j and default headers %s, the user is %j', (argv, hasDefaults, user) => {
  expect(proxiedUser(certificate('proxy'), frontProxyRules(parseFlags(argv, FLAGS), { hasDefaults }), HEADERS)).toEqual(user);
});

test("only a certificate from the proxy's own CA belongs to a front proxy", () => {
  const [proxyCas, clientCas] = [[certificate('front-proxy-ca')], [certificate('kubernetes')]];
  expect(isFrontProxy(certificate('proxy', 'front-proxy-ca'), proxyCas, clientCas)).toBe(true);
  expect(isFrontProxy(certificate('proxy', 'kubernetes'), proxyCas, clientCas)).toBe(false);
});

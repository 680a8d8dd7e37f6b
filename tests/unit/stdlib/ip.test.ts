import { expect, test } from 'vitest';
import { canonicalIp, cidrContains, ipv4Range, ipv4ToNumber, isCidr, isIpv4Cidr, numberToIpv4 } from '#stdlib';

test.each([
  ['10.244.0.0/16', true, true],
  ['2001:db8::/64', true, false],
  ['10.0.0.0', false, false],
  ['10.0.0.0/33', false, false],
  ['300.0.0.0/8', false, false],
  ['10.0.0.0/8/8', false, false],
])('%s is a CIDR: %s, and an IPv4 one: %s', (text, isAny, isV4) => {
  expect([isCidr(text), isIpv4Cidr(text)]).toEqual([isAny, isV4]);
});

test('a range starts at its network address, whichever address names it', () => {
  const { base, size } = ipv4Range('10.100.3.7/12');
  expect([numberToIpv4(base), numberToIpv4(base + size - 1)]).toEqual(['10.96.0.0', '10.111.255.255']);
  expect(['10.95.255.255', '10.96.0.0', '10.111.255.255', '10.112.0.0', 'web'].map((each) => cidrContains('10.96.0.0/12', each))).toEqual([
    false,
    true,
    true,
    false,
    false,
  ]);
  expect(numberToIpv4(ipv4ToNumber('255.255.255.255'))).toBe('255.255.255.255');
});

test.each([
  ['1.2.3.4::', undefined],
  ['1:1.2.3.4::', undefined],
  ['::1.2.3.4', '::102:304'],
  ['0:0:0:0:0:ffff:1.2.3.4', '1.2.3.4'],
])('an IPv4 part can only end an IPv6 address: %s', (text, canonical) => {
  expect(canonicalIp(text)).toBe(canonical);
});

test.each([
  ['010.0.0.001', '10.0.0.1'],
  ['2001:0DB8:0:0:1:0:0:1', '2001:db8::1:0:0:1'],
  ['0:0:0:0:0:0:0:0', '::'],
  ['0::1', '::1'],
  ['1:0:0:0:0:0:0:0', '1::'],
  ['::ffff:192.0.2.1', '192.0.2.1'],
  ['256.0.0.1', undefined],
])('spells the address %s as %s', (text, canonical) => {
  expect(canonicalIp(text)).toBe(canonical);
});

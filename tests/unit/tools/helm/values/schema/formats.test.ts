import { expect, it } from 'vitest';
import { FORMATS } from '../../../../../../src/tools/helm/values/schema/formats.ts';

it.each([
  ['hostname', 'web.example.', 'web_1.example', "invalid character '_'"],
  ['hostname', 'a'.repeat(63), 'a'.repeat(64), 'label must be 1 to 63 characters long'],
  ['email', '"a..b"@example.com', 'a..b@example.com', 'consecutive dots'],
  ['email', 'ada@[10.0.0.1]', 'ada@-example.com', 'invalid domain: label starts with hyphen'],
  ['ipv4', '10.0.0.255', '10.0.0.256', 'decimal must be between 0 and 255'],
  ['ipv4', '10.0.0.0', '10.0.0.01', 'leading zeros'],
  ['ipv6', 'fd00::1', '10.0.0.1', 'missing colon'],
  ['uri', 'oci://registry/chart', 'registry/chart', 'relative url'],
  ['uri-reference', '../chart', '..\\chart', 'contains \\'],
  ['uuid', '0123abcd-0000-4000-8000-0123456789AB', '0123abcd-000-4000-8000-0123456789AB', 'element 2 must be 4 characters long'],
  ['date-time', '2024-02-29T10:00:00+01:00', '2024-02-29 10:00:00Z', '11th character must be t or T'],
  ['date-time', '2024-02-29t10:00:00.5z', '2025-02-29T10:00:00Z', 'invalid date element'],
  ['duration', 'P1DT12H', '36h', 'must start with P'],
])('%s accepts %s, but not %s', (format, valid, invalid, problem) => {
  const check = FORMATS.get(format)!;
  expect(check(valid)).toBeUndefined();
  expect(check(invalid)).toContain(problem);
});

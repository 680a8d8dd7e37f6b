import { expect, test } from 'vitest';
import { hasFormat, unknownFormats } from '../../../../../src/kubernetes/api/apiextensions/value-formats.ts';

const uuid = (version: number): string => `0a1b2c3d-0000-${version}000-8000-0123456789ab`;

test.each([
  ['bsonobjectid', 'a1'.repeat(12), 'a1'],
  ['byte', 'aGk=', 'aGk'],
  ['cidr', '10.0.0.0/8', '10.0.0.0'],
  ['date', '2024-02-29', '2025-02-29'],
  ['date-time', '2025-03-04T05:06:07.8+01:00', '2025-03-04T05:06:07'],
  ['duration', '3 days', 'soon'],
  ['email', 'kim@example.com', 'kim'],
  ['hexcolor', '#0af', '#0afe'],
  ['hostname', 'web.example.com', '-web.example.com'],
  ['ipv4', '10.0.0.1', '::1'],
  ['ipv6', '2001:db8::1', '10.0.0.1'],
  ['mac', '02:00:5e:10:00:01', '02:00:5e'],
  ['uri', 'https://example.com/a', 'example.com'],
  ['uuid', uuid(1), uuid(1).slice(1)],
  ['uuid3', uuid(3), uuid(4)],
  ['uuid4', uuid(4), uuid(5)],
  ['uuid5', uuid(5), uuid(3)],
])('%s accepts %s and refuses %s', (format, valid, invalid) => {
  expect([hasFormat(valid, format), hasFormat(invalid, format)]).toEqual([true, false]);
});

test('an unknown format accepts any string, and is found anywhere in a schema', () => {
  const strings = (format: string) => ({ type: 'string', format }) as const;
  const properties = { a: strings('date-time'), b: strings('password'), c: { type: 'array', items: strings('postcode') } } as const;
  expect(hasFormat('?', 'postcode')).toBe(true);
  expect(unknownFormats({ type: 'object', properties, additionalProperties: strings('phone') })).toEqual(['postcode', 'phone']);
});

import { expect, test } from 'vitest';
import { timeZoneNamed } from '../../../src/stdlib/time-zones.ts';

test.each([
  ['Europe/Berlin', '2026-03-29T00:59:59Z', 1],
  ['Europe/Berlin', '2026-03-29T01:00:00Z', 2],
  ['Europe/Berlin', '2026-10-25T01:00:00Z', 1],
  ['Australia/Sydney', '2026-01-01T00:00:00Z', 11],
  ['Australia/Sydney', '2026-07-01T00:00:00Z', 10],
  ['Asia/Kolkata', '2026-07-01T00:00:00Z', 5.5],
])('%s at %s is %d hours ahead of UTC', (name, time, hours) => {
  expect(timeZoneNamed(name)?.(Date.parse(time))).toBe(hours * 3_600_000);
});

test('an unknown name has no zone', () => {
  expect(timeZoneNamed('Europe')).toBeUndefined();
});

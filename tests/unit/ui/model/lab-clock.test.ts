import { describe, expect, test } from 'vitest';
import { ageText, clockText, dateText, groupedNumber, rateText } from '../../../../src/ui/model/lab-clock.ts';

describe('lab time', () => {
  test('is told in UTC, in figures of one width', () => {
    expect(clockText(Date.UTC(2026, 0, 5, 3, 4, 9, 999))).toBe('03:04:09');
    expect(dateText(Date.UTC(2026, 0, 5, 23, 0, 0))).toBe('2026-01-05 23:00:00 UTC');
  });

  test.each([
    [-5, '0s'],
    [45_900, '45s'],
    [119_000, '119s'],
    [134_000, '2m14s'],
    [180_000, '3m'],
    [12 * 60_000, '12m'],
    [185 * 60_000, '3h5m'],
    [9 * 3_600_000 + 60_000, '9h'],
    [50 * 3_600_000, '2d2h'],
  ])('an age of %d ms reads %s', (ms, text) => {
    expect(ageText(ms)).toBe(text);
  });

  test('rates and large numbers are short', () => {
    expect([rateText(1), rateText(0.05), rateText(57.6), rateText(4.256)]).toEqual(['1×', '0.05×', '58×', '4.26×']);
    expect([groupedNumber(7), groupedNumber(1_207), groupedNumber(1_234_567)]).toEqual(['7', '1\u202f207', '1\u202f234\u202f567']);
  });
});

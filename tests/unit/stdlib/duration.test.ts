import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { formatDuration, humanDuration, parseDuration, parseTimeSpan, tryParseDuration } from '#stdlib';
import { DurationError } from '../../../src/stdlib/duration.ts';

const second = 1000;
const minute = 60 * second;
const hour = 60 * minute;
const day = 24 * hour;

describe('durations', () => {
  test.each([
    [-5 * second, '<invalid>'],
    [-1 * second, '0s'],
    [0, '0s'],
    [5 * second, '5s'],
    [119 * second, '119s'],
    [2 * minute, '2m'],
    [150 * second, '2m30s'],
    [10 * minute + 5 * second, '10m'],
    [179 * minute, '179m'],
    [3 * hour, '3h'],
    [3 * hour + 5 * minute, '3h5m'],
    [8 * hour + 5 * minute, '8h'],
    [47 * hour, '47h'],
    [48 * hour, '2d'],
    [4 * day + 2 * hour, '4d2h'],
    [8 * day + 2 * hour, '8d'],
    [400 * day, '400d'],
    [2 * 365 * day + 30 * day, '2y30d'],
    [9 * 365 * day, '9y'],
  ])('%i ms of age are shown as %s', (ms, text) => {
    expect(humanDuration(ms)).toBe(text);
  });
  test.each([
    [0, '0s'],
    [90_000, '1m30s'],
    [1500, '1.5s'],
    [100, '100ms'],
    [0.5, '500µs'],
    [hour, '1h0m0s'],
    [-1000, '-1s'],
    [1.234567, '1.234567ms'],
    [0.0005, '500ns'],
    [3_661_000, '1h1m1s'],
    [2 * minute, '2m0s'],
    [8760 * hour + 10_500, '8760h0m10.5s'],
  ])('%d ms are written %s as Go does', (ms, text) => {
    expect(formatDuration(ms)).toBe(text);
    expect(parseDuration(text)).toBe(ms);
  });
  test.each([
    ['x', 'time: invalid duration "x"'],
    ['', 'time: invalid duration ""'],
    ['5', 'time: missing unit in duration "5"'],
    ['5y', 'time: unknown unit "y" in duration "5y"'],
    ['5constructor', 'time: unknown unit "constructor" in duration "5constructor"'],
    ['1h.', 'time: invalid duration "1h."'],
    ['-', 'time: invalid duration "-"'],
    ['2562048h', 'time: invalid duration "2562048h"'],
  ])('"%s" is refused as Go does', (text, message) => {
    expect(() => parseDuration(text)).toThrow(message);
  });
});

describe('time spans of systemd', () => {
  test.each([
    ['10', 10 * second],
    ['1min 30s', 90 * second],
    ['1hour', hour],
    ['2 days', 2 * day],
    ['4d2h', 4 * day + 2 * hour],
    ['banana', undefined],
    ['5 parsecs', undefined],
    ['', undefined],
  ])('"%s" is %s ms', (text, ms) => {
    expect(parseTimeSpan(text)).toBe(ms);
  });
});

describe('for any input', () => {
  const seeded = { seed: 1, numRuns: 3000 };
  const pieces = ['0', '1', '99', '9'.repeat(400), '.', '-', '+', ' ', 'h', 'm', 's', 'ms', 'µs', 'd', 'e', '__proto__', 'toString'];
  const texts = fc.oneof(fc.string({ unit: 'binary' }), fc.string({ unit: fc.constantFrom(...pieces), maxLength: 8 }));

  test('a reader returns a finite number or refuses the text in its own way', async () => {
    await fc.assert(
      fc.property(texts, (text) => {
        if (tryParseDuration(text) === undefined) expect(() => parseDuration(text)).toThrow(DurationError);
        else expect(Number.isFinite(parseDuration(text))).toBe(true);
        expect(Number.isFinite(parseTimeSpan(text) ?? 0)).toBe(true);
      }),
      seeded,
    );
  });

  test('a formatted duration is read back as the same duration', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: -1e12, max: 1e12 }), (ms) => {
        expect(parseDuration(formatDuration(ms))).toBeCloseTo(ms, 3);
      }),
      seeded,
    );
  });

  test('the time to read grows no faster than the text', () => {
    expect(parseDuration('1s'.repeat(500_000))).toBe(500_000 * second);
    expect(tryParseDuration(`${'1'.repeat(1_000_000)}x`)).toBeUndefined();
    expect(parseTimeSpan(`1${' '.repeat(1_000_000)}!`)).toBeUndefined();
  });
});

import { describe, expect, test } from 'vitest';
import { ageOf, canonicalMicroTime, canonicalTime, formatMicroTime, formatTime, parseTime } from '#apimachinery';

describe('times', () => {
  test('are written in UTC with seconds or microseconds, and read back', () => {
    const ms = Date.parse('2026-01-02T03:04:05.678Z');
    expect(formatTime(ms)).toBe('2026-01-02T03:04:05Z');
    expect(formatMicroTime(ms)).toBe('2026-01-02T03:04:05.678000Z');
    expect(parseTime('2026-01-02T03:04:05.678000Z')).toBe(ms);
    expect(parseTime('2026-01-02T05:04:05+02:00')).toBe(Date.parse('2026-01-02T03:04:05Z'));
    expect(() => parseTime('yesterday')).toThrow(
      'parsing time "yesterday" as "2006-01-02T15:04:05Z07:00": cannot parse "yesterday" as "2006"',
    );
    expect(ageOf(undefined, ms)).toBe('<unknown>');
  });
  test.each([
    ['2026-12-18T17:38:12+00:00', '2026-12-18T17:38:12Z'],
    ['2026-12-18T17:38:12.999Z', '2026-12-18T17:38:12Z'],
    ['2026-12-18T17:38:12,5+05:30', '2026-12-18T12:08:12Z'],
    ['2024-02-29T23:59:59-01:00', '2024-03-01T00:59:59Z'],
  ])('%s is stored as %s', (text, stored) => {
    expect(canonicalTime(text)).toBe(stored);
  });
  test('microseconds are kept to the last, and must be there', () => {
    expect(canonicalMicroTime('2026-12-18T18:38:12.123456789+01:00')).toBe('2026-12-18T17:38:12.123456Z');
    expect(() => canonicalMicroTime('2026-12-18T17:38:12Z')).toThrow(
      'parsing time "2026-12-18T17:38:12Z" as "2006-01-02T15:04:05.000000Z07:00": cannot parse "Z" as ".000000"',
    );
  });
  test.each([
    ['2026-12-18', ' as "2006-01-02T15:04:05Z07:00": cannot parse "" as "T"'],
    ['2026-12-18t17:38:12z', ' as "2006-01-02T15:04:05Z07:00": cannot parse "t17:38:12z" as "T"'],
    ['2026-12-18T17:38:12', ' as "2006-01-02T15:04:05Z07:00": cannot parse "" as "Z07:00"'],
    ['2026-13-18T17:38:12Z', ': month out of range'],
    ['2026-02-30T17:38:12Z', ': day out of range'],
    ['2026-12-18T24:00:00Z', ': hour out of range'],
    ['2026-12-18T17:38:12Zulu', ': extra text: "ulu"'],
  ])('%s is refused as Go does', (text, message) => {
    expect(() => canonicalTime(text)).toThrow(`parsing time "${text}"${message}`);
  });
});

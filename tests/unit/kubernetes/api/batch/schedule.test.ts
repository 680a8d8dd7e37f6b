import { describe, expect, it, test, vi } from 'vitest';
import { nextTime, parseSchedule } from '#api';

it.each([
  ['*/5', [1, 6, 11]],
  ['FEB-apr,12', [2, 3, 4, 12]],
  ['1,,3,', [1, 3]],
  ['8/2', [8, 10, 12]],
  ['?--/6', [1, 7]],
])('reads the months %s', (text, months) => {
  expect(parseSchedule(`* * * ${text} *`).schedule?.fields?.[3]).toEqual({ values: new Set(months), isStar: false });
});

it.each([
  ['x-2-3', 'failed to parse int from x'],
  ['1-x-3', 'too many hyphens'],
  ['1-x//', 'failed to parse int from x'],
  ['0//', 'too many slashes'],
  ['*/jan', 'failed to parse int from jan'],
  ['0-13', 'below minimum (1)'],
  ['13', 'above maximum (12)'],
  ['13/0', 'beyond end of range (12)'],
  ['*/0,x', 'positive number: */0'],
])('refuses the months %s', (text, error) => {
  expect(parseSchedule(`* * * ${text} *`).error).toContain(error);
});

it.each([', * 1 1 *', '* , 1 1 *'])("doesn't search for the next time of %s", (text) => {
  const zone = vi.fn(() => 0);
  expect(nextTime(parseSchedule(text).schedule!, 0, zone)).toBeUndefined();
  expect(zone.mock.calls.length).toBe(0);
});

const next = (schedule: string, after: string): string | undefined => {
  const found = parseSchedule(schedule).schedule;
  const ms = found && nextTime(found, Date.parse(after));
  return ms === undefined ? undefined : new Date(ms).toISOString().slice(0, 19);
};

describe('a schedule in cron form', () => {
  test.each([
    ['*/5 * * * *', '2026-01-01T00:00:00Z', '2026-01-01T00:05:00'],
    ['*/5 * * * *', '2026-01-01T23:57:30Z', '2026-01-02T00:00:00'],
    ['0 9-17/4 * * mon-fri', '2026-01-02T13:30:00Z', '2026-01-02T17:00:00'],
    ['0 9 * * 1', '2026-01-02T13:30:00Z', '2026-01-05T09:00:00'],
    ['30 6 29 feb *', '2026-01-01T00:00:00Z', '2028-02-29T06:30:00'],
    // Either day is enough when both are given.
    ['0 0 13 * fri', '2026-01-01T00:00:00Z', '2026-01-02T00:00:00'],
    ['@monthly', '2026-01-31T00:00:00Z', '2026-02-01T00:00:00'],
    ['@every 90s', '2026-01-01T00:00:10Z', '2026-01-01T00:01:40'],
  ])('%s comes after %s at %s', (schedule, after, at) => {
    expect(next(schedule, after)).toBe(at);
  });
  test('that no day fits never comes', () => {
    expect(next('0 0 31 2 *', '2026-01-01T00:00:00Z')).toBeUndefined();
  });
  test.each([
    ['* * * *', 'expected exactly 5 fields, found 4: [* * * *]'],
    ['61 * * * *', 'end of range (61) above maximum (59): 61'],
    ['* * 5-3 * *', 'beginning of range (5) beyond end of range (3): 5-3'],
    ['*/0 * * * *', 'step of range should be a positive number: */0'],
    ['@often', 'unrecognized descriptor: @often'],
    ['x * * * *', 'failed to parse int from x: strconv.Atoi: parsing "x": invalid syntax'],
  ])('%s is refused: %s', (schedule, error) => {
    expect(parseSchedule(schedule).error).toBe(error);
  });
});

import { expect, it, vi } from 'vitest';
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

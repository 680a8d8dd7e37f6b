import { expect, test } from 'vitest';
import {
  dateAndTime,
  fileNameTime,
  gnuFullTime,
  goLogTime,
  isoNanoseconds,
  isoSeconds,
  timeOfDay,
} from '../../../src/stdlib/timestamps.ts';

// The fraction is close to the next second, so a format that rounded it would fail.
const TIME_MS = Date.UTC(2006, 0, 2, 15, 4, 5, 987);

test.each([
  ['2006-01-02T15:04:05Z', isoSeconds],
  ['2006-01-02T15:04:05.987000000Z', isoNanoseconds],
  ['2006-01-02 15:04:05', dateAndTime],
  ['15:04:05', timeOfDay],
  ['2006/01/02 15:04:05', goLogTime],
  ['2006-01-02-15-04-05', fileNameTime],
  ['2006-01-02 15:04:05.987000000 +0000', gnuFullTime],
])('formats a time as %s', (expected, format) => expect(format(TIME_MS)).toBe(expected));

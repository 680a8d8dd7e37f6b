import { expect, test } from 'vitest';
import { humanDuration, shortHumanDuration } from '../../../src/stdlib/age.ts';

const DAY = 86_400;

test.each([
  [-2, '<invalid>', '<invalid>'],
  [-1.9, '0s', '0s'],
  [119.9, '119s', '1m'],
  [599, '9m59s', '9m'],
  [DAY - 1, '23h', '23h'],
  [8 * DAY - 1, '7d23h', '7d'],
  [729 * DAY, '729d', '1y'],
  [730 * DAY, '2y', '2y'],
])('%d seconds are %s, or %s for short', (seconds, long, short) => {
  expect([humanDuration(seconds * 1_000), shortHumanDuration(seconds * 1_000)]).toEqual([long, short]);
});

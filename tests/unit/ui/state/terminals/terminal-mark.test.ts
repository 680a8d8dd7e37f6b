import { expect, it } from 'vitest';
import { badgeText } from '../../../../../src/ui/state/terminals/terminal-mark.ts';

it.each([
  [[9, 0], '2,1'],
  [[0, 5, 9], '1–3'],
  [[0, 9, 5], '1,3,2'],
])('gives marks at the columns %j the badge %s', (starts, text) => {
  expect(badgeText(starts.map((start, at) => ({ start, number: at + 1 })))).toBe(text);
});

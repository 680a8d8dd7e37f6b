/** The end of a help text, which names what the lab refuses or ignores. */
import { expect, it } from 'vitest';
import { limitsHelp, withDashes } from '#stdlib';

it.each([
  [[], [], ''],
  [['f', 'force'], [], '\nNot supported in the lab:\n  -f, --force\n'],
  [[], ['v'], '\nNo effect in the lab:\n  -v\n'],
  [['f'], ['v'], '\nNot supported in the lab:\n  -f\n\nNo effect in the lab:\n  -v\n'],
])('lists the refused flags %j and the ignored flags %j', (refused, ignored, text) => {
  expect(limitsHelp(refused.map(withDashes), ignored.map(withDashes))).toBe(text);
});

it('breaks a long list between its entries, within 80 columns', () => {
  const names = Array.from({ length: 40 }, (_, index) => `-o format-${index}`);
  const lines = limitsHelp(names).trim().split('\n').slice(1);
  expect(lines.filter((line) => line.length > 80)).toEqual([]);
  expect(lines.flatMap((line) => line.trim().split(/, ?/)).filter(Boolean)).toEqual(names);
});

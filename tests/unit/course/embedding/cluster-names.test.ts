import { expect, test } from 'vitest';
import { matchElements, type Entry } from '../../../../src/course/embedding/cluster-names.ts';

/** Visits each version of a page, and returns the last one's cluster numbers. An element's digits are its heading, text and attributes. */
function numbersAfter(versions: string): string {
  let entries: Entry[] = [];
  for (const version of versions.split(', ')) {
    const seen = version
      .split(' ')
      .map((digits) => ({ heading: Number(digits[0]), text: Number(digits[1]), attributes: Number(digits[2]) }));
    entries = matchElements(seen, entries, []);
  }
  return entries.flatMap(({ name, isGone }) => (isGone ? [] : name.replace('lab-', ''))).join(' ');
}

test.each([
  ['a first visit numbers them in order', '111 121 232', '1 2 3'],
  ['twins keep their order', '111 111, 111 111', '1 2'],
  ['one added above gets a new cluster', '111 121, 191 111 121', '3 1 2'],
  ['that holds at the next visit too', '111, 191 111, 191 111', '2 1'],
  ['moved ones keep theirs', '111 221, 221 111', '2 1'],
  ['so does one below a removed one', '111 221, 221', '2'],
  ['so does one with a new text and new attributes', '111 222, 333 111 288', '3 1 2'],
  ['a new one doesn’t get a removed one’s', '111 221, 221, 221 331', '2 3'],
  ['one that returns has its own again', '111 221, 221, 111 221', '1 2'],
  ['another page at the same URL is numbered in order', '111, 222 331', '1 2'],
])('%s', (_name, versions, numbers) => {
  expect(numbersAfter(versions)).toBe(numbers);
});

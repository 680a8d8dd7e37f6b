/** Stored logs hold these sums, so the quick way has to give what the plain one does. */
import { hashText, hashTexts } from '#host';
import { expect, it } from 'vitest';

it.each([0, 1, 3_000])('hashes texts of %i repeats as one after the other', (count) => {
  for (const piece of ['a"', 'ü', '😀', '\ud800']) {
    const texts = ['2:n:', piece.repeat(count), 'end'];
    expect(hashTexts(texts, 5)).toBe(texts.reduce((sum, text) => hashText(text, sum), 5));
  }
});

/** Stored logs hold these sums, so they may never change. */
import { hashText, hashTexts } from '#host';
import { expect, it } from 'vitest';

it('gives the published values of FNV-1a', () => {
  expect(['', 'a', 'foobar'].map((text) => hashText(text))).toEqual([0x811c9dc5, 0xe40c292c, 0xbf9cf968]);
});

it.each([0, 1, 3_000])('hashes texts of %i repeats by their UTF-16 units, one after the other', (count) => {
  for (const piece of ['a"', 'ü', '😀', '\ud800']) {
    const texts = ['2:n:', piece.repeat(count), 'end'];
    const units = texts.join('').split('');
    const sum = units.reduce((hash, unit) => BigInt.asUintN(32, (hash ^ BigInt(unit.charCodeAt(0))) * 16_777_619n), 5n);
    expect(hashTexts(texts, 5)).toBe(Number(sum));
  }
});

// @ts-check
/** Reads `SAMPLE`, the one setting that decides which of the sampled cases run. tests/sample.ts applies it. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../paths.mjs';

/**
 * The default is in a committed file, so the same tree always runs the same tests.
 *
 * @param {string | undefined} setting
 * @returns {number | 'all'}
 */
export function readSample(setting, checkout = root) {
  const text = setting || readFileSync(join(checkout, 'tests/sample-number.txt'), 'utf8').trim();
  if (text === 'all') return text;
  if (!/^\d{1,9}$/.test(text)) throw new Error(`SAMPLE takes a whole number or "all", not "${text}".`);
  return Number(text);
}

/**
 * Takes one item in `oneIn`. Any `oneIn` consecutive samples together take every item once.
 *
 * @type {(position: number, oneIn: number, sample: number | 'all') => boolean}
 */
export const isChosen = (position, oneIn, sample) => sample === 'all' || (position + sample) % oneIn === 0;

// @ts-check
/** Reads `SAMPLE`, the one setting that decides which of the sampled cases run. tests/sample.ts applies it. */
import { spawnSync } from 'node:child_process';
import { root } from '../paths.mjs';

/**
 * The default is the number of commits, so consecutive commits take consecutive samples. Without git, it's 0.
 *
 * @param {string | undefined} setting
 * @returns {number | 'all'}
 */
export function readSample(setting, checkout = root) {
  if (!setting) return Number(spawnSync('git', ['rev-list', '--count', 'HEAD'], { cwd: checkout, encoding: 'utf8' }).stdout ?? 0);
  if (setting === 'all') return setting;
  if (!/^\d{1,9}$/.test(setting)) throw new Error(`SAMPLE takes a whole number or "all", not "${setting}".`);
  return Number(setting);
}

/**
 * Takes one item in `oneIn`. Any `oneIn` consecutive samples together take every item once.
 *
 * @type {(position: number, oneIn: number, sample: number | 'all') => boolean}
 */
export const isChosen = (position, oneIn, sample) => sample === 'all' || (position + sample) % oneIn === 0;

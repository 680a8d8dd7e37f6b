// @ts-check
/** Lists the programs that tests need. The runner installs none of them. */
import { spawnSync } from 'node:child_process';
import { findChromium, findFirefox, findWebKit } from '../chromium.mjs';

/**
 * @typedef {object} Program
 * @property {string} name
 * @property {() => unknown} find
 * @property {string} advice It says how to get the program.
 */

/** @type {(command: string) => string | undefined} */
const versionOf = (command) => spawnSync(command, ['--version'], { encoding: 'utf8' }).stdout || undefined;

/** @type {Program} */
export const CHROMIUM = {
  name: 'Chromium',
  find: findChromium,
  advice: 'install Chromium, Google Chrome or Microsoft Edge, or set CHROME_PATH to one of them',
};

/** @type {Program[]} */
export const FULL_SUITE_PROGRAMS = [
  CHROMIUM,
  { name: 'Firefox', find: findFirefox, advice: 'install Firefox, or set FIREFOX_PATH' },
  { name: 'WebKitGTK', find: findWebKit, advice: 'install webkit2gtk-driver and xvfb on Linux' },
  { name: 'Python', find: () => versionOf('python3'), advice: 'put python3 on the PATH' },
];

/**
 * A missing program gets advice. In CI it's a failure, because nobody would notice the skipped tests there.
 *
 * @type {(missing: Program[], isCI: boolean, command: string) => import('./results.mjs').Result}
 */
export function resultOfMissing(missing, isCI, command) {
  const advice = missing.map(({ name, advice }) => `${name} wasn't found, so its tests were skipped. To run them, ${advice}.`);
  const failed = isCI ? missing.map(({ name }) => ({ name: `${name} is missing`, message: 'CI must run every test.', command })) : [];
  return { passed: 0, failed, skipped: [], advice };
}

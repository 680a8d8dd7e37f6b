// @ts-check
/** Lists the programs that tests need, and installs the missing ones where that's possible: as root, with apt-get. */
import { spawnSync } from 'node:child_process';
import { findChromium, findFirefox, findHeadlessShell, findWebKit } from '../chromium.mjs';

/**
 * @typedef {object} Program
 * @property {string} name
 * @property {() => unknown} find
 * @property {string[]} packages These are Debian's names.
 * @property {string} [advice] It says how to get the program. No test depends on a program without it.
 */

/** @type {(command: string) => boolean} */
const canRun = (command) => spawnSync(command, ['--version']).status === 0;

/** @type {Program} */
export const CHROMIUM = {
  name: 'Chromium',
  find: findChromium,
  packages: ['chromium'],
  advice: 'install Chromium, Google Chrome or Microsoft Edge, or set CHROME_PATH to one of them',
};

/** @type {Program[]} */
export const FULL_SUITE_PROGRAMS = [
  CHROMIUM,
  {
    name: "Chromium's headless shell",
    find: () => process.env['CHROME_PATH'] || findHeadlessShell(),
    packages: ['chromium-headless-shell'],
  },
  // A bare Debian has none of the page's fonts. Its fallback is much wider than what any phone shows.
  {
    name: 'the font Noto Sans',
    find: () => spawnSync('fc-list', ['-q', 'Noto Sans']).status === 0,
    packages: ['fonts-noto-core', 'fontconfig'],
  },
  { name: 'Firefox', find: findFirefox, packages: ['firefox-esr'], advice: 'install Firefox, or set FIREFOX_PATH' },
  { name: 'WebKitGTK', find: findWebKit, packages: ['webkit2gtk-driver', 'xvfb'], advice: 'install webkit2gtk-driver and xvfb on Linux' },
  { name: 'Python', find: () => canRun('python3'), packages: ['python3'], advice: 'put python3 on the PATH' },
];

const APT = {
  isAvailable: () => process.getuid?.() === 0 && canRun('apt-get'),
  /** @type {(packages: string[]) => void} */
  install(packages) {
    const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' };
    for (const args of [['update'], ['-y', 'install', '--no-install-recommends', ...packages]])
      spawnSync('apt-get', ['-qq', ...args], { stdio: ['ignore', 'ignore', 'inherit'], env });
  },
};

/**
 * Returns the needed programs that are still missing afterwards.
 *
 * @type {(programs: Program[], print: (line: string) => void, installer?: typeof APT) => Program[]}
 */
export function installMissing(programs, print, installer = APT) {
  for (const { name, find, packages } of programs) {
    if (find() || !installer.isAvailable()) continue;
    print(`The tests use ${name}, which is missing. Installing ${packages.join(' and ')} with apt-get …`);
    installer.install(packages);
  }
  return programs.filter(({ find, advice }) => advice && !find());
}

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

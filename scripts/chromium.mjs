/**
 * Finds the browsers that tests and the headless lab drive: a Chromium, a Firefox and a WebKitGTK that are already on this machine.
 * Nothing is ever downloaded from a browser vendor.
 */
import { accessSync, constants } from 'node:fs';
import { delimiter, join } from 'node:path';

/** Flags for every Chromium that is driven by a test: no graphics card, no traffic of the browser's own. */
export const chromiumArgs = [
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
];

const chromiumNames = ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable', 'chrome', 'microsoft-edge'];
const chromiumPaths = [
  '/snap/bin/chromium',
  '/usr/lib/chromium/chromium',
  '/opt/google/chrome/chrome',
  '/Applications/Chromium.app/Contents/MacOS/Chromium',
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  'C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe',
  'C:\\Program Files (x86)\\Google\\Chrome\\Application\\chrome.exe',
  'C:\\Program Files (x86)\\Microsoft\\Edge\\Application\\msedge.exe',
];
const firefoxNames = ['firefox-esr', 'firefox'];
const firefoxPaths = ['/Applications/Firefox.app/Contents/MacOS/firefox', 'C:\\Program Files\\Mozilla Firefox\\firefox.exe'];

function canRun(path) {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch (error) {
    if (error.code === 'ENOENT' || error.code === 'EACCES' || error.code === 'ENOTDIR') return false;
    throw error;
  }
}

function find(names, paths) {
  const folders = (process.env.PATH ?? '').split(delimiter).filter(Boolean);
  return [...names.flatMap((name) => folders.map((folder) => join(folder, name))), ...paths].find(canRun);
}

function named(variable) {
  const path = process.env[variable];
  if (!path || canRun(path)) return path || undefined;
  console.warn(`${variable} is "${path}", but no program can be started there; looking in the usual places.`);
  return undefined;
}

/** The path of a Chromium that can be started, or undefined. CHROME_PATH comes first, then the system's usual names and places. */
export function findChromium() {
  return named('CHROME_PATH') ?? find(chromiumNames, chromiumPaths);
}

/** Chromium without its windows, which starts in a fifth of the time; undefined where there is none, or CHROME_PATH names a browser. */
export function findHeadlessShell() {
  return named('CHROME_PATH') ? undefined : find(['chromium-headless-shell', 'chrome-headless-shell'], []);
}

/** The path of a Firefox that can be started (FIREFOX_PATH, then the usual places), or undefined. */
export function findFirefox() {
  return named('FIREFOX_PATH') ?? find(firefoxNames, firefoxPaths);
}

/** WebKitGTK's WebDriver server (WEBKIT_DRIVER_PATH, then the PATH) and the X server that it needs; undefined where one is missing. */
export function findWebKit() {
  const [driver, xvfb] = [findWebKitDriver(), findXvfb()];
  return driver && xvfb ? { driver, xvfb } : undefined;
}

const findWebKitDriver = () => named('WEBKIT_DRIVER_PATH') ?? find(['WebKitWebDriver'], []);
const findXvfb = () => find(['Xvfb'], []);

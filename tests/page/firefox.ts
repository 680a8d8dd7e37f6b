/** A real Firefox, driven over WebDriver BiDi. */
import puppeteer, { type Browser, type Page } from 'puppeteer-core';
import { findFirefox } from '../../scripts/chromium.mjs';
import { PATIENCE_MS } from './lab-page.ts';

/** The browser's path; undefined where there is none, in which case its tests skip themselves with `describe.skipIf(!firefoxPath)`. */
export const firefoxPath = findFirefox();

if (!firefoxPath) console.warn('No Firefox was found (Debian: apt-get install firefox-esr, or set FIREFOX_PATH): its tests are skipped.');

/** Starts a headless Firefox with a fresh profile, without animations or spare processes. The caller closes it. */
export function launchFirefox(): Promise<Browser> {
  if (!firefoxPath) throw new Error('There is no Firefox on this machine.');
  return puppeteer.launch({
    browser: 'firefox',
    executablePath: firefoxPath,
    headless: true,
    timeout: PATIENCE_MS,
    protocol: 'webDriverBiDi',
    extraPrefsFirefox: { 'intl.accept_languages': 'en-US, en', 'ui.prefersReducedMotion': 1, 'dom.ipc.processPrelaunch.enabled': false },
  });
}

/** Opens a tab whose waits allow for a busy computer. Puppeteer's own limit is 30 seconds. */
export async function newTab(browser: Browser): Promise<Page> {
  const page = await browser.newPage();
  page.setDefaultTimeout(PATIENCE_MS);
  return page;
}

/**
 * A real Chromium with a persistent profile, so that IndexedDB outlives a reload, a crash and the browser itself.
 * The profile is a new temporary folder; close() keeps it for the next launch, remove() deletes it.
 */
import { existsSync, statfsSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium, type BrowserContext, type Page } from 'playwright';
import { chromiumArgs, findChromium, findHeadlessShell } from '../../scripts/chromium.mjs';

/** If there is no browser, the runner skips the page tests. */
export const browserPath = findChromium();

/** Benchmarks and pictures are of the browser that people have. */
const isTest = process.env['VITEST'] !== undefined;
export const lightPath = (isTest && findHeadlessShell()) || browserPath;

/** A test's workers live for seconds, so most optimizing and many garbage collections wouldn't pay off. */
const TIERING_FLAGS = '--invocation-count-for-maglev=4000 --invocation-count-for-turbofan=50000';
const HEAP_FLAGS = '--min-semi-space-size=16 --initial-old-space-size=256 --no-memory-reducer --single-threaded-gc --expose-gc';
export const ENGINE_ARGS = isTest ? [`--js-flags=${TIERING_FLAGS} ${HEAP_FLAGS}`] : [];

/**
 * An init script that keeps the page from prefetching its machines' lazy code, which takes a third of a page load's CPU time. Machines still
 * load what they use. It leaves a sandboxed frame alone, because there all code comes from the page.
 */
export const SKIP_PREFETCH = `if (window.origin !== 'null') window.Worker &&= class extends Worker {
  constructor(...args) {
    super(...args);
    this.addEventListener('message', ({ data }) => data?.lazyFiles?.splice(0));
  }
};`;

const RAM_DISK = '/dev/shm';

/** A container's RAM disk may have only 64 MiB. */
function hasLargeRamDisk(): boolean {
  if (!existsSync(RAM_DISK)) return false;
  const { bavail, bsize } = statfsSync(RAM_DISK);
  return bavail * bsize > 4 * 2 ** 30;
}

/** Holds profiles and Chromium's shared memory. A real disk costs a tenth of a test's CPU time, so only benchmarks prefer it. */
const TMPDIR = isTest && hasLargeRamDisk() ? RAM_DISK : tmpdir();

/** How long a click or a wait may take: a bound for what hangs, on a machine that is busy with other tests. */
const ACTION_LIMIT_MS = 120_000;

/** Pass `withoutDefaults` to drop Playwright's own flags (they switch off the throttling of hidden tabs). */
export interface LaunchOptions {
  args?: readonly string[];
  withoutDefaults?: boolean;
  /** For what the headless shell lacks: settings of a profile, installing a site. */
  wholeBrowser?: boolean;
  /** Animations, which cost much without a graphics card; in tests only where asked for. */
  motion?: boolean;
  /** Without this, a test's browser doesn't report its memory, like Firefox. The page then starts no cluster for the next lesson. */
  reportsMemory?: boolean;
  viewport?: { width: number; height: number } | null;
  colorScheme?: 'dark' | 'light';
  /** What the browser's user reads: `de-AT`. */
  locale?: string;
  /** Blocked unless asked for: one fetches the whole build, and answers before a test's routes do. */
  serviceWorkers?: 'allow' | 'block';
  /** Whether the page prefetches its machines' lazy code. In tests, it does so by default only if service workers are allowed. */
  prefetchesCode?: boolean;
}

export interface Profile {
  readonly folder: string;
  /** Starts a browser on this profile. Only one may run at a time. */
  launch(options?: LaunchOptions): Promise<{ context: BrowserContext; page: Page }>;
  remove(): Promise<void>;
}

/** A new, empty profile. */
export async function createProfile(): Promise<Profile> {
  const folder = await mkdtemp(join(TMPDIR, 'tabernetes-profile-'));
  return {
    folder,
    async launch({
      args = [],
      withoutDefaults = false,
      wholeBrowser = false,
      motion = !isTest,
      reportsMemory = !isTest,
      viewport = { width: 1280, height: 800 },
      colorScheme,
      locale = 'en-US',
      serviceWorkers = 'block',
      prefetchesCode = !isTest || serviceWorkers === 'allow',
    }: LaunchOptions = {}) {
      const context = await chromium.launchPersistentContext(folder, {
        executablePath: wholeBrowser ? browserPath : lightPath,
        args: [...chromiumArgs, ...ENGINE_ARGS, ...args],
        env: { ...process.env, TMPDIR },
        ignoreDefaultArgs: withoutDefaults
          ? ['--disable-background-timer-throttling', '--disable-backgrounding-occluded-windows', '--disable-renderer-backgrounding']
          : [],
        viewport,
        colorScheme,
        locale,
        serviceWorkers,
        reducedMotion: motion ? 'no-preference' : 'reduce',
      });
      if (!reportsMemory) await context.addInitScript('delete Navigator.prototype.deviceMemory');
      if (!prefetchesCode) await context.addInitScript(SKIP_PREFETCH);
      context.setDefaultTimeout(ACTION_LIMIT_MS);
      return { context, page: context.pages()[0] ?? (await context.newPage()) };
    },
    remove: () => rm(folder, { recursive: true, force: true, maxRetries: 5, retryDelay: 200 }),
  };
}

/** It matches `downloads/HOST/PATH` on a test's own server. None of the lab's own files has such a path. */
const SITE_LOOKUP = /^http:\/\/(?:127\.0\.0\.1|localhost):\d+\/(?:[^?]*\/)?downloads\/[\w-]+(?:\.[\w-]+)+\//;

/** What a page must not do in any test: errors nobody caught, and errors printed to the console. The list grows as they happen. */
export function collectErrors(page: Page): string[] {
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(`uncaught: ${error.message}`));
  page.on('console', (message) => {
    // The page looks on its own site for the file of every outside URL, and the browser logs each miss.
    const isMissingDownload = SITE_LOOKUP.test(message.location().url) && message.text().includes('status of 404');
    if (message.type() === 'error' && !isMissingDownload) errors.push(`console: ${message.text()}`);
  });
  return errors;
}

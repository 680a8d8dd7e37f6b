/**
 * How the lab is built (one page, ES workers, any static path) and how its tests are grouped.
 * Tests in Node: `node` (units, architecture rules, gates), `vectors`, `simulation`. In a real Chromium: `browser` (code that runs
 * inside the browser) and `page` (Node drives the built lab in a persistent profile, so that reloads and crashes are real).
 */
import { svelte } from '@sveltejs/vite-plugin-svelte';
import { playwright } from '@vitest/browser-playwright';
import { defineConfig, type Plugin, type TestProjectInlineConfiguration } from 'vitest/config';
import { BaseSequencer, type ProjectConfig, type TestSpecification } from 'vitest/node';
import { chromiumArgs, findChromium, findHeadlessShell } from './scripts/chromium.mjs';
import { apiDescriptions } from './scripts/api-descriptions.mjs';
import { scriptsInAscii } from './scripts/ascii.mjs';
import { bridgePlugin } from './scripts/bridge-plugin.ts';
import { BUNDLER_CHECKS } from './scripts/bundler-checks.mjs';
import { cleanUrls } from './scripts/clean-urls.mjs';
import { compiledSources } from './scripts/compiled-sources.mjs';
import { elementScript } from './scripts/element.mjs';
import { STARTUP_FLAGS } from './src/command/engine-flags.mjs';
import { figureHeads } from './scripts/figure-heads/plugin.ts';
import { builtGuides } from './scripts/guides/plugin.ts';
import { lazyImports } from './scripts/lazy-imports.mjs';
import { worksOffline } from './scripts/offline.mjs';
import { preparedClusters } from './scripts/prepared/plugin.ts';
import { stillHeads } from './scripts/still-heads.ts';
import { CORES } from './scripts/testing/cores.mjs';
import { PROJECTS } from './scripts/testing/selection.mjs';
import { workersInOneBuild } from './scripts/workers.mjs';

/** Test files share their modules, which hold no state. Loading them again for each file would triple the unit tests' time. */
const IN_NODE = { environment: 'node', isolate: false, execArgv: STARTUP_FLAGS, setupFiles: 'tests/cpu-time.ts' } as const;

/** These only catch a test that hangs, even on a slow and busy computer. No test sets a shorter one. */
const TIMEOUTS = { testTimeout: 480_000, hookTimeout: 480_000, expect: { poll: { timeout: 120_000, interval: 100 } } } as const;

const filesOf = (name: keyof typeof PROJECTS): string[] => PROJECTS[name].map((folder) => `tests/${folder}/**/*.test.ts`);

/** Short files that run long. Vitest begins with the largest, and would leave one of these running alone at the end. */
const LONG =
  /\/((lessons|practice)\/[\w-]+|seeds|scenarios|recipes|every-step|start|unreliable-network|lost-work|build-single|failover|old-data|terminal-journey|links-and-hosting)\.test\.ts$/;

class LongFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return (await super.sort(files)).sort((one, other) => Number(LONG.test(other.moduleId)) - Number(LONG.test(one.moduleId)));
  }
}

/** The projects share this, so that a run compiles the sources at most once. */
const compiled = compiledSources();

/** Vite finds these late, so the first browser test would otherwise stop halfway to optimize them. */
const optimizeDeps = {
  include: [
    'axe-core',
    'bits-ui',
    'comlink',
    'idb',
    'lucide',
    'xstate',
    'yaml',
    're2js',
    'devalue',
    'unbash',
    'unbash/printer',
    'fflate',
    'get-east-asian-width',
    '@noble/ciphers/aes.js',
    '@noble/ciphers/utils.js',
    '@noble/curves/abstract/weierstrass.js',
    '@noble/curves/ed25519.js',
    '@noble/hashes/hmac.js',
    '@noble/hashes/sha2.js',
  ],
};

/** The projects don't use `extends`, because Vitest would then bundle and load this file again for each of them, on every start. */
function project(name: keyof typeof PROJECTS, test: ProjectConfig, ...plugins: Plugin[]): TestProjectInlineConfiguration {
  return {
    extends: false,
    plugins: [svelte(), stillHeads(), ...plugins],
    worker: { format: 'es' },
    test: {
      name,
      include: filesOf(name),
      maxWorkers: CORES,
      ...TIMEOUTS,
      // A cached test file would keep importing the compiled sources of its first run, whatever has changed in src since.
      fsModuleCache: false,
      // A failure's message is all that the runner's summary shows, so it has to hold the values.
      chaiConfig: { truncateThreshold: 1_000 },
      ...test,
    },
  };
}

/** The lazy modules that every boot loads. A group also takes what they import. */
const LAB_PARTS = /src[\\/](lab[\\/](index|fetch|file|browser[\\/]prepared-clusters)|os[\\/]host[\\/]browser[\\/]index)\.ts$/;
/** What the terminal loads with its screen. It takes keys before the lab has loaded, so it can't share the map's file, which needs the lab. */
const TERMINAL_PARTS = /[\\/]terminal[\\/](session-parts|table-width|refused-styles|spoken-output)\.ts$/;
/** The lazy modules that the map loads as soon as it's drawn. */
const FIRST_SCREEN = /[\\/](cluster-headline|time-tracks|undo-button|drill-button|cut-off-notice)\.(svelte|ts)/;
/** The small modules that a lesson, a task and a guide share. */
const STEP_PARTS = /src[\\/]ui[\\/]features[\\/]course[\\/]steps[\\/]/;

export default defineConfig({
  base: './',
  plugins: [
    apiDescriptions(),
    svelte(),
    workersInOneBuild(),
    preparedClusters(),
    stillHeads(),
    figureHeads(),
    builtGuides(),
    elementScript(),
    lazyImports(),
    scriptsInAscii(),
    bridgePlugin(),
    worksOffline(),
    cleanUrls(),
  ],
  build: {
    target: 'es2023',
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    reportCompressedSize: false,
    // In kB. The largest chunks are the lessons' texts, which load on first use.
    chunkSizeWarningLimit: 1_200,
    rolldownOptions: {
      checks: BUNDLER_CHECKS,
      // bits-ui has one entry for hundreds of components, and only those in use should be compiled.
      experimental: { lazyBarrel: true },
      output: {
        entryFileNames: 'page/[name]-[hash].js',
        chunkFileNames: 'page/[name]-[hash].js',
        // The first paint, the lab and the rest of the first screen are one file each: many small ones compress worse, and wait for each other.
        codeSplitting: {
          groups: [
            { name: 'index', tags: ['$initial'] },
            { name: 'lab', test: LAB_PARTS },
            { name: 'terminal-parts', test: TERMINAL_PARTS },
            { name: 'first-screen', test: FIRST_SCREEN },
            { name: 'step-parts', test: STEP_PARTS, minShareCount: 2, includeDependenciesRecursively: false },
          ],
        },
      },
    },
  },
  worker: { format: 'es' },
  optimizeDeps,
  test: {
    passWithNoTests: true,
    maxWorkers: CORES,
    coverage: { include: ['src/**/*.ts'], exclude: ['**/*.d.ts'], reporter: ['text-summary', 'html', 'json'], reportOnFailure: true },
    sequence: { sequencer: LongFirst },
    projects: [
      project('node', { ...IN_NODE, include: [...filesOf('node'), 'tests/tidy.test.ts'] }, compiled),
      project('vectors', IN_NODE, compiled),
      project('simulation', IN_NODE, compiled),
      {
        ...project('browser', {
          browser: {
            enabled: true,
            headless: true,
            screenshotFailures: false,
            provider: playwright({ launchOptions: { executablePath: findHeadlessShell() ?? findChromium(), args: chromiumArgs } }),
            instances: [{ browser: 'chromium' }],
          },
        }),
        optimizeDeps,
      },
      project(
        'page',
        {
          ...IN_NODE,
          globalSetup: 'tests/page/ui/fake-lab/setup.ts',
          // Page tests mostly wait for the lab, so two at a time fit on two cores.
          maxWorkers: Math.max(2, Math.floor(CORES / 2)),
          sequence: { groupOrder: 1 },
        },
        compiled,
      ),
    ],
  },
});

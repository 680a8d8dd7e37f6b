/** Builds the page over a lab of pretence into a temporary folder and serves it. */
import { existsSync, mkdirSync, mkdtempSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { svelte } from '@sveltejs/vite-plugin-svelte';
import { build, type Plugin } from 'vite';
import { inject } from 'vitest';
import { serveFolder } from '../../../scripts/static-server.mjs';

const root = fileURLToPath(new URL('../../..', import.meta.url));

/** Marks a build as whole: another file of tests may be at work on one. */
const DONE = 'done';

async function builtWith(additions: readonly Plugin[]): Promise<string> {
  const builds = join(inject('builds'), ['page', ...additions.map(({ name }) => name)].join('+'));
  mkdirSync(builds, { recursive: true });
  const done = readdirSync(builds).find((name) => existsSync(join(builds, name, DONE)));
  if (done) return join(builds, done);
  const folder = mkdtempSync(join(builds, 'build-'));
  const input = fileURLToPath(new URL('index.html', import.meta.url));
  // Without the lab's own configuration: this page has no workers to build.
  await build({
    root,
    configFile: false,
    base: './',
    plugins: [...additions, svelte()],
    logLevel: 'error',
    build: {
      outDir: folder,
      emptyOutDir: true,
      reportCompressedSize: false,
      rolldownOptions: { input, experimental: { lazyBarrel: true } },
    },
  });
  mkdirSync(join(folder, DONE));
  return folder;
}

/** Resolves to the page's address. `additions` change sources while they are built; tests with the same ones share a build. */
export async function servePretence(...additions: readonly Plugin[]): Promise<{ url: string; close(): Promise<void> }> {
  const server = await serveFolder({ folder: await builtWith(additions) });
  return { url: `${server.url}tests/page/ui/index.html`, close: () => server.close() };
}

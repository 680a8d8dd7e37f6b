/** Loads a TypeScript module of this repository into a script: bundled once (no type check), then imported. */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'vite';
import { apiDescriptions } from './api-descriptions.mjs';
import { root } from './paths.mjs';

/** Returns the module at `path`, a path from the repository's root, as one script for Node. */
export async function bundleModule(path) {
  const { output } = await build({
    root,
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    plugins: [apiDescriptions()],
    build: {
      ssr: join(root, path),
      write: false,
      target: 'node26',
      rolldownOptions: { experimental: { lazyBarrel: true }, output: { codeSplitting: false, minify: false } },
    },
  });
  return output[0].code;
}

/** The exports of the module at `path`, a path from the repository's root. */
export async function loadModule(path) {
  const folder = join(root, 'node_modules/.cache/tabernetes');
  const file = join(folder, `${path.replace(/[^a-z0-9]+/gi, '-')}-${process.pid}.mjs`);
  mkdirSync(folder, { recursive: true });
  writeFileSync(file, await bundleModule(path));
  try {
    return await import(pathToFileURL(file).href);
  } finally {
    rmSync(file, { force: true });
  }
}

/** The bridge between real clients and the cluster in a tab, ready to be given to a server. */
export async function loadBridge() {
  const { createBridgeServer } = await loadModule('src/lab/bridge/server.ts');
  return createBridgeServer();
}

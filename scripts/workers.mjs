/**
 * The workers in one build. Vite bundles each `new Worker(new URL(…))` for itself, so that every worker would carry the same
 * libraries, API and host again; here all entries are built together, and what they share is a file of its own, fetched once.
 * In the page, the URL of an entry's source becomes that of its built file. The dev server needs nothing of it.
 */
import { fork } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { getPriority, setPriority } from 'node:os';
import { basename, join } from 'node:path';
import { build } from 'vite';
import { scriptsInAscii } from './ascii.mjs';
import { BUNDLER_CHECKS } from './bundler-checks.mjs';
import { licencesOf } from './licences.mjs';
import { root } from './paths.mjs';
import { groupsOf } from './worker-groups.mjs';

/** The entries among workers/*.ts: all but what they share. */
export const workerEntries = readdirSync(join(root, 'workers'))
  .filter((name) => name.endsWith('.ts') && !name.startsWith('expose-'))
  .map((name) => basename(name, '.ts'));

/** Where a built page finds workers: pages' scripts are in page/, workers in workers/. */
const fromPage = (fileName) => `../${fileName}`;

async function bundle(entries, output) {
  const built = await build({
    root,
    configFile: false,
    logLevel: 'warn',
    publicDir: false,
    plugins: [scriptsInAscii()],
    // As for a server, because Vite then leaves `import()` as it is written.
    ssr: { noExternal: true, target: 'webworker' },
    build: {
      ssr: true,
      minify: true,
      write: false,
      target: 'es2023',
      modulePreload: false,
      reportCompressedSize: false,
      rolldownOptions: {
        checks: BUNDLER_CHECKS,
        input: Object.fromEntries(entries.map((name) => [name, join(root, `workers/${name}.ts`)])),
        preserveEntrySignatures: false,
        output: {
          ...output,
          entryFileNames: 'workers/shared/[name]-[hash].js',
          chunkFileNames: 'workers/shared/[name]-[hash].js',
          dynamicImportInCjs: false,
        },
      },
    },
  });
  return built.output.filter(({ type }) => type === 'chunk');
}

/** They run no machine and are small, so each is one file. */
const ALONE = ['clock', 'memory-disks'];

/** The chunks of all workers, as modules of a format; nothing is written. */
export async function buildWorkers(format = 'es') {
  const machines = workerEntries.filter((name) => !ALONE.includes(name));
  const codeSplitting = groupsOf(await bundle(machines, { format, minify: false }));
  return (await Promise.all([bundle(machines, { format, codeSplitting }), ...ALONE.map((name) => bundle([name], { format }))])).flat();
}

/** Resolves to what workers-bundle.mjs sends. That process prints its own warnings and errors, and ends when it's disconnected. */
function buildWorkersAside() {
  return new Promise((resolve, reject) => {
    const child = fork(join(root, 'scripts/workers-bundle.mjs'), { execArgv: [], serialization: 'advanced' });
    // The Svelte compiler takes longest and has only one thread, so this process's many threads yield to it.
    if (child.pid) setPriority(child.pid, Math.max(getPriority(), 5));
    child.on('error', reject).on('exit', () => reject(new Error("The workers couldn't be bundled.")));
    child.once('message', (result) => {
      resolve(result);
      child.disconnect();
    });
  });
}

/** Builds the workers beside the page, hands their files to the page's build, and puts their built URLs into the page. */
export function workersInOneBuild() {
  let chunks = [];
  let files = {};
  let built;
  let isSingle = false;
  return {
    name: 'workers-in-one-build',
    apply: 'build',
    enforce: 'pre',
    buildStart() {
      // The lab in one file packs its workers itself, and uses none of their addresses.
      isSingle = this.environment.config.mode === 'single';
      if (isSingle) return;
      built = buildWorkersAside().then((result) => ({ chunks, files } = result));
      // The hooks below report a failure.
      void Promise.allSettled([built]);
    },
    transform: {
      filter: { code: /new Worker\(/ },
      async handler(code) {
        await built;
        return code.replace(
          /(new Worker\()?new URL\('(?:\.\.\/)+workers\/([\w-]+)\.ts', import\.meta\.url\)/g,
          (written, starting = '', entry) => {
            if (isSingle) return `${starting}new URL('about:blank')`;
            const chunk = [...files.lean, ...files.whole].find(({ name }) => name === entry);
            if (!chunk) this.error(`there is no worker ${entry}: ${written}`);
            return `${starting}new URL(/* @vite-ignore */ '${fromPage(chunk.fileName)}', import.meta.url)`;
          },
        );
      },
    },
    async generateBundle(_options, page) {
      await built;
      this.emitFile({ type: 'asset', fileName: 'licences.txt', source: licencesOf([...Object.values(page), ...chunks]) });
      for (const file of Object.values(files).flat()) this.emitFile({ type: 'asset', fileName: file.fileName, source: file.code });
    },
  };
}

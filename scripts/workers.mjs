/**
 * The workers in one build. Vite bundles each `new Worker(new URL(…))` for itself, so that every worker would carry the same
 * libraries, API and host again; here all entries are built together, and what they share is a file of its own, fetched once.
 * Pages are built after their workers: the URL of an entry's source becomes that of its built file. The dev server needs nothing of it.
 */
import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { build } from 'vite';
import { scriptsInAscii } from './ascii.mjs';
import { licencesOf } from './licences.mjs';
import { root } from './paths.mjs';
import { withEntries } from './worker-entries.mjs';

/** The entries among workers/*.ts: all but what they share. */
export const workerEntries = readdirSync(join(root, 'workers'))
  .filter((name) => name.endsWith('.ts') && !name.startsWith('expose-'))
  .map((name) => basename(name, '.ts'));

/** Where a built page finds workers: pages' scripts are in page/, workers in workers/. */
const fromPage = (fileName) => `../${fileName}`;

/** The files of all workers, as modules of a format; nothing is written. */
export async function buildWorkers(format = 'es') {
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
        input: Object.fromEntries(workerEntries.map((name) => [name, join(root, `workers/${name}.ts`)])),
        preserveEntrySignatures: false,
        output: {
          format,
          entryFileNames: 'workers/shared/[name]-[hash].js',
          chunkFileNames: 'workers/shared/[name]-[hash].js',
          dynamicImportInCjs: false,
        },
      },
    },
  });
  return built.output;
}

/** Builds the workers before the page, hands their files to the page's build, and puts their built URLs into the page. */
export function workersInOneBuild() {
  let chunks = [];
  let files = {};
  let isSingle = false;
  return {
    name: 'workers-in-one-build',
    apply: 'build',
    enforce: 'pre',
    async buildStart() {
      // The lab in one file packs its workers itself, and uses none of their addresses.
      isSingle = this.environment.config.mode === 'single';
      if (isSingle) return;
      chunks = await buildWorkers();
      files = await withEntries(chunks);
    },
    transform: {
      filter: { code: /new Worker\(/ },
      handler(code) {
        return code.replace(
          /(new Worker\()?new URL\('(?:\.\.\/)+workers\/([\w-]+)\.ts', import\.meta\.url\)/g,
          (written, starting = '', entry) => {
            if (isSingle) return `${starting}new URL('about:blank')`;
            const chunk = (starting ? files.lean : files.whole).find(({ name }) => name === entry);
            if (!chunk) this.error(`there is no worker ${entry}: ${written}`);
            return `${starting}new URL(/* @vite-ignore */ '${fromPage(chunk.fileName)}', import.meta.url)`;
          },
        );
      },
    },
    generateBundle(_options, page) {
      this.emitFile({ type: 'asset', fileName: 'licences.txt', source: licencesOf([...Object.values(page), ...chunks]) });
      for (const file of Object.values(files).flat()) this.emitFile({ type: 'asset', fileName: file.fileName, source: file.code });
    },
  };
}

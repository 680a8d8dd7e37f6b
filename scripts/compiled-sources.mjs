/**
 * Lets Node itself load the lab's sources in simulations. Vitest's own loader makes each use of an import a call of a getter, and one
 * more for each front door on the way, which no compiler sees through.
 */
import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { build, normalizePath } from 'vite';
import { root } from './paths.mjs';

const sources = normalizePath(join(root, 'src'));
const OF_THE_PAGE = /^(main\.ts|(start|ui|lab\/(browser|bridge|embedding|library)|os\/host\/browser)\/)|\.d\.ts$/;

/** One module for each source, so that a test may import any of them. */
function compile(names, outDir) {
  process.once('exit', () => rmSync(outDir, { recursive: true, force: true }));
  return build({
    root,
    configFile: false,
    publicDir: false,
    logLevel: 'error',
    build: {
      ssr: true,
      outDir,
      target: 'node20',
      sourcemap: true,
      rolldownOptions: {
        input: Object.fromEntries(names.map((name) => [name, `${sources}/${name}`])),
        preserveEntrySignatures: 'strict',
        output: { preserveModules: true, entryFileNames: '[name].mjs' },
      },
    },
  });
}

/** Leads imports of sources to compiled ones, made at the first need. Not while files are watched: they would grow old. */
export function compiledSources() {
  const outDir = normalizePath(join(root, `node_modules/.cache/tabernetes/sources-${process.pid}`));
  let names = [];
  let compiled;
  return {
    name: 'compiled-sources',
    enforce: 'pre',
    configureVitest({ vitest }) {
      if (vitest.config.watch || vitest.config.coverage.enabled) return;
      names = readdirSync(sources, { recursive: true })
        .map(normalizePath)
        .filter((name) => name.endsWith('.ts') && !OF_THE_PAGE.test(name));
    },
    async resolveId(id, importer, options) {
      const found = await this.resolve(id, importer, options);
      const name = found?.id.replace(`${sources}/`, '');
      if (!names.includes(name)) return found;
      await (compiled ??= compile(names, outDir));
      return `${outDir}/${name}.mjs`;
    },
  };
}

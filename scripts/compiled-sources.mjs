/**
 * Lets Node itself load the lab's sources in simulations. Vitest's own loader makes each use of an import a call of a getter, and one
 * more for each front door on the way, which no compiler sees through.
 */
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, renameSync, rmSync, statSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { build, normalizePath } from 'vite';
import { apiDescriptions } from './api-descriptions.mjs';
import { root } from './paths.mjs';

const sources = normalizePath(join(root, 'src'));
const OF_THE_PAGE =
  /^(main\.ts|(authoring|command|diagnoses|texts|ui|course\/embedding|lab\/(browser|bridge|library)|os\/host\/browser)\/)|\.d\.ts$/;
const CACHE = normalizePath(join(root, 'node_modules/.cache/tabernetes/sources'));
/** Besides the sources, these files decide what the compiler writes. */
const SETTINGS = ['package.json', 'package-lock.json', 'scripts/compiled-sources.mjs', 'scripts/api-descriptions.mjs'];
/** Another run may still be importing from an outdated folder, but no step takes this long. */
const KEEP_MS = 2 * 60 * 60_000;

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
      target: 'node26',
      sourcemap: true,
      rolldownOptions: {
        input: Object.fromEntries(names.map((name) => [name, `${sources}/${name}`])),
        preserveEntrySignatures: 'strict',
        output: { preserveModules: true, entryFileNames: '[name].mjs' },
      },
    },
  });
}

/** @type {(paths: string[]) => string} */
function hashOf(paths) {
  const hash = createHash('sha256');
  for (const path of paths) if (statSync(path).isFile()) hash.update(`\0${path}\0`).update(readFileSync(path));
  return hash.digest('hex').slice(0, 16);
}

/**
 * Returns the folder with the compiled `names`. Runs share it until one of the `files` changes.
 *
 * @type {(names: string[], files: string[]) => Promise<string>}
 */
async function cachedFolder(names, files) {
  const folder = `${CACHE}/${hashOf([...files.map((name) => join(sources, name)), ...SETTINGS.map((name) => join(root, name))])}`;
  if (!existsSync(folder)) {
    const draft = `${folder}-${process.pid}`;
    await compile(names, draft);
    try {
      renameSync(draft, folder);
    } catch (error) {
      // Another run may have finished the same work first.
      if (!existsSync(folder)) throw error;
    }
  }
  utimesSync(folder, new Date(), new Date());
  for (const other of readdirSync(CACHE).map((name) => join(CACHE, name)))
    if (statSync(other, { throwIfNoEntry: false })?.mtimeMs < Date.now() - KEEP_MS) rmSync(other, { recursive: true, force: true });
  return folder;
}

const sourceFiles = () =>
  readdirSync(sources, { recursive: true })
    .map(normalizePath)
    .filter((name) => !OF_THE_PAGE.test(name));

/** Compiles the sources outside Vitest, and returns their folder. `COMPILED_SOURCES` makes the tests load a changed copy of it. */
export function compiledFolder() {
  apiDescriptions().config();
  const files = sourceFiles();
  return cachedFolder(
    files.filter((name) => name.endsWith('.ts')),
    files,
  );
}

/** Leads imports of sources to compiled ones, made at the first need. Not while files are watched: they would grow old. */
export function compiledSources() {
  let files = [];
  let names = [];
  let compiled;
  return {
    name: 'compiled-sources',
    enforce: 'pre',
    configureVitest({ vitest }) {
      if (vitest.config.watch || vitest.config.coverage.enabled) return;
      files = sourceFiles();
      names = files.filter((name) => name.endsWith('.ts'));
    },
    async resolveId(id, importer, options) {
      const found = await this.resolve(id, importer, options);
      const name = found?.id.replace(`${sources}/`, '');
      if (!names.includes(name)) return found;
      return `${await (compiled ??= process.env.COMPILED_SOURCES ?? cachedFolder(names, files))}/${name}.mjs`;
    },
  };
}

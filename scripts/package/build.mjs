/** What the package holds: the site, the single file, two libraries, the command, types, licences. Nothing in it needs another package. */
import { copyFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { promisify } from 'node:util';
import { brotliCompress, constants } from 'node:zlib';
import { build } from 'vite';
import { apiDescriptions } from '../api-descriptions.mjs';
import { scriptsInAscii } from '../ascii.mjs';
import { buildSingleFile } from '../build-single.mjs';
import { BUNDLER_CHECKS } from '../bundler-checks.mjs';
import { disableInlining } from '../../src/command/engine-flags.mjs';
import { root } from '../paths.mjs';
import { writeDeclarations } from './declarations.mjs';
import { collectLicences } from '../licences.mjs';
import { simulatorChunks } from './simulator-chunks.mjs';

/**
 * The library for pages has no workers or data of its own: it names the site's files. It does so in the one form that bundlers follow,
 * `new Worker(new URL('…', import.meta.url))`.
 */
function usingFilesOf(site) {
  const builtUrl = (source) => {
    const folder = source.includes('/workers/') ? 'workers' : 'assets';
    const name = basename(source).replace(/\.ts$/, '.js');
    const file = readdirSync(join(site, folder)).find((each) => each.replace(/-[\w-]{8}(?=\.\w+$)/, '') === name);
    if (!file) throw new Error(`the site has no ${folder}/${name}`);
    return `new URL('./site/${folder}/${file}', import.meta.url)`;
  };
  return {
    name: 'using-files-of-the-site',
    enforce: 'pre',
    transform(code) {
      return code.replace(/new URL\('(\.[^']+)', import\.meta\.url\)/g, (_written, source) => builtUrl(source));
    },
  };
}

/** Readable code. It is built as for a server, because Vite then leaves URLs and imports as they are written. */
function bundle(entries, outDir, plugins, target, output) {
  return build({
    root,
    configFile: false,
    logLevel: 'warn',
    publicDir: false,
    plugins,
    // These switches remove the code with which ws looks for its optional native add-ons.
    define: { 'process.env.WS_NO_BUFFER_UTIL': 'true', 'process.env.WS_NO_UTF_8_VALIDATE': 'true' },
    ssr: { noExternal: true, target },
    build: {
      ssr: true,
      outDir,
      emptyOutDir: false,
      target: 'es2023',
      rolldownOptions: { checks: BUNDLER_CHECKS, input: entries.map((entry) => join(root, entry)), output },
    },
  });
}

/** Bundles an entry into one file for pages. It finds the workers and data of the built `site` in a folder `site` beside itself. */
export const bundleForPages = (entry, outDir, site, plugins = []) =>
  bundle([entry], outDir, [...plugins, usingFilesOf(site)], 'webworker', { entryFileNames: '[name].js', codeSplitting: false });

export const NODE_ENTRIES = ['src/lab/library/simulated.ts', 'src/command/command.mjs'];

/** The entries share their chunks, so the package has the simulator only once. */
export const bundleForNode = (entries, outDir, plugins, extension = 'js') =>
  bundle(entries, outDir, [apiDescriptions(), scriptsInAscii(), ...plugins], 'node', {
    entryFileNames: `[name].${extension}`,
    chunkFileNames: `chunks/[name]-[hash].${extension}`,
    codeSplitting: simulatorChunks(),
  });

async function writeSingleFile(file) {
  const params = { [constants.BROTLI_PARAM_QUALITY]: 7, [constants.BROTLI_PARAM_LGWIN]: 24 };
  writeFileSync(file, await promisify(brotliCompress)(await buildSingleFile(), { params }));
}

/** Builds all of it into `folder`. */
export async function buildPackage(folder) {
  disableInlining();
  rmSync(folder, { recursive: true, force: true });
  const site = join(folder, 'site');
  const licences = collectLicences();
  const scripts = async () => {
    await build({ root, logLevel: 'warn', plugins: [licences.plugin], build: { outDir: site } });
    await Promise.all([
      writeSingleFile(join(folder, 'single.html.br')),
      bundleForPages('src/lab/library/browser.ts', folder, site, [licences.plugin]),
      // It holds all that machines run, so its licences are also those of the site's workers.
      bundleForNode(NODE_ENTRIES, folder, [licences.plugin]),
    ]);
  };
  await Promise.all([scripts(), writeDeclarations(['lab/library/browser', 'lab/library/simulated'], join(folder, 'types'))]);
  copyFileSync(join(root, 'src/authoring/settings/course.schema.json'), join(folder, 'course.schema.json'));
  writeFileSync(join(folder, 'THIRD-PARTY-LICENSES.md'), licences.text());
}

/** What the package holds: the site, one file each for the two libraries and the command, types, licences. Nothing in it needs another package. */
import { readdirSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { build } from 'vite';
import { BUNDLER_CHECKS } from '../bundler-checks.mjs';
import { disableInlining } from '../engine-flags.mjs';
import { root } from '../paths.mjs';
import { writeDeclarations } from './declarations.mjs';
import { collectLicences } from '../licences.mjs';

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

/** One readable file. It is built as for a server, because Vite then leaves URLs and imports as they are written. */
function bundle(entry, outDir, plugins, target = 'node') {
  return build({
    root,
    configFile: false,
    logLevel: 'warn',
    publicDir: false,
    plugins,
    ssr: { noExternal: true, target },
    build: {
      ssr: join(root, entry),
      outDir,
      emptyOutDir: false,
      target: 'es2023',
      rolldownOptions: { checks: BUNDLER_CHECKS, output: { entryFileNames: '[name].js', codeSplitting: false } },
    },
  });
}

/** Builds all of it into `folder`. */
export async function buildPackage(folder) {
  disableInlining();
  rmSync(folder, { recursive: true, force: true });
  const site = join(folder, 'site');
  const licences = collectLicences();
  const scripts = async () => {
    await build({ root, logLevel: 'warn', plugins: [licences.plugin], build: { outDir: site } });
    await bundle('src/lab/library/browser.ts', folder, [licences.plugin, usingFilesOf(site)], 'webworker');
    // It holds all that machines run, so its licences are also those of the site's workers.
    await bundle('src/lab/library/simulated.ts', folder, [licences.plugin]);
    await bundle('scripts/package/command.mjs', folder, [licences.plugin]);
  };
  await Promise.all([scripts(), writeDeclarations(['lab/library/browser', 'lab/library/simulated'], join(folder, 'types'))]);
  writeFileSync(join(folder, 'THIRD-PARTY-LICENSES.md'), licences.text());
}

/**
 * Recognizes generated files in a course's folder, such as a site generator's output or an earlier build. They're left out, so that a
 * second build gives the same result as the first.
 */
import { existsSync, readdirSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { BUILD_RECORD } from './output-folder.ts';
import { isMarkdown, optionalText } from './paths.ts';
import { isZip } from './secrets.ts';

export const OWN_OUTPUT = 'output of tabernetes build';
export const GENERATED_SITE = 'output of a site generator';

const GENERATORS = [
  { config: /^mkdocs\.ya?ml$/, setting: /^site_dir: *["']?([^"'#\n]+)/m, outputs: ['site'] },
  {
    config: /^hugo\.(toml|ya?ml|json)$|^\.hugo_build\.lock$/,
    setting: /^publishDir *[:=] *["']?([^"'#\n]+)/im,
    outputs: ['public', 'resources/_gen'],
  },
  { config: /^_config\.ya?ml$/, setting: /^destination: *["']?([^"'#\n]+)/m, outputs: ['_site'] },
] as const;

/** Returns the folders that a generator writes to, if `file` is its configuration. */
export function generatorOutputs(file: string): string[] {
  const generator = GENERATORS.find(({ config }) => config.test(basename(file)));
  if (!generator) return [];
  const [usual, ...others] = generator.outputs;
  return [generator.setting.exec(optionalText(file))?.[1]?.trim() ?? usual, ...others].map((output) => resolve(file, '..', output));
}

const has = (folder: string, name: string): boolean => existsSync(join(folder, name));
const isBuiltLab = (folder: string): boolean => has(folder, BUILD_RECORD) || (has(folder, 'tabernetes-lab.js') && has(folder, 'workers'));

/** Recognizes the output folder of an unknown site generator: it has HTML pages, no Markdown, and a copy of the lab. */
function isSiteWithLab(folder: string, out: string | undefined): boolean {
  if (!['index.html', '404.html', 'sitemap.xml'].some((name) => has(folder, name))) return false;
  const paths = readdirSync(folder).map((name) => join(folder, name));
  return !paths.some(isMarkdown) && paths.some((path) => path !== out && isBuiltLab(path));
}

export function whyFolderGenerated(folder: string, out: string | undefined): string | undefined {
  if (basename(folder) === 'node_modules' || has(folder, 'pyvenv.cfg')) return 'installed packages';
  if (folder === out || isBuiltLab(folder)) return OWN_OUTPUT;
  return isSiteWithLab(folder, out) ? GENERATED_SITE : undefined;
}

/**
 * Returns why a file counts as generated, if it does. Recognizes a built zip, SCORM package or single-file lab even after it was moved or
 * renamed, and the tabernetes package's tarball.
 */
export function whyFileGenerated(path: string, bytes: Buffer): string | undefined {
  // Leave out a package.json or lock file that installs tabernetes from a file, from Git or from a release's URL. It's the author's
  // tooling, and can reveal a path on their disk.
  const installsUs = /^package(-lock)?\.json$/.test(basename(path)) && /"tabernetes": *"(file:|git\+|https?:)/.test(String(bytes));
  if (installsUs || /^tabernetes(-\d.*)?\.tgz$/.test(basename(path))) return 'the tabernetes package';
  const isSiteZip = isZip(bytes) && bytes.includes('tabernetes-lab.js');
  return isSiteZip || (/\.html?$/i.test(path) && bytes.includes('id="packed-workers"')) ? OWN_OUTPUT : undefined;
}

/** Recognizes what programs have put into a course's folder. Leaving it out lets a second build give the same result as the first. */
import { existsSync, readdirSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { isMarkdown, optionalText } from './paths.ts';

/** A build lists its files here. The name has no dot in front, so generators copy it along. */
export const BUILD_RECORD = 'tabernetes-build.json';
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

/** Any other generator's output has HTML pages instead of Markdown, and a copy of the lab. */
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

/** Finds a zip, a SCORM package or a single file that was moved or renamed, and this program's own tarball. */
export function whyFileGenerated(path: string, bytes: Buffer): string | undefined {
  // npm records where the tarball was on the author's disk.
  const installsUs = /^package(-lock)?\.json$/.test(basename(path)) && /"tabernetes": *"(file:|git\+)/.test(String(bytes));
  if (installsUs || /^tabernetes(-\d.*)?\.tgz$/.test(basename(path))) return 'the tabernetes package';
  const isZip = /\.zip$/i.test(path) && bytes.includes('tabernetes-lab.js');
  return isZip || (/\.html?$/i.test(path) && bytes.includes('id="packed-workers"')) ? OWN_OUTPUT : undefined;
}

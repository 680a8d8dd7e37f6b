/** Builds the versions that benchmarks and tests compare. Another commit is built once, with its own packages, and kept in node_modules/.cache. */
import { execFileSync, execSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { memoize } from '../src/stdlib/index.ts';
import { builtSite } from '../tests/page/serve.ts';
import type { Build } from './benchmark.ts';

/** Throws if Git knows no such commit. */
export const hashOf = (commit: string): string =>
  execFileSync('git', ['rev-parse', '--verify', '--end-of-options', `${commit}^{commit}`], { encoding: 'utf8', stdio: 'pipe' }).trim();

/** Runs Node with `args` in a checkout of `commit`, and returns a copy of the folder `output`. */
function outputOf(commit: string, output: 'dist' | 'lib', args: readonly string[]): string {
  const hash = hashOf(commit);
  const kept = resolve('node_modules/.cache/tabernetes-builds', output === 'dist' ? hash : `${hash}-${output}`);
  if (existsSync(kept)) return kept;
  console.error(`Building ${output}/ of ${commit} …`);
  // Not below node_modules: the build tells the project's code from libraries by that name in a path.
  const sources = mkdtempSync(join(tmpdir(), 'tabernetes-commit-'));
  try {
    execFileSync('git', ['archive', '--output', join(sources, 'all.tar'), hash]);
    execFileSync('tar', ['-xf', 'all.tar'], { cwd: sources });
    execSync('npm ci --include=dev --prefer-offline --no-audit --no-fund', { cwd: sources });
    execFileSync(process.execPath, args, { cwd: sources, stdio: 'inherit' });
    cpSync(join(sources, output), `${kept}.part`, { recursive: true });
    // This file makes Node load the folder's scripts as modules.
    if (output === 'lib') cpSync(join(sources, 'package.json'), join(`${kept}.part`, 'package.json'));
    // Half a copy is never taken for a build.
    renameSync(`${kept}.part`, kept);
  } finally {
    rmSync(sources, { recursive: true, force: true });
  }
  return kept;
}

/** The folder of the built lab of `commit`. Throws if its build fails. */
export const buildOf = (commit: string): string =>
  outputOf(commit, 'dist', ['node_modules/vite/bin/vite.js', 'build', '--logLevel', 'warn']);

export const commitBuild = (commit: string): Build => ({
  site: () => buildOf(commit),
  simulator: () => pathToFileURL(join(outputOf(commit, 'lib', ['scripts/package/prepare.mjs']), 'simulated.js')).href,
});

/** The site is the last one that was built. The simulator is bundled from the sources, as the package does it. */
export const todaysBuild: Build = {
  site: builtSite,
  simulator: memoize<void, string>(() => {
    const folder = resolve('node_modules/.cache/tabernetes/bench-simulator');
    const bundle = `(it) => it.bundleForNode(it.NODE_ENTRIES, ${JSON.stringify(folder)}, [], 'mjs')`;
    rmSync(folder, { recursive: true, force: true });
    execFileSync(process.execPath, ['-e', `import('./scripts/package/build.mjs').then(${bundle})`]);
    return pathToFileURL(join(folder, 'simulated.mjs')).href;
  }),
};

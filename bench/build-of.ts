/** The build of another commit, made once and kept in node_modules/.cache. It's built with that commit's own packages. */
import { execFileSync, execSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

/** The folder of the built lab of `commit`. Throws where git knows no such commit, or its build fails. */
export function buildOf(commit: string): string {
  const hash = execFileSync('git', ['rev-parse', '--verify', '--end-of-options', `${commit}^{commit}`], { encoding: 'utf8' }).trim();
  const kept = resolve('node_modules/.cache/tabernetes-builds', hash);
  if (existsSync(kept)) return kept;
  console.error(`Building ${commit} …`);
  // Not below node_modules: the build tells the project's code from libraries by that name in a path.
  const sources = mkdtempSync(join(tmpdir(), 'tabernetes-commit-'));
  try {
    execFileSync('git', ['archive', '--output', join(sources, 'all.tar'), hash]);
    execFileSync('tar', ['-xf', 'all.tar'], { cwd: sources });
    execSync('npm ci --include=dev --prefer-offline --no-audit --no-fund', { cwd: sources });
    execFileSync(process.execPath, ['node_modules/vite/bin/vite.js', 'build', '--logLevel', 'warn'], { cwd: sources, stdio: 'inherit' });
    // Half a copy is never taken for a build.
    cpSync(join(sources, 'dist'), `${kept}.part`, { recursive: true });
    renameSync(`${kept}.part`, kept);
  } finally {
    rmSync(sources, { recursive: true, force: true });
  }
  return kept;
}

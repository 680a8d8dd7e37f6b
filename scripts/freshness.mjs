/** What is missing or out of date on this machine: the installed packages, and the built lab. */
import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './paths.mjs';
import { isWholeBuild } from './whole-build.mjs';

/** Everything in the checkout counts as a source except these, so a new or moved file can't be forgotten. */
const NOT_A_SOURCE = /^(\..*|node_modules|dist|lib|release|coverage|test-results|playwright-report|tests|bench|.*\.(log|out|txt|tgz))$/;

function changedMs(path) {
  return statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
}

/** The time of the newest file under `path`; folders count too, so that a deleted file is noticed. */
export function newestMs(path) {
  const stat = statSync(path, { throwIfNoEntry: false });
  if (!stat) return 0;
  if (!stat.isDirectory()) return stat.mtimeMs;
  return readdirSync(path).reduce((newest, name) => Math.max(newest, newestMs(join(path, name))), stat.mtimeMs);
}

/** True when `npm ci` has to run: nothing installed, or the lock file is newer than what is. */
export function needsInstall() {
  const installed = join(root, 'node_modules/.package-lock.json');
  return !existsSync(installed) || changedMs(join(root, 'package-lock.json')) > changedMs(installed);
}

/** True when dist/ has no page, or a source is newer than it. */
export function isOutdated(checkout = root) {
  const built = changedMs(join(checkout, 'dist/index.html'));
  return built === 0 || readdirSync(checkout).some((name) => !NOT_A_SOURCE.test(name) && newestMs(join(checkout, name)) > built);
}

/** True unless dist/ has a whole build of the current sources. */
export function needsBuild(checkout = root) {
  return !isWholeBuild(join(checkout, 'dist')) || isOutdated(checkout);
}

/**
 * `npm run lab`: the built lab with its bridge, and with --headless a Chromium that runs it, so that a real kubectl has a cluster.
 *
 * --headless   open the lab in a headless Chromium; prints one line `ready http://127.0.0.1:N` once the cluster is ready
 * --simulated  the same as `tabernetes lab --simulated`, which needs no build and no browser
 * --open       open the lab in your browser
 * --port N     where to listen (default: 5173, or the next free one)
 * --query Q    the address's parameters, for example '?kubernetesVersion=1.37&workers=2'
 * --folder F   a built lab to serve as it is (default: dist, built anew when it is out of date)
 * --verbose    what the page's console says, on standard error
 *
 * Stays until it is interrupted.
 */
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { build } from 'vite';
import { needsBuild } from './freshness.mjs';
import { labOptions, runLab } from '../src/command/serve/lab-command.mjs';
import { loadBridge, loadModule } from './load.mjs';
import { root } from './paths.mjs';
import { isWholeBuild } from './whole-build.mjs';

if (process.argv.includes('--simulated')) await import('./tabernetes.mjs');
else await serveBuiltLab();

async function serveBuiltLab() {
  const { values } = parseArgs({ options: { ...labOptions, folder: { type: 'string' } } });
  if (values.folder === undefined && needsBuild()) await build({ root, logLevel: 'error' });
  const folder = resolve(values.folder ?? join(root, 'dist'));
  if (!isWholeBuild(folder)) {
    console.error(`There is no finished build in ${folder}.`);
    process.exit(1);
  }
  const { MINORS } = await loadModule('src/kubernetes/releases/table.ts');
  await runLab({ ...values, versions: MINORS, folder, bridge: await loadBridge(), isBridged: true });
}

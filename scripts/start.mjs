/**
 * `npm start`: from a fresh clone to a running lab. Installs what is missing, builds what is out of date, serves the built lab
 * and prints its address. Uses nothing but Node until the packages are there.
 * It serves as soon as the page is bundled, and finishes the build meanwhile. A request for a file that is still to come waits.
 */
import { fork, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { disableInlining, STARTUP_FLAGS } from '../src/command/engine-flags.mjs';
import { isOutdated, needsInstall } from './freshness.mjs';
import { root } from './paths.mjs';
import { serveFolder } from '../src/command/serve/static-server.mjs';
import { isWholeBuild, pendingPlan } from './whole-build.mjs';

const { engines } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
const OLDEST_NODE = Number.parseInt(engines.node.replace('>=', ''));
const { port: portOption, ...otherOptions } = parseArgs({ options: { port: { type: 'string' } }, strict: false }).values;
for (const name of Object.keys(otherOptions)) console.warn(`npm start has no option --${name}. Its only option is --port.`);
const portText = String(portOption ?? process.env.PORT ?? 5173);
const wantedPort = Number(portText);
if (!Number.isInteger(wantedPort) || wantedPort < 0 || wantedPort > 65535) {
  console.error(`"${portText}" isn't a port number.`);
  process.exit(2);
}

function requireNode() {
  if (Number.parseInt(process.versions.node) >= OLDEST_NODE) return;
  console.error(`Tabernetes needs Node ${OLDEST_NODE} or newer; this is ${process.versions.node}.`);
  process.exit(1);
}

function npm(...args) {
  const { status } = spawnSync(`npm ${args.join(' ')}`, { cwd: root, stdio: 'inherit', shell: true });
  if (status !== 0) {
    console.error(`"npm ${args.join(' ')}" failed, so the lab cannot start.`);
    process.exit(status ?? 1);
  }
}

requireNode();
if (needsInstall()) {
  console.log('Installing the packages of the lock file (once) …');
  npm('ci', '--no-audit', '--no-fund');
}
const folder = join(root, 'dist');
let bundled;
if (isOutdated() || !(isWholeBuild(folder) || pendingPlan(folder))) {
  console.log('Building the lab …');
  bundled = once(fork(join(root, 'scripts/start-bundle.mjs'), { execArgv: STARTUP_FLAGS }), 'exit');
}
// The packages may have come only just now, so what needs them is loaded here.
const { loadBridge } = await import('./load.mjs');
const { finishBuild } = await import('./finish-build.mjs');
const { openPreparation } = await import('./prepared/preparation.mjs');
const bridge = await loadBridge();
if (bundled && (await bundled)[0] !== 0) {
  console.error("The build failed, so the lab can't start.");
  process.exit(1);
}

disableInlining();
const plan = pendingPlan(folder);
// One core is left for the browser.
const rest = plan && finishBuild(folder, await openPreparation(availableParallelism() - 1, plan));
rest?.finished.catch((error) => console.error("The build couldn't be finished. Lessons may start slowly, and won't work offline.", error));

const { url, port } = await serveFolder({ folder, port: wantedPort, orNext: true, bridge, whenWritten: rest?.whenWritten });
if (wantedPort !== 0 && port !== wantedPort) console.log(`Port ${wantedPort} is taken; using ${port}.`);
console.log(`
  Everything runs in your browser; this only serves files. Press Ctrl+C to stop.
  To use your own kubectl, add ?bridge to the URL and run: kubectl --server ${url.slice(0, -1)} get nodes
  Pages that change something through the bridge send X-Lab-Token: ${bridge.token}

  Tabernetes is at ${url}`);

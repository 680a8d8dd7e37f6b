#!/usr/bin/env node
/** `npx tabernetes`. It runs only as it is bundled, from lib/ of the package. */
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { version } from '../../package.json';
import { CURRENT, MINORS, UNVERSIONED } from '../../src/kubernetes/releases/table.ts';
import { createBridgeServer } from '../../src/lab/bridge/server.ts';
import { labOptions, runLab } from '../lab-command.mjs';

const usage = `A Kubernetes cluster in a browser tab.

Usage:
  tabernetes                 serve the lab and print its address
  tabernetes lab             the same, and let a real kubectl work on the tab's cluster
  tabernetes lab --headless  run the cluster in an installed Chromium without a window;
                             prints "ready ADDRESS", for kubectl --server ADDRESS

Options:
  --port N       where to listen on 127.0.0.1 (default: 5173 or the next free one; 0: any)
  --open         open the lab in your browser
  --query Q      the parameters of the page's address: 'kubernetesVersion=${CURRENT}&workers=2'
                 (versions: ${MINORS.join(', ')}; without one, "lab" uses ${UNVERSIONED})
  --verbose      with --headless: print what the page's console says
  -v, --version
  -h, --help`;

function readArguments() {
  try {
    const options = { ...labOptions, help: { type: 'boolean', short: 'h' }, version: { type: 'boolean', short: 'v' } };
    const { values, positionals } = parseArgs({ options, allowPositionals: true });
    const command = positionals.join(' ');
    if (command !== '' && command !== 'lab') throw new Error(`There is no command "${command}".`);
    return { ...values, isBridged: command === 'lab' || values.headless };
  } catch (error) {
    // Node goes on with advice about positional arguments, of which there are none here.
    console.error(`${error.message.replace(/ To specify a positional.*/s, '')}\nSee "tabernetes --help".`);
    process.exit(2);
  }
}

const given = readArguments();
if (given.help) console.log(usage);
else if (given.version) console.log(version);
else await runLab({ ...given, versions: MINORS, folder: fileURLToPath(new URL('./site', import.meta.url)), bridge: createBridgeServer() });

/**
 * Plays the scenarios over a bridge and writes docs/reference/CONFORMANCE.md: `npm run conformance -- [--server URL] [--way real|ours|both] [--only 07,09] [--show]`.
 * With --print nothing is played: the document is written from the last results.
 * Without --server it starts the lab itself. Each scenario gets a fresh cluster.
 */
import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { parseArgs } from 'node:util';
import { loadResults, writeResults, type Results, type Way } from './document.ts';
import { play, type Verdict } from './play.ts';
import { agreeing, differencesOf, loadScenarios, oneLine, RECORDED_CLUSTER, type Recorded } from './scenarios.ts';
import { bridgedWorkstation, callLab, realShell } from './shells.ts';

const { values } = parseArgs({
  options: {
    server: { type: 'string' },
    way: { type: 'string', default: 'both' },
    only: { type: 'string', default: '' },
    show: { type: 'boolean', default: false },
    print: { type: 'boolean', default: false },
  },
});

async function startLab(): Promise<{ server: string; child: ChildProcess }> {
  const child = spawn(process.execPath, ['scripts/lab.mjs', '--headless'], { stdio: ['ignore', 'pipe', 'inherit'] });
  return new Promise((resolve, reject) => {
    child.on('exit', (code) => reject(new Error(`the lab ended with ${code}`)));
    child.stdout.on('data', (data: Buffer) => {
      const server = /ready (\S+)/.exec(data.toString())?.[1];
      if (server) resolve({ server, child });
    });
  });
}

async function playOne(server: string, way: Way, { scenario, steps, text }: Recorded): Promise<Verdict[]> {
  await callLab(server, 'reset', RECORDED_CLUSTER);
  if (way === 'ours') return play(await bridgedWorkstation(server), scenario, steps, text);
  const shell = await realShell(server);
  try {
    return await play(shell, scenario, steps, text);
  } finally {
    shell.close();
  }
}

async function playAll(results: Results): Promise<void> {
  const client = spawnSync('kubectl', ['version', '--client']);
  const hasKubectl = client.status === 0;
  const ways: Way[] = values.way === 'both' ? ['real', 'ours'] : [values.way === 'real' ? 'real' : 'ours'];
  if (hasKubectl) results.kubectl = /Client Version: (\S+)/.exec(client.stdout.toString())?.[1] ?? 'of an unknown version';
  else if (ways.includes('real')) console.log('There is no kubectl on this machine: only our own is played.');
  const lab = values.server === undefined ? await startLab() : undefined;
  const server = values.server ?? lab!.server;
  try {
    for (const recorded of loadScenarios(values.only.split(',').filter(Boolean))) {
      for (const way of ways.filter((each) => each === 'ours' || hasKubectl)) {
        const verdicts = await playOne(server, way, recorded);
        const entry = (results.scenarios[recorded.name] ??= { total: verdicts.length });
        entry.total = verdicts.length;
        entry[way] = { agree: agreeing(verdicts), differ: verdicts.filter(({ agrees }) => !agrees).map(({ run }) => oneLine(run)) };
        console.log(`${recorded.name} by ${way === 'real' ? 'real kubectl' : 'our kubectl'}: ${agreeing(verdicts)} of ${verdicts.length}`);
        if (values.show) console.log(differencesOf(recorded.name, verdicts));
      }
    }
  } finally {
    lab?.child.kill('SIGTERM');
  }
}

const results = loadResults();
if (!values.print) await playAll(results);
writeResults(results);

/** This runs the lines of kubectl-cases.ts with the real kubectl and with the lab's. Both get a stand-in server on loopback. */
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { RELEASE_VARIABLE, releaseNamed } from '#releases';
import { fakeKubeconfig } from '../unit/tools/kubectl/fake-api.ts';
import { createKubectlBench } from '../unit/tools/kubectl/kubectl-bench.ts';
import { differingLines } from './describe.ts';
import { outputOf, realKubectlVersion } from './flags.ts';
import { KUBECTL_CASES } from './kubectl-cases.ts';
import type { Report } from './report.ts';

const withStatus = (line: string): string => `{ ${line}; } 2>&1; echo "exit $?"`;

async function runOnReal(): Promise<string[]> {
  const home = mkdtempSync(`${tmpdir()}/kubectl-`);
  const server = createServer((_, response) => response.writeHead(404).end()).listen(0, '127.0.0.1');
  try {
    await once(server, 'listening');
    mkdirSync(`${home}/.kube`);
    writeFileSync(`${home}/.kube/config`, fakeKubeconfig((server.address() as AddressInfo).port));
    const outputs: string[] = [];
    for (const line of KUBECTL_CASES) {
      const script = `export HOME="$0" KUBECONFIG="$0/.kube/config"; cd || exit; ${withStatus(line)}`;
      outputs.push((await outputOf('bash', ['--norc', '-c', script, home])).replaceAll(home, '/home/student'));
    }
    return outputs;
  } finally {
    server.close();
    rmSync(home, { recursive: true });
  }
}

/** Returns the differences from what the real kubectl of that version printed. */
export async function compareKubectl(version: string, real: readonly string[]): Promise<string[]> {
  const { bench } = await createKubectlBench({ [RELEASE_VARIABLE]: version });
  const lines: string[] = [];
  for (const [at, line] of KUBECTL_CASES.entries()) {
    const { stdout } = await bench.run(withStatus(line));
    if (stdout !== real[at]) lines.push([line, ...differingLines(real[at] ?? '', stdout)].join('\n'));
  }
  return lines;
}

export async function reportKubectl(): Promise<Report> {
  const version = await realKubectlVersion();
  if (!releaseNamed(version).has('kyaml')) return { isPassed: true, lines: [`The cases don't apply to kubectl ${version}.`] };
  const lines = await compareKubectl(version, await runOnReal());
  return { isPassed: lines.length === 0, lines: [...lines, `${lines.length} of ${KUBECTL_CASES.length} command lines differ.`] };
}

/** A kubectl that is too old for the cases leaves the recording as it is. */
export async function recordKubectl(): Promise<void> {
  const version = await realKubectlVersion();
  if (releaseNamed(version).has('kyaml'))
    writeFileSync('tests/real/recorded/kubectl.json', `${JSON.stringify({ version, outputs: await runOnReal() }, null, 2)}\n`);
}

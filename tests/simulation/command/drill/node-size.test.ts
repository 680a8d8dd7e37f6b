/** Follows the node size that `tabernetes drill` names. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import { drill } from '../../../../src/command/drill/index.ts';
import type { Report } from '../../../../src/command/drill/report.ts';

const folder = mkdtempSync(join(tmpdir(), 'tabernetes-node-size-'));
afterAll(() => rmSync(folder, { recursive: true }));

function workload(kind: string, name: string, replicas: number | undefined, resources: object, podSpec = {}): object {
  const labels = { app: name };
  const template = { metadata: { labels }, spec: { containers: [{ name, image: 'acme/web:1', resources }], ...podSpec } };
  return { apiVersion: 'apps/v1', kind, metadata: { name }, spec: { replicas, selector: { matchLabels: labels }, template } };
}

const term = { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app: 'web' } } };
const APART = { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } } };

async function run(items: object[], options: string) {
  const path = join(folder, 'app.json');
  writeFileSync(path, JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined);
  vi.spyOn(console, 'error').mockImplementation(() => undefined);
  await drill([path, ...`--json --node worker-1 --action drain ${options}`.split(' ')]);
  const { error, workloads = [], trials = [] } = JSON.parse(log.mock.calls.join('\n')) as Partial<Report>;
  vi.restoreAllMocks();
  const advice = [error, ...workloads.map(({ cure }) => cure)].join('\n');
  return { error, advice, size: /--cpus \d+ --memory \w+/.exec(advice)?.[0], healing: trials[0]?.selfHealing.outcome };
}

test("the size for pods that can't start counts DaemonSets, a StatefulSet's later pods, the kubelet's reserve and a lost node", async () => {
  const items = [
    workload('DaemonSet', 'agent', undefined, { requests: { cpu: 1, memory: '1Gi' } }),
    workload('StatefulSet', 'db', 2, { requests: { cpu: 2, memory: '16Gi' } }),
  ];
  const { error, size } = await run(items, '--workers 2');
  expect(error).toMatch(/--cpus [56] --memory 34Gi/);
  const followed = await run(items, `--workers 2 ${size}`);
  expect(followed).toMatchObject({ error: undefined, size: undefined, healing: expect.stringMatching(/ok|recovered/) });
});

test('the size for pods that stay down on full nodes lets them return', async () => {
  const items = [workload('Deployment', 'web', 3, { requests: { cpu: 3 } })];
  const first = await run(items, '--workers 3');
  expect(first).toMatchObject({ error: undefined, size: expect.stringMatching(/--cpus [67] --memory 8Gi/), healing: 'down' });
  expect(await run(items, `--workers 3 ${first.size}`)).toMatchObject({ size: undefined, healing: expect.stringMatching(/ok|recovered/) });
});

test.each([
  ['a GPU', workload('Deployment', 'web', 1, { requests: { cpu: 8 }, limits: { 'nvidia.com/gpu': 1 } }), /isn't healthy/],
  ['anti-affinity at the start', workload('Deployment', 'web', 3, { requests: { cpu: 3 } }, APART), /--workers/],
  ['anti-affinity after a trial', workload('Deployment', 'web', 2, { requests: { cpu: 3 } }, APART), /add a node/i],
])('no size is named if a shortage only hides %s', async (_, item, words) => {
  const { advice, size } = await run([item], '--workers 2');
  expect(advice).toMatch(words);
  expect(size).toBeUndefined();
});

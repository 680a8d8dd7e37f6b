/** Plays the disk scenarios side by side on one cluster, and compares each step's state and duration. Start with scenarios.ts. */
import { readFileSync, writeFileSync } from 'node:fs';
import { formatTime } from '#apimachinery';
import type { Minor } from '#releases';
import { nodeOf } from '../fake-kubelets.ts';
import { differences, type Difference } from '../json.ts';
import { startLab } from '../lab-server.ts';
import { formatDifference, type Report } from '../report.ts';
import { fetchBody, isSuccess, type Server } from '../server.ts';
import { DISK_SCENARIOS, type Step } from './scenarios.ts';
import { Scene, ZONE, type State } from './scene.ts';
import { DRIVERS, listObjects, playRound, type Kubelet } from './stand-ins.ts';

const RECORDING_PATH = 'tests/real/recorded/disks.jsonl';
const ROUND_MS = 1_000;
const HEARTBEAT_MS = 10_000;
const HOLD_SECONDS = 4;
const STEP_SECONDS_MAX = 480;
/** A step takes a few rounds of the stand-ins, and each side can miss one at every turn. */
const SLACK_SECONDS = 5;

interface Result extends State {
  readonly says: string;
  readonly seconds: number;
}

export type Results = Record<string, Result[]>;

/** A scenario in progress. */
interface Play {
  readonly scene: Scene;
  readonly steps: readonly Step[];
  readonly results: Result[];
  startedMs?: number;
  reachedMs?: number;
}

async function advance(play: Play, state: State, nowMs: () => number): Promise<void> {
  const step = play.steps[play.results.length];
  if (!step) return;
  const { says, act, until, holdSeconds = HOLD_SECONDS } = step;
  if (play.startedMs === undefined) {
    await act?.(play.scene, state);
    play.startedMs = nowMs();
    play.reachedMs = until ? undefined : play.startedMs;
    return;
  }
  if (until?.(state) || nowMs() - play.startedMs > STEP_SECONDS_MAX * 1000) play.reachedMs ??= nowMs();
  if (play.reachedMs === undefined || nowMs() - play.reachedMs < holdSeconds * 1000) return;
  play.results.push({ says, seconds: Math.round((play.reachedMs - play.startedMs) / 1000), ...state });
  play.startedMs = undefined;
}

/** Creates what the scenarios share, and returns the kubelets. The scheduler's messages count the lab's control plane node too. */
async function setUp(server: Server, scenes: readonly Scene[]): Promise<Map<string, Kubelet>> {
  const create = (path: string, body: unknown): Promise<unknown> => fetchBody(server, { method: 'POST', path, body });
  await create('/apis/storage.k8s.io/v1/csidrivers', { metadata: { name: DRIVERS.shared }, spec: { attachRequired: false } });
  await create('/apis/storage.k8s.io/v1/csidrivers', { metadata: { name: DRIVERS.working }, spec: {} });
  await create('/apis/storage.k8s.io/v1/storageclasses', {
    metadata: { name: 'zone-a' },
    provisioner: DRIVERS.working,
    volumeBindingMode: 'WaitForFirstConsumer',
    allowedTopologies: [{ matchLabelExpressions: [{ key: ZONE, values: ['a'] }] }],
  });
  const kubelets = new Map<string, Kubelet>();
  if (!isSuccess(await server.send({ path: '/api/v1/nodes/control-plane' }))) {
    await create('/api/v1/nodes', nodeOf({ name: 'control-plane' }));
    kubelets.set('control-plane', { volumeName: '' });
  }
  for (const scene of scenes) {
    await scene.addNodes();
    for (const node of ['a', 'b'] as const) kubelets.set(scene.nodeName(node), scene.kubelets[node]);
  }
  return kubelets;
}

/** `nowMs` reads the cluster's clock. */
export async function playDisks(server: Server, nowMs: () => number): Promise<Results> {
  const plays = Object.entries(DISK_SCENARIOS).map(([name, steps]): Play => ({ scene: new Scene(server, name), steps, results: [] }));
  const kubelets = await setUp(
    server,
    plays.map(({ scene }) => scene),
  );
  let heartbeatMs = -Infinity;
  let isStarted = false;
  while (plays.some(({ steps, results }) => results.length < steps.length)) {
    const objects = await listObjects(server);
    const isHeartbeatDue = nowMs() - heartbeatMs >= HEARTBEAT_MS;
    if (isHeartbeatDue) heartbeatMs = nowMs();
    await playRound(server, objects, kubelets, isHeartbeatDue ? formatTime(heartbeatMs) : undefined);
    // The controller manager removes the taint of a new node, so it's running then.
    isStarted ||= !objects.nodes.some(({ spec }) => spec?.taints?.some(({ key }) => key === 'node.kubernetes.io/not-ready'));
    if (isStarted) for (const play of plays) await advance(play, play.scene.stateIn(objects), nowMs);
    await server.wait(ROUND_MS);
  }
  return Object.fromEntries(plays.map(({ scene, results }) => [scene.name, results]));
}

export async function playDisksInLab(version: Minor): Promise<Results> {
  const lab = await startLab({ hasControllers: true, workers: 0, version });
  return playDisks(lab, lab.nowMs).finally(lab.close);
}

/** States have to be equal. Times may differ by the period of the loop that they depend on. */
export function diskDifferences(real: Results, lab: Results): Difference[] {
  return Object.entries(DISK_SCENARIOS).flatMap(([name, steps]) =>
    steps.flatMap(({ periodSeconds = 0 }, index) =>
      differences(real[name]?.[index], lab[name]?.[index], [name, index]).filter((found) => {
        return !found.at.endsWith('.seconds') || Math.abs(Number(found.real) - Number(found.lab)) > periodSeconds + SLACK_SECONDS;
      }),
    ),
  );
}

export function reportDisks(real: Results, lab: Results): Report {
  const found = diskDifferences(real, lab);
  const summary = `${Object.keys(real).length} scenarios ended with ${found.length} differences.`;
  return { isPassed: found.length === 0, lines: [...found.flatMap(formatDifference), summary] };
}

/** Stores one step per line. */
export function writeDisks(results: Results): void {
  const lines = Object.entries(results).flatMap(([name, steps]) => steps.map((step) => `${JSON.stringify([name, step])}\n`));
  writeFileSync(RECORDING_PATH, lines.join(''));
}

export function readDisks(): Results {
  const results: Results = {};
  for (const line of readFileSync(RECORDING_PATH, 'utf8').trimEnd().split('\n')) {
    const [name, step] = JSON.parse(line) as [string, Result];
    (results[name] ??= []).push(step);
  }
  return results;
}

/**
 * Plays partitions and recoveries on the real programs and in the lab. It compares results and texts, but no times, so the machine doesn't
 * have to be idle. Start with etcd-faults.ts.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { errorMessage } from '#stdlib';
import { withOneDeadline } from '../etcd-membership/compare.ts';
import { textAsOfEtcd35 } from '../failover/exceptions.ts';
import { requireRelease, RUNS } from '../failover/real-runs.ts';
import type { Report } from '../report.ts';
import { ETCD_FAULTS } from './etcd-faults.ts';
import { KUBERNETES_FAULTS } from './kubernetes-faults.ts';
import { withLabSite } from './lab-site.ts';
import { withRealSite } from './real-site.ts';
import type { Site } from './site.ts';
import { Trial, type Fault, type Observations } from './trial.ts';

export const PARTITION_FAULTS = [...ETCD_FAULTS, ...KUBERNETES_FAULTS];
export const PARTITION_PROGRAMS = ['etcd', 'etcdctl', 'kube-apiserver', 'kube-scheduler', 'kubectl', 'unshare', 'nsenter', 'ip'];

const RECORDING = 'tests/real/recorded/partitions.json';
const SIDE_BY_SIDE = 7;

/** The real runs of each fault, by its ID. */
type Runs = Record<string, readonly Observations[]>;

async function play(fault: Fault, site: Site): Promise<Observations> {
  const trial = new Trial(site);
  await fault.play(trial);
  return trial.observations;
}

/** Calls `onRuns` for each fault. If some fail, it throws only after the others have finished. */
async function runOnReal(faults: readonly Fault[], onRuns: (fault: Fault, runs: Observations[]) => void): Promise<void> {
  await requireRelease();
  const failures: string[] = [];
  async function work(queue: Fault[]): Promise<void> {
    for (let fault = queue.shift(); fault; fault = queue.shift()) {
      const runs: Observations[] = [];
      try {
        while (runs.length < RUNS) runs.push(await withRealSite(play.bind(undefined, fault)));
        onRuns(fault, runs);
      } catch (error) {
        failures.push(`${fault.id}: ${errorMessage(error)}`);
      }
    }
  }
  const light = faults.filter(({ hasApiServer }) => !hasApiServer);
  await Promise.all(Array.from({ length: SIDE_BY_SIDE }, () => work(light)));
  await work(faults.filter(({ hasApiServer }) => hasApiServer));
  if (failures.length > 0) throw new Error(failures.join('\n'));
}

/** Plays a fault in the lab, and returns each observation that no real run showed, by its name. */
export async function differencesInLab(
  fault: Fault,
  runs: readonly Observations[],
): Promise<Record<string, { real: string[]; lab: string }>> {
  const lab = await withLabSite(fault.id, (site) => play(fault, site));
  const names = new Set([lab, ...runs].flatMap((run) => Object.keys(run)));
  const textIn = (run: Observations, name: string): string => textAsOfEtcd35(withOneDeadline(run[name] ?? 'not observed'));
  const pairs = [...names].map((name) => [name, { real: runs.map((run) => textIn(run, name)), lab: textIn(lab, name) }] as const);
  return Object.fromEntries(pairs.filter(([, pair]) => !pair.real.includes(pair.lab)));
}

export async function reportPartitions(faults: readonly Fault[]): Promise<Report> {
  const runs: Runs = {};
  await runOnReal(faults, ({ id }, own) => (runs[id] = own));
  const lines: string[] = [];
  for (const fault of faults) {
    const differences = await differencesInLab(fault, runs[fault.id]!);
    if (Object.keys(differences).length > 0) lines.push(`${fault.id}: ${JSON.stringify(differences, null, 2)}`);
  }
  return { isPassed: lines.length === 0, lines: [...lines, `${faults.length - lines.length} of ${faults.length} faults agree.`] };
}

export const recordedPartitions = (): Runs => (existsSync(RECORDING) ? (JSON.parse(readFileSync(RECORDING, 'utf8')) as Runs) : {});

/** Replaces the runs of these faults, and keeps the others. */
export function recordPartitions(faults: readonly Fault[]): Promise<void> {
  return runOnReal(faults, ({ id }, runs) => {
    const entries = Object.entries({ ...recordedPartitions(), [id]: runs }).sort(([a], [b]) => a.localeCompare(b));
    writeFileSync(RECORDING, `${JSON.stringify(Object.fromEntries(entries), null, 2)}\n`);
  });
}

/** A fault's ID counts only after "partitions/", because it may contain the name of another part. */
export function partitionsMatching(only: RegExp): Fault[] {
  if (!only.source.startsWith('partitions')) return [];
  return PARTITION_FAULTS.filter(({ id }) => only.test(`partitions/${id}`));
}

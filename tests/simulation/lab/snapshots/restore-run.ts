/**
 * One seed of snapshots. A cluster under writes and faults is copied at awkward moments and runs on. Then each copy is restored, suffers
 * more faults and is healed. The invariants hold throughout, and it has the writes from before its snapshot and none from after it.
 */
import type { Random } from '#host';
import type { SnapshotInfo } from '#lab';
import { faultSchedule, type FaultSchedule } from '../../cluster/cluster-faults.ts';
import { BrokenPromise, clusterInvariants, type ClusterInvariants } from '../../cluster/cluster-invariants.ts';
import {
  checkConvergence,
  checkWrites,
  createWorkload,
  SMALL_ETCD_SNAPSHOTS,
  startQuotaRace,
  startWriter,
  type Writer,
} from '../../cluster/cluster-run.ts';
import { etcdLeaders } from '../../control-plane.ts';
import { preparedCluster, type Traveler } from './resumed.ts';

const SPECS = [
  { topology: 'external', controlPlanes: 2, etcdMembers: 3, workers: 1 },
  { controlPlanes: 3, workers: 1 },
] as const;
const SNAPSHOTS_PER_SEED = 3;

/** What became of a seed. */
export interface RestoreReport {
  /** The moments whose snapshots were restored. */
  readonly restored: readonly string[];
  readonly acknowledged: number;
  readonly labMs: number;
  readonly frames: number;
  readonly trace: string;
}

interface Run {
  readonly student: Traveler;
  readonly random: Random;
  readonly members: readonly string[];
  readonly invariants: ClusterInvariants;
  readonly schedule: FaultSchedule;
  readonly writer: Writer;
}

type Undo = () => Promise<unknown>;

/** Cuts machines off from all others. */
async function cutOff({ student: { lab, settle } }: Run, names: readonly string[]): Promise<Undo> {
  const others = (await lab.machines.list()).map(({ name }) => name).filter((name) => !names.includes(name));
  await settle(lab.network.partition(...names.map((name) => [name]), others));
  return () => settle(lab.network.heal());
}

/** Each function brings its moment about, and returns the way out of it. */
const MOMENTS: Readonly<Record<string, (run: Run) => Promise<Undo | void>>> = {
  async election(run) {
    const { student, members, random } = run;
    const undo = await cutOff(run, [(await etcdLeaders(student))[0]?.machine ?? members[0]!]);
    let isCampaigning = false;
    const stop = student.lab.on('raft', ({ role }) => (isCampaigning ||= role.includes('candidate')));
    const endMs = student.simulation.nowMs + 3_000;
    await student.simulation.until(() => isCampaigning || student.simulation.nowMs >= endMs, 10_000, 'a campaign');
    stop();
    await student.simulation.run(random.next() * 8);
    return undo;
  },
  async rollout({ student, random, invariants }) {
    await student.attempt('kubectl rollout restart deployment site', 2_000);
    await invariants.watchFor(random.below(1_500));
  },
  async partition(run) {
    const undo = await cutOff(run, [run.random.below(2) === 0 ? 'worker-1' : run.members[run.random.below(run.members.length)]!]);
    await run.invariants.watchFor(run.random.below(15_000));
    return undo;
  },
  async 'no quorum'(run) {
    const spared = run.random.below(run.members.length);
    const undo = await cutOff(run, run.members.toSpliced(spared, 1));
    await run.invariants.watchFor(run.random.below(15_000));
    return undo;
  },
  async 'other faults'({ schedule, invariants, random }) {
    await schedule.next();
    await invariants.watchFor(random.below(3_000));
  },
};

/** What a restore has to bring back at once. */
async function outline({ lab }: Traveler): Promise<string> {
  const machines = (await lab.machines.list()).map(({ name, power, state }) => `${name} ${power} ${state === 'frozen'}`);
  return JSON.stringify([
    machines,
    lab.faults
      .list()
      .map((fault) => JSON.stringify(fault))
      .sort(),
  ]);
}

interface Taken {
  readonly moment: string;
  readonly info: SnapshotInfo;
  readonly outline: string;
  /** Takes the observers back to the snapshot. */
  rewind(): void;
}

async function take({ student, writer, invariants, schedule }: Run, moment: string): Promise<Taken> {
  const acknowledged = new Map(writer.acknowledged);
  const rewinds = [invariants.mark(), schedule.mark()];
  const info = await student.take();
  const sent = new Set(writer.sent);
  const rewind = (): void => {
    Object.assign(writer, { acknowledged: new Map(acknowledged), sent: new Set(sent) });
    for (const each of rewinds) each();
  };
  return { moment, info, outline: await outline(student), rewind };
}

async function restore({ student }: Run, taken: Taken): Promise<void> {
  const stop = student.lab.on('restore', taken.rewind);
  await student.restore(taken.info);
  stop();
  const found = await outline(student);
  if (found !== taken.outline) throw new BrokenPromise(`the snapshot had ${taken.outline}, but the restored cluster has ${found}`);
}

/** Runs a seed. Rejects with BrokenPromise, or with what didn't happen in time. */
export async function runRestores(seed: number, onLog: (line: string) => unknown = () => undefined): Promise<RestoreReport> {
  const student = await preparedCluster(`snapshots ${seed}`, { extraArgs: SMALL_ETCD_SNAPSHOTS, ...SPECS[seed % SPECS.length] });
  const { lab, simulation } = student;
  const trace = simulation.startTrace();
  const machines = await lab.machines.list();
  const members = machines.filter(({ components }) => components.some(({ name }) => name === 'etcd')).map(({ name }) => name);
  const invariants = clusterInvariants(
    student,
    machines.map(({ name }) => name),
  );
  invariants.look();
  await createWorkload(student);
  const random = simulation.random.fork('snapshots');
  const schedule = await faultSchedule(student, random);
  const run: Run = { student, random, members, invariants, schedule, writer: startWriter(student) };
  let logged = 0;
  const log = (text: string): void => {
    for (; logged < schedule.log.length; logged++) onLog(schedule.log[logged]!);
    onLog(`${(simulation.nowMs / 1000).toFixed(3)} ${text}`);
  };
  const suffer = async (): Promise<void> => {
    await schedule.next();
    await invariants.watchFor(200 + random.below(3_000));
  };
  const waiting: Taken[] = [];
  const restored: string[] = [];
  for (let at = 0; at < SNAPSHOTS_PER_SEED; at++) {
    const [moment, bringAbout] = Object.entries(MOMENTS)[(seed * SNAPSHOTS_PER_SEED + at) % Object.keys(MOMENTS).length]!;
    await suffer();
    const undo = await bringAbout(run);
    waiting.push(await take(run, moment));
    log(`snapshot: ${moment}`);
    await invariants.watchFor(1_000);
    await undo?.();
  }
  while (waiting.length > 0) {
    const [taken] = waiting.splice(random.below(waiting.length), 1) as [Taken];
    log(`restore: ${taken.moment}`);
    await restore(run, taken);
    restored.push(taken.moment);
    if (restored.length === 1) waiting.push(await take(run, 'after a restore'));
    const stopQuotaRace = await startQuotaRace(student);
    await invariants.watchFor(random.below(3_000));
    await suffer();
    await schedule.healAll();
    log('all healed');
    await invariants.watchFor(3_000);
    await student.settle(stopQuotaRace(), 60_000, 'the race for the quota ends');
    await checkConvergence(student);
    invariants.look();
    await checkWrites(student, run.writer);
  }
  await student.settle(run.writer.stop(), 60_000, 'the writer ends');
  if (student.errors.length > 0) throw new BrokenPromise(student.errors.join('\n'));
  const acknowledged = run.writer.acknowledged.size;
  return { restored, acknowledged, labMs: simulation.nowMs, frames: simulation.counts.frames, trace: trace.value };
}

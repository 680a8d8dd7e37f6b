/**
 * What may befall a whole cluster, drawn from a seed out of the lab's own list of faults. Each seed draws which of them it has at all
 * (a swarm), so that none hides another.
 */
import type { Random } from '#host';
import { faults, type Fault } from '#lab/faults';
import type { Student } from '../student.ts';

/** A fault that is in force; `heal` ends it. */
interface Present {
  /** For the log of a seed. */
  readonly text: string;
  heal(): Promise<void>;
}

type DrawnFault = Fault & Required<Pick<Fault, 'draw'>>;

/** Counts of what befell, by the names of faults. */
export type FaultCounts = Record<string, number>;

const DRAWN = faults.filter((fault): fault is DrawnFault => fault.draw !== undefined);

/** A cluster under faults. */
export interface FaultSchedule {
  readonly counts: FaultCounts;
  /** Power cuts and kills of etcd that came in the middle of a disk write. */
  readonly crashesInWrite: number;
  /** What befell and when, a line each. */
  readonly log: readonly string[];
  /** Faults that are in force. */
  readonly underWay: number;
  /** A fault more, or one less. */
  next(): Promise<void>;
  /** Everything on, thawed, connected, with room on its disks. */
  healAll(): Promise<void>;
  /** Call it at a snapshot. After a restore, the function that it returns makes the faults of that moment the ones to heal. */
  mark(): () => void;
}

/** Lab time that putting a fault in, or ending it, may take: a boot at the longest. */
const ACT_LIMIT_MS = 60_000;
/** At most so many faults are in force at a time. */
const FAULTS_AT_ONCE = 3;

const pick = <T>(random: Random, from: readonly T[]): T => from[random.below(from.length)]!;

/** The faults of a seed over the machines of a cluster (all but the workstation); `keep`: only those with these numbers befall. */
export async function faultSchedule(student: Student, random: Random, keep?: readonly number[]): Promise<FaultSchedule> {
  const { lab, simulation } = student;
  const machines = (await lab.machines.list()).map(({ name }) => name).filter((name) => name !== 'workstation');
  const kinds = DRAWN.filter(() => random.next() < 0.6);
  if (kinds.length === 0) kinds.push(DRAWN[0]!);
  const counts: FaultCounts = Object.fromEntries(DRAWN.map(({ name }) => [name, 0]));
  const log: string[] = [];
  const underWay: Present[] = [];
  const isOn = (name: string): boolean => simulation.machine(name) !== undefined;
  const componentsOf = (name: string): string[] => [
    ...new Set(
      (simulation.machine(name)?.kernel.processes() ?? []).flatMap(({ component }) => (component === undefined ? [] : [component])),
    ),
  ];
  const others = (name: string): string[] => [...machines, 'workstation'].filter((other) => other !== name);
  let crashesInWrite = 0;
  let drawn = 0;
  const isWriting = (machine: string): boolean => simulation.disk(machine).underWayCount > 0;
  /** Most deaths come in the middle of a write, where they hurt. */
  const untilWriting = async (machine: string): Promise<void> => {
    if (random.next() < 0.8) await simulation.until(() => isWriting(machine), 2_000, 'a write').catch((error: unknown) => error);
    if (isWriting(machine)) crashesInWrite++;
  };
  const note = (text: string): void => void log.push(`${(simulation.nowMs / 1000).toFixed(3)} ${text}`);
  /** What the lab refuses, as it does where a component has ended meanwhile, is a line of the log. */
  const attempt = async <T>(text: string, act: Promise<T>): Promise<T | undefined> => {
    try {
      return await student.settle(act, ACT_LIMIT_MS, text);
    } catch (error) {
      note(`${text}: ${error instanceof Error ? error.message : String(error)}`);
      return undefined;
    }
  };
  const begin = async (fault: DrawnFault, machine: string): Promise<Present | undefined> => {
    const other = pick(random, others(machine));
    const component = fault.of === 'component' ? pick(random, componentsOf(machine)) : undefined;
    if (fault.of === 'component' && component === undefined) return undefined;
    if (fault.isDestructive && (component ?? 'etcd') === 'etcd') await untilWriting(machine);
    const text = `${fault.name} ${component === undefined ? '' : `${component} on `}${machine}${fault.of === 'links' ? ` (${other})` : ''}`;
    const end = await attempt(text, fault.draw(lab, { machine, other, ...(component === undefined ? {} : { component }) }, random));
    return end && { text, heal: async () => void (await attempt(`healed: ${text}`, end())) };
  };
  const heal = async (fault: Present): Promise<void> => {
    note(`healed: ${fault.text}`);
    await fault.heal();
  };
  return {
    counts,
    log,
    get crashesInWrite() {
      return crashesInWrite;
    },
    get underWay() {
      return underWay.length;
    },
    async next() {
      const isFull = underWay.length >= FAULTS_AT_ONCE;
      if (isFull || (underWay.length > 0 && random.next() < 0.45)) return heal(underWay.splice(random.below(underWay.length), 1)[0]!);
      const fault = pick(random, kinds);
      const candidates = machines.filter(isOn);
      if (candidates.length === 0) return;
      const machine = pick(random, candidates);
      if (keep && !keep.includes(drawn++)) return;
      const present = await begin(fault, machine);
      if (!present) return;
      note(present.text);
      counts[fault.name]!++;
      underWay.push(present);
    },
    mark() {
      const marked = [...underWay];
      return () => void underWay.splice(0, Infinity, ...marked);
    },
    async healAll() {
      for (const fault of underWay.splice(0)) await heal(fault);
      await lab.network.heal();
    },
  };
}

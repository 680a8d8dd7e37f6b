/** Matches targets, such as `etcd`, `worker-1/kubelet` or `web`, with the items of the picture, and decides how each item is drawn. Pure. */
import type { PodObject } from '#diagnoses';

/** How an item is drawn, from the weakest to the strongest. `choice` and `chosen` are the answers to a question. */
const LOOKS = ['quiet', 'lit', 'choice', 'chosen', 'acting'] as const;
type SpotLook = (typeof LOOKS)[number];

/** A part of the picture that is pointed at. */
export interface Spot {
  /** A component, a machine, `machine/component` or the start of a pod's name, as in a lesson's links. */
  readonly target: string;
  /** A few words that are drawn on it, such as "picks worker-1". */
  readonly note?: string | undefined;
  /** The number of its beat or hop. */
  readonly number?: number | undefined;
  /** `acting` stands out the most. `quiet` shows only the note and the number. The default is `lit`. */
  readonly emphasis?: SpotLook;
}

/** A result that is drawn on a machine. */
export interface MachineResult {
  readonly machine: string;
  readonly text: string;
  readonly isBad: boolean;
}

/** A machine, or a component or pod on one. A tile such as the load balancer's is both a machine and a component. */
export interface MapItem {
  readonly machine: string;
  readonly isMachine?: boolean;
  readonly component?: string | undefined;
  /** The pod's name. */
  readonly pod?: string | undefined;
}

/** What the spots mean for one item. */
export interface ItemSpot {
  readonly look: SpotLook;
  readonly numbers: readonly number[];
  /** The spot whose note the item shows. */
  readonly noted?: Spot | undefined;
}

/** The cluster's machines, by name. */
export type MachineNames = Pick<ReadonlySet<string>, 'has'>;

const QUIET: ItemSpot = { look: 'quiet', numbers: [] };

export const podItem = ({ metadata, spec }: PodObject): MapItem => ({ machine: spec.nodeName ?? '', pod: metadata.name });

/** A name without a number, such as `worker`, means all such machines, unless one has exactly that name. */
export const namesMachine = (name: string, machine: string, machines: MachineNames): boolean =>
  name === machine || (name === machine.replace(/-\d+$/, '') && !machines.has(name));

/** Only whole parts of a pod's name count, so `web` doesn't mean `webhook-0`. */
const namesPart = (name: string, { component, pod }: MapItem): boolean =>
  name === component || (pod !== undefined && `${pod}-`.startsWith(name.endsWith('-') ? name : `${name}-`));

export function matchesTarget(target: string, item: MapItem, machines: MachineNames): boolean {
  if (item.isMachine && target === item.machine) return true;
  const [first = '', part] = target.split('/');
  if (part !== undefined) return namesMachine(first, item.machine, machines) && namesPart(part, item);
  // `etcd` means the members, and not also the machines `etcd-1` and so on.
  if (item.isMachine && first !== 'etcd' && namesMachine(first, item.machine, machines)) return true;
  return first === item.component || (!machines.has(first) && namesPart(first, item));
}

const strengthOf = ({ emphasis = 'lit' }: Spot): number => LOOKS.indexOf(emphasis);

/** Returns how to draw an item, or undefined for its ordinary look, which it keeps without any spots and inside a lit machine. */
export function spotOn(item: MapItem, spots: readonly Spot[], machines: MachineNames): ItemSpot | undefined {
  if (spots.length === 0) return undefined;
  const own = spots.filter(({ target }) => matchesTarget(target, item, machines));
  if (own.length === 0) {
    const machine = { machine: item.machine, isMachine: true };
    return spots.some(({ target, emphasis }) => emphasis !== 'quiet' && matchesTarget(target, machine, machines)) ? undefined : QUIET;
  }
  const sorted = own.toSorted((a, b) => strengthOf(a) - strengthOf(b));
  return {
    look: sorted.at(-1)!.emphasis ?? 'lit',
    numbers: own.flatMap(({ number }) => number ?? []),
    noted: sorted.findLast(({ note }) => note),
  };
}

/** Whether an item stands out from the rest. */
export const isLit = (spot: ItemSpot | undefined): boolean => spot !== undefined && spot.look !== 'quiet';

/** Shapes to compare: their machines, what tells two of them apart, and the switches that both have. Pure. */
import { DEFAULT_SPEC, planMachines, type ClusterSpec } from '#lab';
import { compareTexts } from '../../../i18n/en/compare.ts';
import { topologyTexts } from '../../../i18n/en/topology.ts';
import { memberCount } from '../../../model/topology.ts';

/** A shape to compare. */
export type ComparedShape = Pick<ClusterSpec, 'topology' | 'controlPlanes' | 'etcdMembers' | 'workers'>;
/** The left one and the right one. */
export type Pair = readonly [ComparedShape, ComparedShape];

/** Only what steers them differs. Two, so that one outlives the loss of a zone. */
const WORKERS = 2;
/** Machines are dealt to the zones in turn, so the first has most of each. */
export const FULLEST_ZONE = 'zone-a';

/** The questions that are asked most. */
export const PAIRS = {
  topology: [
    { topology: 'stacked', controlPlanes: 3, etcdMembers: 3, workers: WORKERS },
    { topology: 'external', controlPlanes: 3, etcdMembers: 3, workers: WORKERS },
  ],
  members: [
    { topology: 'stacked', controlPlanes: 3, etcdMembers: 3, workers: WORKERS },
    { topology: 'stacked', controlPlanes: 5, etcdMembers: 5, workers: WORKERS },
  ],
} as const satisfies Record<string, Pair>;

/** Names of machines by what they are there for. `members` are the `planes` where etcd is stacked, else the `hosts`. */
type Machines = Readonly<Record<'planes' | 'hosts' | 'members' | 'steering' | 'workers' | 'zone', readonly string[]>>;

/** The machines that the lab builds for a shape. Load balancer and workstation are left out: one asks through them. */
export function machinesOf(shape: ComparedShape): Machines {
  const plan = planMachines({ ...DEFAULT_SPEC, ...shape }).filter(({ role }) => role !== 'load-balancer' && role !== 'workstation');
  const of = (wanted: string): string[] => plan.filter(({ role }) => role === wanted).map(({ name }) => name);
  const [planes, hosts] = [of('control-plane'), of('etcd')];
  const zone = plan.filter((machine) => machine.zone === FULLEST_ZONE).map(({ name }) => name);
  return { planes, hosts, members: hosts.length > 0 ? hosts : planes, steering: [...planes, ...hosts], workers: of('worker'), zone };
}

/** The switch of a machine. An only control plane has no number, and shares the fate of the other cluster's first. */
export const switchOf = (machine: string): string => (machine === 'control-plane' ? 'control-plane-1' : machine);

/** A switch for each machine that steers; `only`: the side that alone has it. */
export function switchesOf(shapes: Pair): readonly { readonly name: string; readonly only?: number }[] {
  const sides = shapes.map((shape) => machinesOf(shape).steering.map(switchOf));
  return [...new Set(sides.flat())].sort().map((name) => {
    const has = sides.map((names) => names.includes(name));
    return has.includes(false) ? { name, only: has.indexOf(true) } : { name };
  });
}

/** The question that a pair asks, and a name for each side, by what differs. */
export function pairLabels([left, right]: Pair): { readonly title: string; readonly names: readonly string[] } {
  const { titles, sides, members } = compareTexts();
  const { names } = topologyTexts().places;
  if (left.topology !== right.topology) return { title: titles.topology, names: [names[left.topology], names[right.topology]] };
  const counts = [memberCount(left), memberCount(right)] as const;
  if (counts[0] !== counts[1]) return { title: titles.members(...counts), names: counts.map(members) };
  return { title: titles.other, names: [sides.left, sides.right] };
}

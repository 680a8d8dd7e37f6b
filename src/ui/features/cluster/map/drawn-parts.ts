/** Decides which rows, components and pods the map draws: all of them, or a step's `parts` and whatever is pointed at. Pure. */
import type { MachineInfo } from '#lab';
import type { ClusterSpec } from '#spec';
import { AGENTS, drawnComponents, ENDPOINT_COMPONENTS } from '#diagnoses';
import { matchesTarget, namesMachine, type MapItem } from '../../../model/spots.ts';

export const LOOPS: readonly string[] = ['kube-scheduler', 'kube-controller-manager', 'cloud-controller-manager'];
/** The names that have a tile of their own. Any other name is a machine's or a pod's. */
const TILES = ['kubectl', 'load-balancer', 'kube-apiserver', 'etcd', ...LOOPS, ...AGENTS, ...ENDPOINT_COMPONENTS];

export interface DrawnParts {
  /** Whether a step has chosen its parts. */
  readonly isFew: boolean;
  componentsOn(machine: MachineInfo): readonly string[];
  /** Whether a drawn pod could run on the machine, now or later. */
  mayHavePods(machine: MachineInfo): boolean;
  has(item: MapItem): boolean;
}

/** Whether a machine only hosts etcd. Its kubelet runs etcd as a static pod, but doesn't register a Node. */
const isEtcdHost = ({ roles }: MachineInfo): boolean =>
  roles.includes('etcd') && !roles.includes('control-plane') && !roles.includes('worker');

/** `pointedAt` lists the targets of a focus, a question or a replay. Without `parts`, everything is drawn. */
export function drawnParts(
  parts: readonly string[] | undefined,
  pointedAt: readonly string[],
  machines: ReadonlyMap<string, MachineInfo>,
  topology: ClusterSpec['topology'] | undefined,
): DrawnParts {
  // A tile on one machine is drawn on its siblings too, so that the cards match and don't give away which one is meant.
  const targets = [...(parts ?? []), ...pointedAt.flatMap((target) => [target, target.replace(/-\d+\//, '/')])];
  const isAmong = (among: readonly string[], item: MapItem): boolean => among.some((target) => matchesTarget(target, item, machines));
  const has = (item: MapItem): boolean => !parts || isAmong(targets, item);
  const isMachineName = (name: string): boolean => [...machines.keys()].some((machine) => namesMachine(name, machine, machines));
  const podTargets = targets
    .map((target) => target.split('/'))
    .filter((names) => !TILES.includes(names.at(-1)!) && !isMachineName(names.at(-1)!));
  const withMachine = targets.filter((target) => target.includes('/'));
  return {
    isFew: parts !== undefined,
    has,
    componentsOn: (machine) =>
      drawnComponents(machine, topology).filter((component) => {
        const item = { machine: machine.name, component };
        return isEtcdHost(machine) && AGENTS.includes(component) ? isAmong(withMachine, item) : TILES.includes(component) && has(item);
      }),
    mayHavePods: ({ name }) => !parts || podTargets.some(([first, pod]) => pod === undefined || namesMachine(first!, name, machines)),
  };
}

/** Whether a worker node is worth its place. */
export const hasPartOn = (drawn: DrawnParts, machine: MachineInfo): boolean =>
  drawn.has({ machine: machine.name, isMachine: true }) || drawn.mayHavePods(machine) || drawn.componentsOn(machine).length > 0;

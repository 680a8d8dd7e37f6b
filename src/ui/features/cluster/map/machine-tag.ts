/** Chooses the tag next to a machine's name: its most important status, or else its IP address. */
import type { ComponentInfo, LabFault, MachineInfo } from '#lab';
import { clusterSceneTexts } from '#texts/en/cluster-scene.ts';
import { mapTexts } from '#texts/en/map.ts';
import { nodeStatusLabels, shortName, stateStyle, type NodeObject } from '#diagnoses';
import type { ApiPath } from '../../../model/api-path.ts';
import { dateFaultLabel, diskFaultOf, diskFaultLabel } from '../../../model/fault-groups.ts';
import type { IconName } from '../../../components/icons.ts';

/**
 * The tone is `fault` for a problem, `state` if the machine is off, frozen or booting, `note` for a scheduling restriction, `holder` for the
 * load balancer in use, `remark` for what else a machine is, and `plain` for its address.
 */
export interface MachineTag {
  readonly mark: IconName | '';
  readonly label: string;
  /** Extra text that is shown if it fits. */
  readonly more?: string;
  readonly tone: 'fault' | 'state' | 'note' | 'holder' | 'remark' | 'plain';
}

/**
 * Whether a component has failed, is frozen or is off. An exited CoreDNS doesn't count: it exits whenever its pod moves to another node,
 * and a crash shows on its pod.
 */
const isUnhealthy = ({ name, state }: ComponentInfo): boolean =>
  !(name === 'coredns' && state === 'exited') && ['failed', 'frozen', 'off'].includes(stateStyle(state).tone);

/** Whether a tag is important enough to be shown even on a narrow card. */
export const isUrgent = ({ tone }: MachineTag): boolean => tone === 'fault' || tone === 'state';

/**
 * Returns a machine's tag. `apart` lists the machines that a network partition has cut off with it, including itself. With `isBrief`, an
 * unhealthy component takes priority over the Node's status.
 */
export function machineTag(
  machine: MachineInfo,
  node: NodeObject | undefined,
  faults: readonly LabFault[],
  apart: readonly string[],
  isBrief: boolean,
): MachineTag {
  const style = stateStyle(machine.state);
  const { tags } = mapTexts();
  const fault = (mark: IconName | '', label: string, more = ''): MachineTag => ({ mark, label, more, tone: 'fault' });
  if (style.tone !== 'serving') return { mark: style.mark, label: style.label, tone: style.tone === 'failed' ? 'fault' : 'state' };
  if (apart.length > 0) return apart.length === 1 ? fault('X', tags.isolated) : fault('X', ...tags.apart(apart.length - 1));
  const disk = diskFaultOf(faults, machine.name);
  if (disk) return fault('TriangleAlert', diskFaultLabel(disk));
  const dates = dateFaultLabel(faults, machine.name);
  if (dates) return fault('TriangleAlert', dates);
  const [ill, ...others] = machine.components
    .filter(isUnhealthy)
    .map(({ name, state }) => ({ name: shortName(name), ...stateStyle(state) }));
  if (ill && isBrief) return fault(ill.mark, `${ill.name} ${ill.label}`);
  const label = node ? nodeStatusLabels(node) : [];
  const isSilent = node?.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'Unknown');
  if (label.includes('NotReady')) return fault('X', 'NotReady', isSilent ? tags.silent : '');
  const pressure = label.find((word) => word.endsWith('Pressure'));
  if (pressure) return fault('TriangleAlert', pressure);
  // Put the number of unhealthy components before their names, which may not fit. Each component also shows its own state.
  if (ill) {
    const names = [ill, ...others.filter((other) => other.label === ill.label)].map(({ name }) => name);
    return fault(ill.mark, `${names.length} ${ill.label}`, `: ${names.join(', ')}`);
  }
  if (label.includes('SchedulingDisabled')) return { mark: 'Ban', label: tags.cordoned[0], more: tags.cordoned[1], tone: 'note' };
  if (label[0]) return { mark: 'Ban', label: label[0], tone: 'note' };
  return { mark: '', label: machine.address, tone: 'plain' };
}

/** A load balancer's tag is its part in the path. Its components show their own states. */
export function balancerTag(machine: MachineInfo, path: ApiPath, faults: readonly LabFault[], apart: readonly string[]): MachineTag {
  const texts = clusterSceneTexts().path;
  const own = machineTag({ ...machine, components: [] }, undefined, faults, apart, false);
  if (isUrgent(own)) return own;
  const { role = 'unused', serves } = path.entries.find((each) => each.machine === machine.name) ?? {};
  const more = ` · ${machine.address}`;
  if (role !== 'holder') return { mark: '', label: texts.roles[role], more, tone: 'remark' };
  if (serves === 'nothing') return { mark: 'X', label: texts.deadEnd, more: `: ${texts.forwardsNothing}`, tone: 'fault' };
  return { mark: '', label: path.kind === 'virtual' ? texts.roles.holder : texts.inUse, more, tone: 'holder' };
}

/** A healthy etcd host says that it isn't a node. */
export const etcdHostTag = (own: MachineTag, hasAddress: boolean): MachineTag =>
  own.tone === 'plain' ? { mark: '', label: mapTexts().tags.notNode, more: hasAddress ? ` · ${own.label}` : '', tone: 'remark' } : own;

/** What the head of a machine says beside its name: the one thing that matters most now, else its address. Pure. */
import type { ComponentInfo, LabFault, MachineInfo } from '#lab';
import { mapTexts } from '../../../i18n/en/map.ts';
import { dateFaultLabel, diskFaultOf, diskFaultLabel } from '../../../model/fault-groups.ts';
import { stateStyle, shortName } from '../../../model/state-styles.ts';
import { nodeStatusLabels, type NodeObject } from '../../../model/objects.ts';
import type { IconName } from '../../../components/icons.ts';

/** fault: wrong; state: off, frozen or on its way; note: pods are kept from it; plain: nothing to say. */
export interface MachineTag {
  readonly mark: IconName | '';
  readonly label: string;
  /** What follows where there is room for it. */
  readonly more?: string;
  readonly tone: 'fault' | 'state' | 'note' | 'plain';
}

/** CoreDNS exits whenever its pod moves to another node. If it crashes, its pod shows that. */
const isIll = ({ name, state }: ComponentInfo): boolean =>
  !(name === 'coredns' && state === 'exited') && ['failed', 'frozen', 'off'].includes(stateStyle(state).tone);

/** What a machine says even where there is room for little. */
export const isUrgent = ({ tone }: MachineTag): boolean => tone === 'fault' || tone === 'state';

/** With `isBrief`, the machine's parts aren't drawn, so a part that is out of order comes before the node's status. */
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
  const [ill, ...others] = machine.components.filter(isIll).map(({ name, state }) => ({ name: shortName(name), ...stateStyle(state) }));
  if (ill && isBrief) return fault(ill.mark, `${ill.name} ${ill.label}`);
  const label = node ? nodeStatusLabels(node) : [];
  const isSilent = node?.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'Unknown');
  if (label.includes('NotReady')) return fault('X', 'NotReady', isSilent ? tags.silent : '');
  const pressure = label.find((word) => word.endsWith('Pressure'));
  if (pressure) return fault('TriangleAlert', pressure);
  // The part itself is marked, and its name may not fit here.
  if (ill) {
    const names = [ill, ...others.filter((other) => other.label === ill.label)].map(({ name }) => name);
    return fault(ill.mark, `${names.length} ${ill.label}`, `: ${names.join(', ')}`);
  }
  if (label.includes('SchedulingDisabled')) return { mark: 'Ban', label: tags.cordoned[0], more: tags.cordoned[1], tone: 'note' };
  if (label[0]) return { mark: 'Ban', label: label[0], tone: 'note' };
  return { mark: '', label: machine.address, tone: 'plain' };
}

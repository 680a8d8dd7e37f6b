/** Derives the state that the map shows for a component. If the machine is off, frozen or stuck, so is the component. */
import type { ComponentInfo, MachineInfo } from '#lab';
import { mapTexts } from '#texts/en/map.ts';
import { componentOf, displacedBy, drawnComponents, isActiveLeader, isHost, stateStyle } from '#diagnoses';
import { kindOf, lookOf, type ComponentKind } from '../../../components/component-kinds.ts';
import type { ItemSpot } from '../../../model/spots.ts';
import type { Drawing } from './drawing.ts';

/** Whether a machine has no power. Its card says so once, and its tiles don't repeat it. */
export const isOff = ({ state }: MachineInfo): boolean => state === 'off' || state === 'down';

export interface ComponentDisplay {
  /** The state is `absent` if a running machine hasn't reported the component. */
  readonly component: ComponentInfo;
  readonly style: ReturnType<typeof stateStyle>;
  /** Whether this instance is the active leader. */
  readonly acts: boolean;
  /** Whether it acts although it has lost its Lease. */
  readonly isDisplaced: boolean;
  readonly kind: ComponentKind;
  /** A CSS color. */
  readonly hue: string;
}

export function componentDisplay(machine: MachineInfo, name: string): ComponentDisplay {
  const reported = componentOf(machine, name) ?? { name, state: 'absent' };
  const state = machine.state === 'down' ? 'off' : machine.state;
  const component = state === 'running' || state === 'booting' ? reported : { ...reported, state };
  const kind = kindOf(name) ?? 'pod';
  const acts = isActiveLeader(component);
  const isDisplaced = acts && displacedBy(component) !== '';
  return { component, style: stateStyle(component.state), acts, isDisplaced, kind, hue: lookOf(kind).hue };
}

/** Whether to leave out a component's role. The only instance is always the leader, which a lesson's simplified picture doesn't mention. */
export function hidesRole({ cluster, spotlight }: Drawing, name: string): boolean {
  if (spotlight.parts === undefined || spotlight.shows('leases') || spotlight.shows('terms')) return false;
  return [...cluster.machines.values()].filter((machine) => drawnComponents(machine, cluster.spec?.topology).includes(name)).length === 1;
}

/** Whether etcd no longer lists a machine's member, and that member has ended or is the last to learn of its removal. */
export function isRemovedMember(machine: MachineInfo, members: readonly string[]): boolean {
  const { component, style } = componentDisplay(machine, 'etcd');
  const hasEnded = style.tone === 'off' || style.tone === 'failed';
  if (component.state === 'removed') return true;
  if (members.length === 0 || members.includes(machine.name) || isHost(machine)) return false;
  const others = component.membership?.members.map(({ name }) => name).filter((name) => name !== machine.name) ?? [];
  return hasEnded || (others.length === members.length && others.every((name) => members.includes(name)));
}

/** What a screen reader says about a tile's spot, after the tile's name and state. */
export function spokenSpot(spot: ItemSpot | undefined): string {
  if (!spot) return '';
  const texts = mapTexts().spot;
  const parts = [
    spot.look !== 'quiet' && texts[spot.look],
    spot.numbers.length > 0 && texts.numbers(spot.numbers.join(' ')),
    spot.noted?.note,
  ];
  return parts.flatMap((part) => (part ? `, ${part}` : [])).join('');
}

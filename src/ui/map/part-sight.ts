/** What the map says of a component of a machine. What is on a frozen or stuck machine stands still, too. Pure. */
import type { ComponentInfo, MachineInfo } from '#lab';
import { componentOf } from '../words/cluster-summary.ts';
import { actsNow, lookOf } from '../words/state-words.ts';

/** A component as it is shown. */
export interface PartSight {
  /** As it was told; without a word of it, not started. */
  readonly component: ComponentInfo;
  readonly look: ReturnType<typeof lookOf>;
  /** Where only one may act: it does. */
  readonly acts: boolean;
}

/** How a component of a machine is shown. */
export function partSight(machine: MachineInfo, name: string): PartSight {
  const told = componentOf(machine, name) ?? { name, state: 'absent' };
  const component = machine.state === 'frozen' || machine.state === 'stuck' ? { ...told, state: machine.state } : told;
  return { component, look: lookOf(component.state), acts: actsNow(component) };
}

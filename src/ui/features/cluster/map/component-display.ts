/** What the map says about a machine's component. If the machine is off, frozen or stuck, so is the component. */
import type { ComponentInfo, MachineInfo } from '#lab';
import { componentOf } from '../../../model/cluster-summary.ts';
import { actsNow, stateStyle } from '../../../model/state-styles.ts';

/** A component as it is shown. */
export interface ComponentDisplay {
  /** As it was told; without a word of it, not started. */
  readonly component: ComponentInfo;
  readonly style: ReturnType<typeof stateStyle>;
  /** Where only one may act: it does. */
  readonly acts: boolean;
}

/** How a component of a machine is shown. */
export function componentDisplay(machine: MachineInfo, name: string): ComponentDisplay {
  const told = componentOf(machine, name) ?? { name, state: 'absent' };
  const state = machine.state === 'down' ? 'off' : machine.state;
  const component = state === 'running' || state === 'booting' ? told : { ...told, state };
  return { component, style: stateStyle(component.state), acts: actsNow(component) };
}

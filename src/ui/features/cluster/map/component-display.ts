/** Derives the state that the map shows for a component. If the machine is off, frozen or stuck, so is the component. */
import type { ComponentInfo, MachineInfo } from '#lab';
import { componentOf } from '../../../model/cluster-summary.ts';
import { isActiveLeader, stateStyle } from '../../../model/state-styles.ts';

export interface ComponentDisplay {
  /** The state is `absent` if a running machine hasn't reported the component. */
  readonly component: ComponentInfo;
  readonly style: ReturnType<typeof stateStyle>;
  /** Whether this instance is the active leader. */
  readonly acts: boolean;
}

export function componentDisplay(machine: MachineInfo, name: string): ComponentDisplay {
  const reported = componentOf(machine, name) ?? { name, state: 'absent' };
  const state = machine.state === 'down' ? 'off' : machine.state;
  const component = state === 'running' || state === 'booting' ? reported : { ...reported, state };
  return { component, style: stateStyle(component.state), acts: isActiveLeader(component) };
}

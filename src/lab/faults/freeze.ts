/** The fault that suspends one component. Its leases can expire without it noticing. */
import type { Fault } from './fault.ts';
import { isFrozen, isAlive } from './machine-states.ts';

export const freeze: Fault = {
  name: 'freeze',
  of: 'component',
  isPossible: (context) => isAlive(context) && !isFrozen(context),
  act: (lab, { machine, component = '' }) => lab.machines.freeze(machine, component),
  remedy: {
    name: 'thaw',
    isPossible: isFrozen,
    act: (lab, { machine, component = '' }) => lab.machines.thaw(machine, component),
  },
  async draw(lab, { machine, component = '' }) {
    await lab.machines.freeze(machine, component);
    return () => lab.machines.thaw(machine, component);
  },
};

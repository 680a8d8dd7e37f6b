/** Stops a component with SIGTERM. */
import type { Fault } from './fault.ts';
import { isFrozen, isAlive } from './machine-states.ts';

export const stop: Fault = {
  name: 'stop',
  of: 'component',
  isDestructive: true,
  isPossible: (context) => isAlive(context) && !isFrozen(context),
  act: (lab, { machine, component = '' }) => lab.machines.stop(machine, component),
  remedy: {
    name: 'start',
    isPossible: (context) => context.component !== undefined && !isAlive(context),
    act: (lab, { machine, component = '' }) => lab.machines.start(machine, component),
  },
};

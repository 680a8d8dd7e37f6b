/** Kills a component with SIGKILL. */
import type { Fault } from './fault.ts';
import { isAlive } from './machine-states.ts';

export const kill: Fault = {
  name: 'kill',
  of: 'component',
  isDestructive: true,
  isPossible: isAlive,
  act: (lab, { machine, component = '' }) => lab.machines.kill(machine, component),
  async draw(lab, { machine, component = '' }) {
    await lab.machines.kill(machine, component);
    return () => Promise.resolve();
  },
};

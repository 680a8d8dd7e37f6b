/** Suspends every process on a machine, as SIGSTOP does. */
import type { Fault } from './fault.ts';
import { isOn } from './machine-states.ts';

export const freezeMachine: Fault = {
  name: 'freeze-machine',
  of: 'machine',
  isPossible: (context) => isOn(context) && context.machine?.state !== 'frozen',
  act: (lab, { machine }) => lab.machines.freeze(machine),
  remedy: {
    name: 'thaw-machine',
    isPossible: ({ machine }) => machine?.state === 'frozen',
    act: (lab, { machine }) => lab.machines.thaw(machine),
  },
  async draw(lab, { machine }) {
    await lab.machines.freeze(machine);
    return () => lab.machines.thaw(machine);
  },
};

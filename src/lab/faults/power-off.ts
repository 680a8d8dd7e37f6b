/** The fault that cuts a machine's power. */
import type { Fault } from './fault.ts';
import { isOn } from './machine-states.ts';

export const powerOff: Fault = {
  name: 'power-off',
  of: 'machine',
  isDestructive: true,
  isPossible: isOn,
  act: (lab, { machine }) => lab.machines.powerOff(machine),
  remedy: {
    name: 'power-on',
    isPossible: (context) => !isOn(context),
    act: (lab, { machine }) => lab.machines.powerOn(machine),
  },
  async draw(lab, { machine }) {
    await lab.machines.powerOff(machine);
    return () => lab.machines.powerOn(machine);
  },
};

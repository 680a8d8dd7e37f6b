/** The fault that cuts a machine's power. */
import type { Fault } from './fault.ts';
import { isOn } from './machine-states.ts';

export const powerOff: Fault = {
  name: 'power-off',
  of: 'machine',
  texts: {
    en: { title: 'Power off', does: 'Cuts the power immediately. Data that isn’t on disk yet is lost.' },
    de: { title: 'Ausschalten', does: 'Trennt sofort den Strom. Daten, die noch nicht auf der Festplatte sind, gehen verloren.' },
  },
  isDestructive: true,
  isPossible: isOn,
  act: (lab, { machine }) => lab.machines.powerOff(machine),
  remedy: {
    texts: {
      en: { title: 'Power on', does: 'Boots the machine from its disk.' },
      de: { title: 'Einschalten', does: 'Startet die Maschine von ihrer Festplatte.' },
    },
    isPossible: (context) => !isOn(context),
    act: (lab, { machine }) => lab.machines.powerOn(machine),
  },
  async draw(lab, { machine }) {
    await lab.machines.powerOff(machine);
    return () => lab.machines.powerOn(machine);
  },
};

/** The fault that briefly cuts the power of every machine, so that all of them reboot. */
import type { Fault } from './fault.ts';

export const cutAllPower: Fault = {
  name: 'cut-all-power',
  of: 'cluster',
  isDestructive: true,
  isPossible: () => true,
  async act({ machines }) {
    const on = (await machines.list()).filter(({ power }) => power === 'on');
    await Promise.all(on.map(({ name }) => machines.restart(name)));
  },
};

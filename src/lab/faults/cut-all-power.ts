/** The fault that briefly cuts the power of every machine, so that all of them reboot. */
import type { Fault } from './fault.ts';

export const cutAllPower: Fault = {
  name: 'cut-all-power',
  of: 'cluster',
  texts: {
    en: {
      title: 'Cut the power to all machines',
      does: 'The machines lose everything in memory and boot from their disks. etcd keeps its data, and containers restart.',
    },
    de: {
      title: 'Stromausfall auf allen Maschinen',
      does: 'Die Maschinen verlieren ihren Arbeitsspeicher und booten von ihren Festplatten. etcd behält seine Daten, und Container starten neu.',
    },
  },
  isDestructive: true,
  isPossible: () => true,
  async act({ machines }) {
    const on = (await machines.list()).filter(({ power }) => power === 'on');
    await Promise.all(on.map(({ name }) => machines.restart(name)));
  },
};

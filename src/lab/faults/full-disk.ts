/** The fault that fills a disk, so that every write fails. */
import { diskFault, randomDiskFault } from './disk-faults.ts';
import type { Fault } from './fault.ts';

export const fullDisk: Fault = {
  ...diskFault('full', {
    name: 'full-disk',
    describe: { en: 'disk full', de: 'Festplatte voll' },
    texts: {
      en: { title: 'Fill disk', does: 'Every write fails: no space left on device.' },
      de: { title: 'Festplatte füllen', does: 'Jeder Schreibvorgang scheitert: no space left on device.' },
    },
  }),
  draw: randomDiskFault('full'),
};

/** The fault that makes every write to a disk much slower. */
import { DISK_LATENCY_MAX_MS } from '../storage/disk-latency.ts';
import { diskFault, randomDiskFault } from './disk-faults.ts';
import type { Fault } from './fault.ts';

export const slowDisk: Fault = {
  ...diskFault('slow', {
    name: 'slow-disk',
    describe: { en: 'disk slow', de: 'Festplatte langsam' },
    texts: {
      en: { title: 'Slow down disk', does: 'Makes every write much slower, which delays etcd’s commits.' },
      de: { title: 'Festplatte verlangsamen', does: 'Jeder Schreibvorgang dauert viel länger. Das verzögert die Commits von etcd.' },
    },
  }),
  maxLatencyMs: DISK_LATENCY_MAX_MS,
  act: (lab, { machine, latencyMs }) => (latencyMs === undefined ? lab.disk.fault(machine, 'slow') : lab.disk.latency(machine, latencyMs)),
  draw: randomDiskFault('slow'),
};

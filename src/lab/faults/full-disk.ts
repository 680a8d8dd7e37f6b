/** The fault that fills a disk, so that every write fails. */
import { diskFault, randomDiskFault } from './disk-faults.ts';
import type { Fault } from './fault.ts';

export const fullDisk: Fault = {
  ...diskFault('full', 'full-disk'),
  draw: randomDiskFault('full'),
};

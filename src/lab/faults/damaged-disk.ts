/** The fault that corrupts the end of each log file on a disk, as a torn write would. */
import { diskFault } from './disk-faults.ts';
import type { Fault } from './fault.ts';

export const damagedDisk: Fault = diskFault('corrupt-tail', 'damaged-disk');

/** Makes a disk read-only, as when Linux remounts it after an error. */
import { diskFault } from './disk-faults.ts';
import type { Fault } from './fault.ts';

export const readOnlyDisk: Fault = diskFault('read-only', 'read-only-disk');

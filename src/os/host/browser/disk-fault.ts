/** What the lab may do to a disk in a browser, wherever it keeps its data. */
import { DiskError } from '../storage/disk.ts';

/** The faults of a disk. */
export type BrowserDiskFault = 'none' | 'full' | 'read-only' | 'corrupt-tail';

/** Throws DiskError where the fault refuses a write. */
export function admitWrite(fault: BrowserDiskFault): void {
  if (fault === 'full') throw new DiskError('full', 'no space left on device');
  if (fault === 'read-only') throw new DiskError('read-only', 'read-only file system');
}

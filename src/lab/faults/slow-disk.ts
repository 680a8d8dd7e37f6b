/** The fault that makes every write to a disk much slower. */
import { DISK_LATENCY_MAX_MS } from '../storage/disk-latency.ts';
import { diskFault, randomDiskFault } from './disk-faults.ts';
import type { Fault } from './fault.ts';

export const slowDisk: Fault = {
  ...diskFault('slow', 'slow-disk'),
  maxLatencyMs: DISK_LATENCY_MAX_MS,
  act: (lab, { machine, latencyMs }) => (latencyMs === undefined ? lab.disk.fault(machine, 'slow') : lab.disk.latency(machine, latencyMs)),
  draw: randomDiskFault('slow'),
};

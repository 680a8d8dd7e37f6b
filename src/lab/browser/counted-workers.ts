/** Limits the total number of machines across a page's clusters: the learner's own, a lesson's, and those in a comparison. */
import type { StartWorker } from './start-worker.ts';

/** Wraps `start` so that it throws if `maxMachines` machines are already running. */
export function countedWorkers(start: StartWorker, maxMachines: number): StartWorker {
  const machines = new Set<Worker>();
  return (entry, name) => {
    if (entry === 'clock' || entry === 'memory-disks') return start(entry, name);
    if (machines.size >= maxMachines)
      throw new RangeError(`one tab can run ${maxMachines} machines across all its clusters; power some off first`);
    const worker = start(entry, name);
    const terminate = worker.terminate.bind(worker);
    machines.add(worker);
    worker.terminate = () => {
      machines.delete(worker);
      terminate();
    };
    return worker;
  };
}

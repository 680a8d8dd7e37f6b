/** Starts the workers that nearly every cluster needs, so that they download and compile their code while the page loads. */
import type { WorkerEntry } from '#host/browser';
import type { StartWorker } from './start-worker.ts';

/** The machines may load in this order (staggered-starts.ts), so those with the most code of their own come first. */
const ENTRIES: readonly WorkerEntry[] = ['control-plane-host', 'workstation', 'worker-host', 'clock', 'memory-disks'];

/** Wraps `start` so that it hands out a worker that was started early, if there is one, before it creates a new one. */
export function withEarlyWorkers(start: StartWorker): {
  start: StartWorker;
  startEarly(hasLoadBalancer: boolean): void;
  endUnused(): void;
} {
  const waiting = new Map<WorkerEntry, Worker>();
  function take(entry: WorkerEntry): Worker | undefined {
    const worker = waiting.get(entry);
    waiting.delete(entry);
    return worker;
  }
  return {
    start: (entry, name) => take(entry) ?? start(entry, name),
    startEarly(hasLoadBalancer) {
      for (const entry of ENTRIES.concat(hasLoadBalancer ? 'load-balancer' : [])) {
        const worker = start(entry, entry);
        // Discard an early worker that fails. `start` later creates a new one, and its caller reports the error if that fails too.
        worker.addEventListener('error', () => take(entry)?.terminate());
        waiting.set(entry, worker);
      }
    },
    endUnused: () => waiting.forEach((_, entry) => take(entry)?.terminate()),
  };
}

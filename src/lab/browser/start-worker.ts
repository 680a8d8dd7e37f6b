/** Starts the workers that machines, disks, the clock and drills run in, for the package and the dev server. */
import type { WorkerEntry } from '#host/browser';

/** Starts a worker. `name` labels it in the browser's developer tools. */
export type StartWorker = (entry: WorkerEntry, name: string) => Worker;

export const isService = (entry: WorkerEntry): boolean => entry === 'clock' || entry === 'memory-disks' || entry === 'drill';

/** Starts the worker for an entry. Each `new Worker(new URL(…))` is spelled out, because the bundler detects workers by that pattern. */
export function startWorker(entry: WorkerEntry, name: string): Worker {
  switch (entry) {
    case 'control-plane-host':
      return new Worker(new URL('../../../workers/control-plane-host.ts', import.meta.url), { type: 'module', name });
    case 'worker-host':
      return new Worker(new URL('../../../workers/worker-host.ts', import.meta.url), { type: 'module', name });
    case 'load-balancer':
      return new Worker(new URL('../../../workers/load-balancer.ts', import.meta.url), { type: 'module', name });
    case 'workstation':
      return new Worker(new URL('../../../workers/workstation.ts', import.meta.url), { type: 'module', name });
    case 'memory-disks':
      return new Worker(new URL('../../../workers/memory-disks.ts', import.meta.url), { type: 'module', name });
    case 'drill':
      return new Worker(new URL('../../../workers/drill.ts', import.meta.url), { type: 'module', name });
    case 'clock':
      return new Worker(new URL('../../../workers/clock.ts', import.meta.url), { type: 'module', name });
  }
}

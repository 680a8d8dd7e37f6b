/** Where the workers of a page come from: its site, or blobs where the browser starts none from an address. */
import type { WorkerPool } from '#host/browser';
import { countedWorkers } from './counted-workers.ts';
import { hasSpareMemory } from './device-memory.ts';
import { withEarlyWorkers } from './early-workers.ts';
import { withSpareCopies } from './spare-copies.ts';
import { startWorker, type StartWorker } from './start-worker.ts';

/** Returns undefined where workers can start from their site. */
function blobWorkers(): (() => Promise<StartWorker>) | undefined {
  const packed = document.getElementById('packed-workers')?.textContent;
  if (packed) return async () => (await import('./packed-workers.ts')).packedWorkers(packed);
  return window.origin === 'null' ? async () => (await import('./fetched-workers.ts')).fetchedWorkers() : undefined;
}

/** The workers of all labs of one page. Nothing is fetched until one of these is called. */
export interface PageWorkers {
  /** Rejects if a script can't be downloaded. */
  readonly pool: () => Promise<WorkerPool>;
  /** Starts one worker of each kind, before the cluster's shape is known. */
  readonly startEarly: (hasLoadBalancer: boolean) => Promise<void>;
  /** Terminates those that no cluster has taken. */
  readonly endUnused: () => void;
  /** Downloads that the first cluster doesn't need wait for this, and `onIdle` resolves it. */
  readonly idle: Promise<void>;
  readonly onIdle: () => void;
}

export function pageWorkers(): PageWorkers {
  let onIdle = (): void => undefined;
  const idle = new Promise<void>((resolve) => (onIdle = resolve));
  const site = withEarlyWorkers(withSpareCopies(startWorker, idle));
  let chosen: Promise<WorkerPool> | undefined;
  const pool = (): Promise<WorkerPool> =>
    (chosen ??= Promise.all([
      blobWorkers()?.() ?? site.start,
      import('#lab').then(({ MAX_MACHINES }) => MAX_MACHINES),
      import('#host/browser').then(({ WorkerPool }) => WorkerPool),
    ]).then(
      ([start, most, Pool]) => new Pool(countedWorkers(start, most), hasSpareMemory()),
      (error: unknown) => {
        chosen = undefined;
        throw error;
      },
    ));
  return {
    idle,
    onIdle,
    pool,
    startEarly: async (hasLoadBalancer) => (blobWorkers() ? void (await pool()) : site.startEarly(hasLoadBalancer)),
    endUnused: site.endUnused,
  };
}

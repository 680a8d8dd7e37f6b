/** Starts a page's workers from the site's URLs, or from blobs where the browser doesn't allow that. */
import type { WorkerPool } from '#host/browser';
import { scriptBlob } from '#loader';
import { MAX_MACHINES } from '#spec';
import { countedWorkers } from './counted-workers.ts';
import { hasSpareMemory } from './device-memory.ts';
import { withEarlyWorkers } from './early-workers.ts';
import { siteWorkers } from './site-workers.ts';
import { startWorker, type StartWorker } from './start-worker.ts';

/**
 * Starts the workers that the single-file build embeds as plain scripts (scripts/build-single.mjs). On a `file:` page, they can't import
 * modules.
 */
function packedWorkers(json: string): StartWorker {
  const { pieces, entries } = JSON.parse(json) as { pieces: string[]; entries: Record<string, number[]> };
  const scripts = new Map(Object.entries(entries).map(([entry, numbers]) => [entry, scriptBlob(...numbers.map((at) => pieces[at]!))]));
  return (entry, name) => new Worker(scripts.get(entry)!, { name });
}

function workerSource(idle: Promise<void>, needsCopies: Promise<void>): StartWorker {
  const packed = document.getElementById('packed-workers')?.textContent;
  if (packed) return packedWorkers(packed);
  if (import.meta.hot) return startWorker;
  return siteWorkers(idle, needsCopies);
}

/** The Web Workers that all labs on a page share. No worker code is downloaded until `pool` or `startEarly` is called. */
export interface PageWorkers {
  /** Returns the page's worker pool. Rejects if the pool's code can't be downloaded. */
  readonly pool: () => Promise<WorkerPool>;
  /** Starts one Web Worker of each kind in advance, before the cluster's spec is known. */
  readonly startEarly: (hasLoadBalancer: boolean) => Promise<void>;
  /** Terminates the early workers that no cluster has used. */
  readonly endUnused: () => void;
  /** Resolves when `onIdle` is called. Downloads that the first cluster doesn't need wait for it. */
  readonly idle: Promise<void>;
  readonly onIdle: () => void;
  /** Downloads all code that machines load lazily, and keeps it in memory. Call it if the page has no offline copy. */
  readonly keepCode: () => void;
}

export function pageWorkers(): PageWorkers {
  let onIdle = (): void => undefined;
  const idle = new Promise<void>((resolve) => (onIdle = resolve));
  let keepCode = (): void => undefined;
  const needsCopies = new Promise<void>((resolve) => (keepCode = resolve));
  const site = withEarlyWorkers(workerSource(idle, needsCopies));
  let chosen: Promise<WorkerPool> | undefined;
  const pool = (): Promise<WorkerPool> =>
    (chosen ??= import('#host/browser').then(
      ({ WorkerPool }) => new WorkerPool(countedWorkers(site.start, MAX_MACHINES), hasSpareMemory()),
      (error: unknown) => {
        chosen = undefined;
        throw error;
      },
    ));
  return {
    idle,
    onIdle,
    keepCode,
    pool,
    startEarly: async (hasLoadBalancer) => site.startEarly(hasLoadBalancer),
    endUnused: site.endUnused,
  };
}

// @ts-check
/** A pool of worker threads that run thread.ts. Threads end with their process, so an interrupted build leaves none behind. */
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { bundleModule } from '../load.mjs';
import { writeAtomically } from '../whole-build.mjs';

/** Most of what a cluster allocates dies young, if it is given the time. */
const resourceLimits = { maxYoungGenerationSizeMb: 192 };

/**
 * @typedef {object} Threads
 * @property {(request: import('./thread.ts').Request) => Promise<import('./clusters.ts').ClusterFiles>} run Uses an idle thread, or starts another.
 * @property {() => Promise<unknown>} close
 */

/**
 * @param {string} folder The bundled script is kept here.
 * @returns {Threads}
 */
export function createThreads(folder) {
  const script = join(folder, 'thread.mjs');
  async function bundle() {
    if (!existsSync(script)) writeAtomically(script, await bundleModule('scripts/prepared/thread.ts'));
  }
  /** @type {Promise<void> | undefined} */
  let bundled;
  let isClosed = false;
  /** @type {Set<Worker>} */
  const all = new Set();
  /** @type {Worker[]} */
  const idle = [];
  return {
    async run(request) {
      await (bundled ??= bundle());
      if (isClosed) throw new Error('The build has ended.');
      const worker = idle.pop() ?? new Worker(script, { resourceLimits });
      all.add(worker);
      worker.postMessage(request);
      const [result] = await once(worker, 'message');
      idle.push(worker);
      return result;
    },
    close() {
      isClosed = true;
      return Promise.all([...all].map((worker) => worker.terminate()));
    },
  };
}

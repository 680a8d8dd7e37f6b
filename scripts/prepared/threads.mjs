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
 * @property {(request: import('./thread.ts').Request) => Promise<any>} run Uses an idle thread, or starts another.
 * @property {() => Promise<unknown>} close
 */

/**
 * @param {string} folder The bundled script is kept here.
 * @returns {Promise<Threads>}
 */
export async function createThreads(folder) {
  const script = join(folder, 'thread.mjs');
  if (!existsSync(script)) writeAtomically(script, await bundleModule('scripts/prepared/thread.ts'));
  /** @type {Set<Worker>} */
  const all = new Set();
  /** @type {Worker[]} */
  const idle = [];
  return {
    async run(request) {
      const worker = idle.pop() ?? new Worker(script, { resourceLimits });
      all.add(worker);
      worker.postMessage(request);
      const [result] = await once(worker, 'message');
      idle.push(worker);
      return result;
    },
    close: () => Promise.all([...all].map((worker) => worker.terminate())),
  };
}

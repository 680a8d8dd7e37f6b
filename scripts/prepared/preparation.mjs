// @ts-check
/** Decides which cluster is prepared when: several at once, each after its base, and first the one that a learner is waiting for. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadModule } from '../load.mjs';
import { writeAtomically } from '../whole-build.mjs';
import { cacheFolder, sourceHash } from './cache.mjs';
import { createThreads } from './threads.mjs';

/** @import { Plan, PlannedFile } from './plan.ts' */
/** @import { Threads } from './threads.mjs' */

const KEPT_MS = 7 * 24 * 60 * 60 * 1_000;
/** A device whose clock is up to this far behind the build's can still use the clusters. */
const AGE_MS = 10 * 60 * 1_000;
/** Each thread needs its own memory and compiles the simulator again, and few clusters have no base to wait for. */
const THREADS_MAX = 4;

/**
 * @typedef {object} Preparation
 * @property {Plan} plan
 * @property {(name: string) => Promise<string>} file Prepares a file unless it's cached, and resolves to its path.
 * @property {(name: string) => void} prioritize
 * @property {() => Promise<unknown>} close
 */

/**
 * @param {{ plan: Plan, folder: string, threads: Threads, concurrency: number }} options
 * @returns {Preparation}
 */
export function createPreparation({ plan, folder, threads, concurrency }) {
  /** @type {Map<string, Promise<string>>} */
  const requested = new Map();
  /** @type {(PlannedFile & { resolve(path: Promise<string>): void })[]} */
  let waiting = [];
  let running = 0;

  /** @param {PlannedFile} planned */
  async function prepare({ name, picture, spec, base }) {
    running++;
    try {
      const baseFile = base === undefined ? undefined : readFileSync(join(folder, base));
      const files = await threads.run([spec, plan.wallMs, baseFile]);
      // A cluster that is cached therefore always has its picture.
      writeAtomically(join(folder, picture), files.picture);
      writeAtomically(join(folder, name), files.cluster);
      return join(folder, name);
    } finally {
      running--;
      startWaiting();
    }
  }

  function startWaiting() {
    while (running < concurrency) {
      const next = waiting.find(({ base }) => base === undefined || existsSync(join(folder, base)));
      if (!next) return;
      waiting = waiting.filter((job) => job !== next);
      next.resolve(prepare(next));
    }
  }

  /** @type {Preparation['file']} */
  function file(name) {
    const pictured = plan.files.find(({ picture }) => picture === name);
    if (pictured) return file(pictured.name).then(() => join(folder, name));
    const path =
      requested.get(name) ??
      new Promise((resolve, reject) => {
        const planned = plan.files.find((each) => each.name === name);
        if (!planned) throw new Error(`${name} isn't a planned cluster.`);
        if (existsSync(join(folder, name))) return resolve(join(folder, name));
        if (planned.base !== undefined) file(planned.base).catch(reject);
        waiting.push({ ...planned, resolve });
        startWaiting();
      });
    requested.set(name, path);
    return path;
  }

  return {
    plan,
    file,
    prioritize(name) {
      const urgent = [name, waiting.find((job) => job.name === name)?.base];
      waiting.sort((one, other) => Number(urgent.includes(other.name)) - Number(urgent.includes(one.name)));
    },
    close() {
      waiting = [];
      return threads.close();
    },
  };
}

/**
 * @param {string} path
 * @param {string} sources
 * @returns {Promise<Plan>}
 */
async function cachedPlan(path, sources) {
  const cached = existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : undefined;
  if (cached && Date.now() - cached.wallMs < KEPT_MS) return cached;
  const { planClusters } = /** @type {typeof import('./plan.ts')} */ (await loadModule('scripts/prepared/plan.ts'));
  const plan = planClusters(sources, Date.now() - AGE_MS);
  writeAtomically(path, JSON.stringify(plan));
  return plan;
}

/**
 * @param {number} cores How many cores it may use.
 * @param {Plan} [plan] The plan of an unfinished build. The default is the plan for the current sources.
 */
export async function openPreparation(cores, plan) {
  const sources = plan?.sources ?? sourceHash();
  const folder = cacheFolder(sources);
  const threads = createThreads(folder);
  plan ??= await cachedPlan(join(folder, 'plan.json'), sources);
  return createPreparation({ plan, folder, threads, concurrency: Math.max(1, Math.min(cores, THREADS_MAX)) });
}

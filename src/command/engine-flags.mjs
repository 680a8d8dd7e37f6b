// @ts-check
/** Tunes V8 for builds, tests and drills. */
import { setFlagsFromString } from 'node:v8';

const IS_NODE_20 = process.versions.node.startsWith('20.');

/** Compilers and clusters make many short-lived objects, so a large heap saves most garbage collections. */
const HEAP_FLAGS = ['--min-semi-space-size=64', '--max-semi-space-size=64', '--initial-old-space-size=512'];

/** Node 20 optimizes too early for builds, linters and tests, which run a lot of code briefly. Later versions don't have that flag. */
const LATE_OPTIMIZATION_FLAGS = IS_NODE_20 ? ['--interrupt-budget=600000'] : [];

/** Simulations spread their time over thousands of functions that are never optimized, so those skip the interpreter. */
const NO_INTERPRETER_FLAGS = IS_NODE_20 ? ['--always-sparkplug'] : [];

export const STARTUP_FLAGS = [...HEAP_FLAGS, ...LATE_OPTIMIZATION_FLAGS];
export const SIMULATION_FLAGS = [...STARTUP_FLAGS, ...NO_INTERPRETER_FLAGS];

/** Inlining doubles the optimizing compiler's work, and a build ends before that pays off. This applies to worker threads too. */
export const disableInlining = () => setFlagsFromString('--no-turbo-inlining');

/**
 * From Node 24 on, a quick optimizing compiler comes first. A short simulation has few hot functions and a small heap, so the slow one pays
 * off only late, and helper threads for collecting garbage cost more than they save.
 */
const SHORT_RUN_FLAGS =
  Number.parseInt(process.versions.node) >= 24
    ? ['--invocation-count-for-turbofan=40000', '--always-sparkplug', '--no-parallel-scavenge']
    : [];

/** For a short simulation in a process that is already running, whose heap can't be changed anymore. */
export function tuneCompilers() {
  disableInlining();
  for (const flag of [...LATE_OPTIMIZATION_FLAGS, ...NO_INTERPRETER_FLAGS, ...SHORT_RUN_FLAGS]) setFlagsFromString(flag);
}

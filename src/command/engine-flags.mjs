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

/** From Node 24 on, a quick optimizing compiler comes first. A simulation has few hot functions, so the slow one pays off only late. */
const IS_NODE_24_OR_LATER = Number.parseInt(process.versions.node) >= 24;
const LATE_TURBOFAN_FLAGS = IS_NODE_24_OR_LATER ? ['--invocation-count-for-turbofan=40000', '--always-sparkplug'] : [];

/** A running process can't be given a large heap, but it can grow one sooner. Helper threads cost more than they save in collecting it. */
const HEAP_GROWTH_FLAGS = IS_NODE_24_OR_LATER
  ? ['--semi-space-growth-factor=32', '--heap-growing-percent=300', '--no-parallel-scavenge']
  : [];

/** For a short simulation in a process that is already running. */
export function tuneCompilers() {
  disableInlining();
  for (const flag of [...LATE_OPTIMIZATION_FLAGS, ...NO_INTERPRETER_FLAGS, ...LATE_TURBOFAN_FLAGS, ...HEAP_GROWTH_FLAGS])
    setFlagsFromString(flag);
}

// @ts-check
/** Tunes V8 for builds and tests. */
import { setFlagsFromString } from 'node:v8';

const IS_NODE_20 = process.versions.node.startsWith('20.');

/** Compilers and clusters make many short-lived objects, so a large heap saves most garbage collections. */
const HEAP_FLAGS = ['--min-semi-space-size=64', '--max-semi-space-size=64', '--initial-old-space-size=512'];

/** Node 20 optimizes too early for builds, linters and tests, which run a lot of code briefly. Later versions don't have that flag. */
export const STARTUP_FLAGS = [...HEAP_FLAGS, ...(IS_NODE_20 ? ['--interrupt-budget=600000'] : [])];

/** Simulations spread their time over thousands of functions that are never optimized, so those skip the interpreter. */
export const SIMULATION_FLAGS = [...STARTUP_FLAGS, ...(IS_NODE_20 ? ['--always-sparkplug'] : [])];

/** Inlining doubles the optimizing compiler's work, and a build ends before that pays off. This applies to worker threads too. */
export const disableInlining = () => setFlagsFromString('--no-turbo-inlining');

// @ts-check
/** Tunes V8 for builds, tests and drills. */
import { setFlagsFromString } from 'node:v8';

/** Compilers and clusters make many short-lived objects, so a large heap saves most garbage collections. */
export const STARTUP_FLAGS = ['--min-semi-space-size=64', '--max-semi-space-size=64', '--initial-old-space-size=512'];

/** Inlining doubles the optimizing compiler's work, and a build ends before that pays off. This applies to worker threads too. */
export const disableInlining = () => setFlagsFromString('--no-turbo-inlining');

/** A quick optimizing compiler comes first. A simulation has few hot functions, so the slow one pays off only late. */
const LATE_TURBOFAN_FLAGS = ['--invocation-count-for-turbofan=40000', '--always-sparkplug'];

/** A running process can't be given a large heap, but it can grow one sooner. Helper threads cost more than they save in collecting it. */
const HEAP_GROWTH_FLAGS = ['--semi-space-growth-factor=32', '--heap-growing-percent=300', '--no-parallel-scavenge'];

/** For a short simulation in a process that is already running. */
export function tuneCompilers() {
  disableInlining();
  for (const flag of [...LATE_TURBOFAN_FLAGS, ...HEAP_GROWTH_FLAGS]) setFlagsFromString(flag);
}

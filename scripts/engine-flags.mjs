// @ts-check
/** Tunes V8 for a build, which runs a lot of code for only a few seconds. */
import { setFlagsFromString } from 'node:v8';

/** A large heap saves most garbage collections. Node 20 also optimizes too early, and later versions don't have that flag. */
export const STARTUP_FLAGS = [
  '--min-semi-space-size=64',
  '--max-semi-space-size=64',
  '--initial-old-space-size=512',
  ...(process.versions.node.startsWith('20.') ? ['--interrupt-budget=600000'] : []),
];

/** Inlining doubles the optimizing compiler's work, and a build ends before that pays off. This applies to worker threads too. */
export const disableInlining = () => setFlagsFromString('--no-turbo-inlining');

// @ts-check
/** Tunes V8 for a build, which runs a lot of code for only a few seconds. */
import { setFlagsFromString } from 'node:v8';

/** A large young generation saves most garbage collections. A process has to start with these flags. */
export const HEAP_FLAGS = ['--min-semi-space-size=64', '--max-semi-space-size=64'];

/** Inlining doubles the optimizing compiler's work, and a build ends before that pays off. This applies to worker threads too. */
export const disableInlining = () => setFlagsFromString('--no-turbo-inlining');

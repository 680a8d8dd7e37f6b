// @ts-check
/** Says how many processes the tests may keep busy. */
import { availableParallelism, totalmem } from 'node:os';

const BYTES_PER_CORE = 2 * 2 ** 30;

/** A computer with many cores and little memory would otherwise swap. */
export const CORES = Math.max(2, Math.min(availableParallelism(), Math.floor(totalmem() / BYTES_PER_CORE)));

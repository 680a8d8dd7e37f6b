/** Classifies the device's memory, which decides whether the page keeps spare workers and preloads the next lesson. */

const LITTLE_GIB = 4;

/**
 * Returns the device's memory. If the browser doesn't report it (Firefox, Safari), it's NaN, so both functions below return false. On plain
 * HTTP, no browser reports it, so little memory is assumed.
 */
const memoryGiB = (): number =>
  (navigator as { readonly deviceMemory?: number }).deviceMemory ?? (globalThis.isSecureContext === false ? LITTLE_GIB : NaN);

export const hasSpareMemory = (): boolean => memoryGiB() > LITTLE_GIB;
export const hasLittleMemory = (): boolean => memoryGiB() <= LITTLE_GIB;

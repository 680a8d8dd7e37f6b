/** Decides whether the page may spend memory to save time. */

const LITTLE_GIB = 4;

/**
 * Returns the device's memory. If the browser doesn't report it (Firefox, Safari), it's NaN, which counts as neither little nor spare. On
 * plain HTTP, no browser reports it, so little memory is assumed.
 */
const memoryGiB = (): number =>
  (navigator as { readonly deviceMemory?: number }).deviceMemory ?? (globalThis.isSecureContext === false ? LITTLE_GIB : NaN);

export const hasSpareMemory = (): boolean => memoryGiB() > LITTLE_GIB;
export const hasLittleMemory = (): boolean => memoryGiB() <= LITTLE_GIB;

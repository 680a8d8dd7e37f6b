/** Decides whether the page may spend memory to save time. */

const LITTLE_GIB = 4;

/** Firefox and Safari don't say how much memory the device has, so they count as having little. */
export const hasSpareMemory = (): boolean => ((navigator as { readonly deviceMemory?: number }).deviceMemory ?? 0) > LITTLE_GIB;

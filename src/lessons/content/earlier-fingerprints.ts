/** The fingerprints of released lessons that have changed since, but whose stored attempts can still be finished. */
export const EARLIER_FINGERPRINTS: Readonly<Partial<Record<string, readonly number[]>>> = {};

/** Lets everything finish that waits only for promises. */
export const flushPromises = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

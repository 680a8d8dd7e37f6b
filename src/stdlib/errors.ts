/** Helpers for values that were thrown. */

/** Returns the message of an Error, or the text form of any other thrown value. */
export function errorMessage(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** Resolves when `promise` has settled, either way. The reason tells the reader of the code why a failure needs no handling here. */
export function ignoreFailure(promise: Promise<unknown> | undefined, _reason: string): Promise<unknown> {
  return Promise.allSettled([promise]);
}

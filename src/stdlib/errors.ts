/** Helpers for values that were thrown. */

/** Returns the message of an Error, or the text form of any other thrown value. */
export function errorMessage(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** Resolves to undefined if `promise` rejects. The reason tells the reader of the code why a failure needs no handling here. */
export function ignoreFailure<T>(promise: Promise<T> | undefined, _reason: string): Promise<T | undefined> {
  return Promise.resolve(promise).catch(() => undefined);
}

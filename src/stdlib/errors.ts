/** Helpers for values that were thrown. */

/** Returns the message of an Error, or the text form of any other thrown value. */
export function errorMessage(error: unknown): string {
  return isError(error) ? error.message : String(error);
}

/** Whether a value is an Error. Unlike `instanceof`, it also recognizes one from another frame. */
export const isError = (error: unknown): error is Error =>
  error instanceof Error || ['[object Error]', '[object DOMException]'].includes(Object.prototype.toString.call(error));

/** Resolves to undefined if `promise` rejects. The reason tells the reader of the code why a failure needs no handling here. */
export function ignoreFailure<T>(promise: Promise<T> | undefined, _reason: string): Promise<T | undefined> {
  return Promise.resolve(promise).catch(() => undefined);
}

/** Throws if something impossible has happened. `rule` says what should hold. On a hot path, pass a constant. */
export function invariant(holds: boolean, rule: string): asserts holds {
  if (!holds) throw new Error(`broken invariant: ${rule}`);
}

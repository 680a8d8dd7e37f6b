/** Builds errors in Helm's formats: `context: cause`, and lists of several errors. */
import { errorMessage } from '#stdlib';
import { HelmError, isExpected } from './command.ts';

/** Returns the message of an error that a user can cause. Any other error is a defect of the lab, and is thrown again. */
export function messageOf(error: unknown): string {
  if (isExpected(error)) return errorMessage(error);
  throw error;
}

/** The error `context: cause`. */
export const wrapError = (context: string, cause: unknown): HelmError => new HelmError(`${context}: ${messageOf(cause)}`, { cause });

/** Runs a task, and prefixes any error message with `context`. */
export async function withContext<T>(context: string, task: () => Promise<T>): Promise<T> {
  try {
    return await task();
  } catch (error) {
    throw wrapError(context, error);
  }
}

/** Runs synchronous work, and prefixes any error message with `context`. */
export function wrapErrors<Result>(context: string, work: () => Result): Result {
  try {
    return work();
  } catch (error) {
    throw wrapError(context, error);
  }
}

/** Several errors, one per line, like Go's `errors.Join`. */
export class MultiError extends HelmError {
  constructor(readonly errors: readonly unknown[]) {
    super(errors.map(messageOf).join('\n'));
  }
}

/** Runs a task for every item, even after one has failed. Throws MultiError. */
export async function performAll<Item, Result>(items: readonly Item[], task: (item: Item) => Promise<Result>): Promise<Result[]> {
  const results: Result[] = [];
  const errors: unknown[] = [];
  for (const item of items) {
    try {
      results.push(await task(item));
    } catch (error) {
      errors.push(error);
    }
  }
  if (errors.length > 0) throw new MultiError(errors);
  return results;
}

/** Several messages in the layout of Kubernetes' aggregate errors. */
export function aggregate(messages: readonly string[]): string {
  const distinct = [...new Set(messages)];
  return distinct.length === 1 ? distinct[0]! : `[${distinct.join(', ')}]`;
}

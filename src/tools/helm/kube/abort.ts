/** Ends an operation early, as Go's contexts do when a deadline passes or the user presses Ctrl-C. */
import { StatusError } from '#apimachinery';
import { RequestError } from '#client';
import type { Session } from '#kubectl';
import { HelmError } from '../command.ts';

/** The reason why an operation was ended early. */
export class AbortError extends HelmError {}

/**
 * Runs `task`, and rejects as soon as the signal aborts. From then on the task's session refuses requests, so the abandoned task can't
 * change the cluster.
 */
export async function abortable<T>(session: Session, signal: AbortSignal, task: (session: Session) => Promise<T>): Promise<T> {
  signal.throwIfAborted();
  const guarded: Pick<Session, 'send' | 'json'> = {
    send: (request) => (signal.aborted ? Promise.reject(signal.reason as Error) : session.send(request)),
    json: (request) => (signal.aborted ? Promise.reject(signal.reason as Error) : session.json(request)),
  };
  const aborted = new Promise<never>((_, reject) => signal.addEventListener('abort', () => reject(signal.reason as Error), { once: true }));
  return Promise.race([aborted, task(Object.assign(Object.create(session) as Session, guarded))]);
}

/** The timeout of a wait has passed. */
export class DeadlineError extends AbortError {}

/** Runs `task` as `abortable` does, and rejects with DeadlineError after `timeoutMs`. */
export async function withDeadline(
  session: Session,
  timeoutMs: number,
  task: (session: Session, signal: AbortSignal) => Promise<void>,
): Promise<void> {
  const deadline = new AbortController();
  const expire = (): void => deadline.abort(new DeadlineError('context deadline exceeded'));
  const stop = timeoutMs === Infinity ? undefined : session.process.clock.after(Math.max(0, timeoutMs), expire);
  try {
    await abortable(session, deadline.signal, (guarded) => task(guarded, deadline.signal));
  } finally {
    stop?.();
  }
}

/** Whether a request failed because the API server is unreachable or overloaded, which doesn't end a wait. */
export function isOutage(error: unknown): boolean {
  const code = error instanceof StatusError ? (error.status.code ?? 0) : 0;
  return error instanceof RequestError || code === 429 || (code >= 500 && code !== 501);
}

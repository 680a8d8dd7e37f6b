/** Ends an operation early, as Go's contexts do when a deadline passes or the user presses Ctrl-C. */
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

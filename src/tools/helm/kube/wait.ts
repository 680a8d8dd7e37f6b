/** The three strategies of `--wait`. */
import type { Session } from '#kubectl';
import { pollUntilDeleted, pollUntilReady, waitForHook } from './legacy-wait.ts';
import type { Resource } from './resources.ts';
import { watchHook, watchUntilDeleted, watchUntilReady } from './watcher.ts';

export type WaitStrategy = 'watcher' | 'legacy' | 'hookOnly';

/** Each method rejects with HelmError if an object fails or the time runs out. */
interface Waiter {
  untilReady(session: Session, resources: readonly Resource[], timeoutMs: number, checksJobs: boolean): Promise<void>;
  untilDeleted(session: Session, resources: readonly Resource[], timeoutMs: number): Promise<void>;
  untilHookEnds(session: Session, resources: readonly Resource[], timeoutMs: number): Promise<void>;
}

const skip = (): Promise<void> => Promise.resolve();

export const WAITERS: Readonly<Record<WaitStrategy, Waiter>> = {
  watcher: { untilReady: watchUntilReady, untilDeleted: watchUntilDeleted, untilHookEnds: watchHook },
  legacy: { untilReady: pollUntilReady, untilDeleted: pollUntilDeleted, untilHookEnds: waitForHook },
  hookOnly: { untilReady: skip, untilDeleted: skip, untilHookEnds: watchHook },
};

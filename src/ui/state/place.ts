/** Identifies the cluster or attempt that the learner is working in, so that drafts and editor tabs can be restored there. */
import { homeDirectory } from '#spec';
import type { Views } from './context.ts';

export interface Place {
  readonly key: string;
  readonly title: string;
  /** The home directory of its terminals. */
  readonly home: string;
}

export function placeOf({ lab, learning, parameters: { cluster, ephemeral } }: Views): Place {
  const { key, title } = learning.attempt?.head ?? { key: `cluster/${ephemeral ? '' : cluster}`, title: cluster };
  return { key, title, home: homeDirectory(lab.spec) };
}

/** Whether the current cluster is lost when the page closes. */
export const isTemporary = ({ learning, storage }: Views): boolean =>
  learning.attempt ? learning.watch(learning.attempt).status !== 'kept' : storage.isInMemory;

/** Whether the learner's latest work has been waiting for a save for more than a few seconds. */
export const isSaveLate = ({ learning }: Views): boolean => learning.watch(learning.attempt)?.isLate === true;

/**
 * Returns a name that tells a frame's attempt from others, because a course may embed one lesson at several steps, or one task with several
 * seeds. The name is derived from `step` or `seed`, which the page later rewrites, so it's also saved in the URL as `attempt`. A reload and
 * "Open the full lab" then find the same attempt.
 */
export function nameAttempt({ addressBar, parameters: { lesson, step, task } }: Views): string | undefined {
  const value = task ? task.seed : step;
  const isFromHost = parent !== window && !addressBar.isReturning && value !== undefined;
  const attempt = new URLSearchParams(location.search).get('attempt') ?? (isFromHost ? `${task?.id ?? lesson}~${value}` : undefined);
  if (attempt) addressBar.setQuery({ attempt });
  return attempt;
}

/** Says where the learner is working, so that drafts and editor tabs can return there. */
import type { Views } from './context.ts';

export interface Place {
  readonly key: string;
  readonly title: string;
}

export function placeOf({ learning, parameters: { cluster, ephemeral } }: Views): Place {
  const { key, title } = learning.attempt?.head ?? { key: `cluster/${ephemeral ? '' : cluster}`, title: cluster };
  return { key, title };
}

/** Whether the cluster in front ends with the page. */
export const isTemporary = ({ learning, storage }: Views): boolean =>
  learning.attempt ? learning.watch(learning.attempt).status !== 'kept' : storage.isInMemory;

/**
 * A course may embed one lesson at several steps, or one task with several seeds, so each such frame has its own attempt. The page
 * rewrites `step` and `seed`, so it adds the attempt's name to the URL, where a reload and "Open the full lab" find it.
 */
export function nameAttempt({ addressBar, parameters: { lesson, step, task } }: Views): string | undefined {
  const value = task ? task.seed : step;
  const isFromHost = parent !== window && !addressBar.isReturning && value !== undefined;
  const attempt = new URLSearchParams(location.search).get('attempt') ?? (isFromHost ? `${task?.id ?? lesson}~${value}` : undefined);
  if (attempt) addressBar.setQuery({ attempt });
  return attempt;
}

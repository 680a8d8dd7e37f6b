/** Runs the actions that only Undo can reverse, such as replacing the cluster or removing a machine. */
import { undoTexts } from '#texts/en/undo.ts';
import { reasonOf } from '#texts/reason-of.ts';
import { textOf, type Translatable } from '#texts/text-of.ts';
import { ask } from '../../components/question.ts';
import type { Action, History, NoSnapshot } from './history.svelte.ts';

export const reasonText = (reason: NoSnapshot): string =>
  reason.why === 'refused' ? reasonOf(reason.error) : undoTexts().noSnapshot[reason.why];

/** Asks whether an action may go ahead without a snapshot. */
export async function mayGoWithout(label: Translatable, reason: NoSnapshot, signal?: AbortSignal): Promise<boolean> {
  const { waiting, failed, anyway } = undoTexts().withoutSnapshot;
  const question =
    reason.why === 'slow'
      ? { title: waiting.title, lines: [waiting.means(textOf(label))] }
      : { title: failed.title, lines: [reasonText(reason), failed.means(textOf(label))] };
  return (await ask({ ...question, signal, answers: [{ id: 'anyway', label: anyway, isDestructive: true }] })) !== '';
}

/**
 * Runs an action once it has its snapshot, or the learner has agreed to do without. Resolves to false if they cancel. On a page without
 * Undo it runs at once, so the caller must have asked.
 */
export async function runDestructive(
  undo: { history(): Promise<History | undefined> },
  label: Translatable,
  action: () => unknown,
): Promise<boolean> {
  const [loaded] = await Promise.allSettled([undo.history()]);
  let begun: Action | undefined;
  if (loaded.status === 'rejected') {
    if (!(await mayGoWithout(label, { why: 'refused', error: loaded.reason }))) return false;
  } else if (loaded.value) {
    begun = await loaded.value.beginDestructive(label);
    if (!begun) return false;
  }
  try {
    await action();
  } finally {
    begun?.end();
  }
  return true;
}

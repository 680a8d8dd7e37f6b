/** Resets the dock's cluster, after asking. */
import { dockTexts } from '#texts/en/dock.ts';
import { undoTexts } from '#texts/en/undo.ts';
import { reasonOf } from '#texts/reason-of.ts';
import { ask } from '../../components/question.ts';
import type { Views } from '../../state/context.ts';
import { runDestructive } from '../../state/undo/destructive.ts';

/** Resolves to whether the user has agreed. A notice reports a failed reset. */
export async function confirmReset({ lab }: Views, onAgreed?: () => void): Promise<boolean> {
  const { question, means, action } = dockTexts().reset;
  if (!(await ask({ title: question, lines: [means], answers: [{ id: 'reset', label: action, isDestructive: true }] }))) return false;
  const reset = (): Promise<void> | undefined => {
    onAgreed?.();
    return lab.lab?.reset();
  };
  try {
    return await runDestructive(lab.undo, () => undoTexts().newCluster, reset);
  } catch (error) {
    lab.notify(() => reasonOf(error), 'bad');
  }
  return true;
}

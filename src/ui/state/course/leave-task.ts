/** Asks before something ends the open task's cluster, and the learner's work on it. */
import type { Views } from '../context.ts';
import { ask } from '../../components/question.ts';
import { practiceTexts } from '../../i18n/en/practice.ts';

/** Nothing is asked if the learner hasn't changed anything, or has a grade already. Without Undo, the page can't tell the former. */
export async function mayLeaveTask({ lab, learning }: Views): Promise<boolean> {
  const isAtRisk =
    learning.task?.phase === 'working' && !learning.isExam && !learning.task.grade && lab.undo.loaded?.history.steps.length !== 0;
  if (!isAtRisk) return true;
  const { discardTitle, discards, discard } = practiceTexts().task;
  return (await ask({ title: discardTitle, lines: [discards], answers: [{ id: 'discard', label: discard, isDestructive: true }] })) !== '';
}

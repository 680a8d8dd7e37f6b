/** Asks before something discards the cluster of the open lesson or task, if the learner has work on it. */
import type { Views } from '../context.ts';
import { ask } from '../../components/question.ts';
import { savingTexts } from '../../i18n/en/saving.ts';

export async function mayDiscard({ learning: { attempt, task } }: Views): Promise<boolean> {
  if (!attempt?.head.hasWork || (task?.grade && task.grade.points === task.grade.of)) return true;
  const { title, means, act } = savingTexts().discard;
  return (
    (await ask({ title: title(attempt.head.title), lines: [means], answers: [{ id: 'discard', label: act, isDestructive: true }] })) !== ''
  );
}

/** An attempt that is kept loses nothing. Back is easy to press once too often, so it asks in a lesson too. */
export async function mayLeaveByHistory(views: Views): Promise<boolean> {
  const { attempt } = views.learning;
  return !attempt?.isUnsaved || (attempt.status === 'kept' && !attempt.problem) || mayDiscard(views);
}

/** A lesson's steps can be replayed, but the work on a task can't. */
export const mayLeaveTask = async (views: Views): Promise<boolean> => !views.learning.task || mayLeaveByHistory(views);

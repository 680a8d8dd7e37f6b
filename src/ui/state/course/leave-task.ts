/** Asks before something ends the open task's cluster, and the learner's work on it. */
import type { Views } from '../context.ts';
import { ask } from '../../components/question.ts';
import { practiceTexts } from '../../i18n/en/practice.ts';

/** Nothing is asked if the learner hasn't changed anything. Without Undo, the page can't tell. */
async function mayDiscard({ lab, learning }: Views): Promise<boolean> {
  if (lab.undo.loaded?.history.steps.length === 0) return true;
  const { discardTitle, discards, discard } = { ...practiceTexts().task, ...(learning.lesson && practiceTexts().lesson) };
  return (await ask({ title: discardTitle, lines: [discards], answers: [{ id: 'discard', label: discard, isDestructive: true }] })) !== '';
}

export async function mayLeaveTask(views: Views): Promise<boolean> {
  const { task } = views.learning;
  return task?.phase !== 'working' || task.isExam || task.grade !== undefined || mayDiscard(views);
}

/** Back is easy to press once too often, so it also asks in a lesson, and in a task that is graded but not solved. */
export async function mayLeaveByHistory(views: Views): Promise<boolean> {
  const { session, task } = views.learning;
  return !session || (task?.grade && task.grade.points === task.grade.of) || mayDiscard(views);
}

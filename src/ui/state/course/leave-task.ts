/** Asks before something discards the cluster of the open lesson or task, if the learner has work on it. */
import { savingTexts } from '#texts/en/saving.ts';
import type { Grade } from '#lessons';
import { examTexts } from '#texts/en/exam.ts';
import type { Views } from '../context.ts';
import { ask } from '../../components/question.ts';
import { mayCutOff } from '../unfinished/changing-commands.ts';

export async function confirmDiscard(attemptTitle: string, isByLink = false): Promise<boolean> {
  const { title, byLink, means, act } = savingTexts().discard;
  const lines = isByLink ? [means, byLink] : [means];
  return (await ask({ title: title(attemptTitle), lines, answers: [{ id: 'discard', label: act, isDestructive: true }] })) !== '';
}

/** Asks before an attempt's cluster is discarded, and resolves to whether that may happen. `head` defaults to the open attempt. */
export async function mayDiscard(
  { learning }: Views,
  head = learning.attempt?.head,
  { grade }: { readonly grade?: Grade | undefined } = learning.task ?? {},
): Promise<boolean> {
  if (!head?.hasWork || (grade && grade.points === grade.of)) return true;
  return confirmDiscard(head.title);
}

/** Asks before a new attempt replaces the stored one. */
export async function mayReplace(views: Views, kind: 'lesson' | 'task', id: string): Promise<boolean> {
  const attempts = views.learning.course?.attempts;
  const stored = await attempts?.find<object>(attempts.keyOf(kind, id));
  return !stored || mayDiscard(views, stored.head, stored.state);
}

/**
 * Resolves to whether Back or Forward may leave the open attempt. It asks first if unsaved work would be lost, even in a lesson, because
 * Back is easy to press by accident.
 */
export async function mayLeaveByHistory(views: Views): Promise<boolean> {
  const { attempt } = views.learning;
  if (!attempt) return true;
  const isSafe = !attempt.isUnsaved || (attempt.status === 'kept' && !attempt.problem);
  return isSafe ? mayCutOff(views) : mayDiscard(views);
}

/** Asks whether the commands that are still running in these exam tasks may be stopped. `tasks` has their indexes in the exam. */
export async function mayStop(tasks: readonly number[], reasons: readonly string[] = []): Promise<boolean> {
  const { stopTitle, stopMeans, stop } = examTexts().sitting;
  const title = stopTitle(tasks.map((at) => at + 1).join(', '));
  return (
    tasks.length === 0 ||
    (await ask({ title, lines: [...reasons, stopMeans], answers: [{ id: 'stop', label: stop, isDestructive: true }] })) !== ''
  );
}

/**
 * Resolves to whether the open task may be left, asking first if needed. In a lesson, only a running command is a reason to ask.
 */
export async function mayLeaveTask(views: Views): Promise<boolean> {
  await views.terminals.front?.untilLineStarts();
  const { lesson, task, course } = views.learning;
  if (!task) return !lesson || mayCutOff(views);
  return task.isExam ? mayStop(await course!.exam.clusters.busyTasks()) : mayLeaveByHistory(views);
}

/** Leaves the open lesson for the Lab. Its attempt is stored, so it asks only if work would be lost. Resolves to whether it has left. */
export async function leaveLesson(views: Views): Promise<boolean> {
  await views.terminals.front?.untilLineStarts();
  if (!(await mayLeaveByHistory(views))) return false;
  await views.learning.course?.close();
  views.router.choose('lab');
  return true;
}

/** Offers to leave the open task for the learner's own cluster. */
export async function offerOwnCluster(views: Views): Promise<void> {
  const { title, means, act } = savingTexts().toOwn;
  if ((await ask({ title, lines: [means], answers: [{ id: 'leave', label: act }] })) === '' || !(await mayLeaveTask(views))) return;
  await views.learning.course?.practice.close();
}

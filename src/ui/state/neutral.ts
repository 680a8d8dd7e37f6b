/** Decides when the page must hide the cluster's status and explanations, because they would give away a lesson's or task's answer. */
import type { Lesson, SessionState } from '#lessons';
import type { Learning } from './learning.svelte.ts';

/** Whether describing the cluster's current state could give away the answer to the open step's prediction, or the fault to find. */
export function mustStayNeutral(lesson: Pick<Lesson, 'hides' | 'steps'>, { phase, step }: Pick<SessionState, 'phase' | 'step'>): boolean {
  return lesson.hides?.fault !== undefined || phase === 'preparing' || lesson.steps[step]?.guess !== undefined;
}

function isStillHidden(learning: Pick<Learning, 'lesson' | 'watch'>, what: 'fault' | 'client'): boolean {
  const open = learning.watch(learning.lesson);
  const steps = open?.lesson.hides?.[what];
  return open !== undefined && steps !== undefined && open.session.state.step < steps;
}

/** Whether to hide the fault in the status line, the scenes and the timeline, because the learner has yet to name it. */
export const mustHideFault = (learning: Pick<Learning, 'lesson' | 'watch'>): boolean => isStillHidden(learning, 'fault');

/** Whether the Load scene and the timeline must not name the noisy client, because the learner has yet to find it. */
export const mustHideClient = (learning: Pick<Learning, 'lesson' | 'watch'>): boolean => isStillHidden(learning, 'client');

/** Whether the step on screen has a prediction that the learner hasn't made yet. Until then, scenes leave out their explanations. */
export function awaitsPrediction(learning: Pick<Learning, 'lesson' | 'watch' | 'isOnPassedStep'>): boolean {
  const open = learning.watch(learning.lesson);
  if (!open || learning.isOnPassedStep) return false;
  const { step, answer } = open.session.state;
  return open.lesson.steps[step]?.guess !== undefined && answer === undefined;
}

/** Whether the open task is about finding a fault and hasn't been graded yet, or is part of an exam. */
export const awaitsGrade = ({ task: open }: Pick<Learning, 'task'>): boolean =>
  open !== undefined && (open.isExam || (open.task.domain === 'troubleshooting' && !open.grade));

/** Whether to hide diagnoses. Every "Why?" on the page uses this rule. */
export function withholdsDiagnoses(learning: Pick<Learning, 'lesson' | 'task' | 'watch' | 'isOnPassedStep' | 'holdsDiagnoses'>): boolean {
  const open = learning.watch(learning.lesson);
  if (!open) return learning.holdsDiagnoses || awaitsGrade(learning);
  // Also withhold them in any lesson with variants, because its variant may be the fault to find.
  return open.lesson.variant !== undefined || open.session.state.phase === 'preparing' || awaitsPrediction(learning);
}

/** Whether a scene's headline must show only the scene's name, so that it gives nothing away. */
export function hasNeutralHeadline(learning: Pick<Learning, 'lesson' | 'task' | 'watch' | 'isOnPassedStep'>): boolean {
  const open = learning.watch(learning.lesson);
  if (!open) return awaitsGrade(learning);
  const { phase, step } = open.session.state;
  return mustStayNeutral(open.lesson, { phase, step: learning.isOnPassedStep ? -1 : step });
}

/** Whether the learner is in "Your turn". Finding the cause is often the exercise there, so the cluster views name it only on request. */
export function isInYourTurn(learning: Pick<Learning, 'lesson' | 'watch' | 'isOnPassedStep'>): boolean {
  const open = learning.watch(learning.lesson);
  return open !== undefined && !learning.isOnPassedStep && open.session.state.step >= open.lesson.steps.length;
}

/** Whether the status line and the headline must not name a component that is inactive, because finding it may be the exercise. */
export const hidesCause = (learning: Parameters<typeof withholdsDiagnoses>[0]): boolean =>
  withholdsDiagnoses(learning) || isInYourTurn(learning);

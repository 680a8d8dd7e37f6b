/** Resolves a step's scene and layout, with defaults for what its file doesn't set. */
import { allSteps, commandsIn, stepAt, visitedAt, type Lesson, type Step } from '#lessons';
import type { LargeRegion } from '../../../state/layout.svelte.ts';
import type { Route } from '../../../state/router/route.ts';

type Shown = Exclude<NonNullable<Step['scene']>['show'], 'output'>;

/**
 * Returns the scene to show for the step with the index `at`, and which pane gets most of the height. `show` is undefined if the lesson
 * names no scene. "Your turn" has the index after the last step.
 */
export function stepScene(lesson: Lesson, at: number): { readonly show: Shown | undefined; readonly large: LargeRegion } {
  const step = stepAt(lesson, at);
  const isAtEnd = at >= lesson.steps.length;
  const show = (step?.scene ?? (isAtEnd ? lesson.steps.at(-1)?.scene : undefined))?.show;
  const isReading = step && (isAtEnd || show === 'output' || (!show && !step.act && commandsIn(step.text).length > 0));
  return { show: show === 'output' ? 'cluster' : show, large: step?.scene?.large ?? (isReading ? 'terminal' : 'scene') };
}

/** Returns the view that shows a step's result, if that isn't the map. */
export function evidenceOf(scene: Step['scene']): (Partial<Route> & { readonly stage: 'etcd' | 'dashboard' }) | undefined {
  if (scene?.etcd) return { stage: 'etcd', etcdKey: scene.etcd.key };
  return scene?.list ? { stage: 'dashboard', dashboard: { plural: scene.list, namespace: 'default', name: '' } } : undefined;
}

/** Whether the step with the index `at` hides the visitors, as do the steps before the first one that has any. */
export function hidesVisitors(lesson: Lesson, at: number, isAsking: boolean): boolean {
  const steps = allSteps(lesson);
  if (!visitedAt(steps, at)) return visitedAt(steps, steps.length) !== undefined;
  const availability = steps[at]?.scene?.availability;
  return availability === 'hidden' || (availability === 'after-guess' && isAsking);
}

export const showsVisitors = (lesson: Lesson, at: number): boolean =>
  Boolean(visitedAt(allSteps(lesson), at)) && !hidesVisitors(lesson, at, false);

/** Whether a step opens with the terminal: it has commands, or expects the learner to type some, or is about output. */
export function needsTerminal(lesson: Lesson, at: number): boolean {
  const step = stepAt(lesson, at);
  if (!step) return false;
  const expectsCommands = !step.act && step.solutions.flat().some((play) => play.do === 'run');
  const hasCommands = commandsIn([...(at === 0 ? lesson.introduction : []), ...step.text]).length > 0;
  return hasCommands || expectsCommands || stepScene(lesson, at).large === 'terminal';
}

/** Works out what the map draws for a step. It changes only when the step's answer is locked. Pure. */
import { allSteps, isOwnLesson, type Lesson, type Template } from '#lessons';
import { TILE_DETAILS, type StepPicture } from '../../../model/step-picture.ts';
import { showsVisitors } from '../steps/step-scene.ts';

/** Returns a target's text up to its first value. If the value names the machine, the target stands for every machine. */
function fixedPart(target: Template): string {
  const [first = '', second] = target
    .map((part) => (typeof part === 'string' ? part : '*'))
    .join('')
    .split('/');
  const name = (second ?? first).split('*')[0]!;
  return name && second !== undefined && !first.includes('*') ? `${first}/${name}` : name;
}

export function stepPicture(lesson: Lesson, at: number, isAsking = false): StepPicture {
  const steps = allSteps(lesson);
  const { scene, guess } = steps[Math.min(at, steps.length - 1)] ?? {};
  const choices = guess && 'choices' in guess ? guess.choices : [];
  const pointedAt = [...(scene?.focus ?? []), ...choices.flatMap(({ targets = [] }) => targets)];
  // The text of an author's step that chooses nothing may refer to any detail.
  const keepsDetails = isOwnLesson(lesson.id) && !scene?.parts;
  const parts = scene?.parts === 'all' ? undefined : scene?.parts?.map(({ target }) => fixedPart(target));
  // If a value names the machine, the parts say which machines it can be.
  const isAmongParts = (target: Template): boolean =>
    typeof target.find((part) => part !== '') !== 'string' && (parts ?? []).some((part) => part.endsWith(`/${fixedPart(target)}`));
  const isDrawn = (target: string): boolean => !isAsking || !scene?.reveals?.includes(target);
  return {
    parts: parts?.filter(isDrawn),
    pointedAt: pointedAt.flatMap(({ target }) => (isAmongParts(target) ? [] : fixedPart(target) || [])).filter(isDrawn),
    details: scene?.details?.filter(isDrawn) ?? (keepsDetails ? TILE_DETAILS : []),
    hasVisitors: showsVisitors(lesson, at),
  };
}

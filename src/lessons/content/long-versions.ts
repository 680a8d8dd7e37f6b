/** Most predictions of the first chapter also appear in a longer lesson, which has their review questions. */

export interface StepPlace {
  readonly lesson: string;
  /** The step's number, from 1. */
  readonly step: number;
}

/** For each short lesson, the long one, and the numbers of the steps there that ask the same as its first steps. */
const LONG_VERSIONS = new Map<string, { readonly lesson: string; readonly steps: readonly number[] }>([
  ['tour-components', { lesson: 'who-is-who', steps: [1, 2, 3] }],
  ['tour-replicas', { lesson: 'three-meanings-of-leader', steps: [1, 2, 3] }],
  ['tour-quorum', { lesson: 'lose-quorum', steps: [1, 2, 5] }],
  ['tour-odd-numbers', { lesson: 'quorum-arithmetic', steps: [2, 3] }],
  ['tour-topologies', { lesson: 'stacked-or-external', steps: [3, 4] }],
]);

/** Returns the step that has a step's review question. */
export function originOf(place: StepPlace): StepPlace {
  const long = LONG_VERSIONS.get(place.lesson);
  const step = long?.steps[place.step - 1];
  return long && step ? { lesson: long.lesson, step } : place;
}

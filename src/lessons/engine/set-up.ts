/** Brings a lesson's cluster into the state in which its first step begins. */
import type { Lab } from '#lab';
import { commandsOf } from './coach/footprint.ts';
import { allSteps, type Lesson, type Step } from './file/lesson.ts';
import type { Observer } from './observer.ts';
import { atPreparingRate } from './play.ts';
import type { Player } from './player.ts';
import { shownIn } from './values.ts';
import { LISTED_WITHIN_MS, RESUMED_WITHIN_MS, type Waits } from './waits.ts';

/** Serializes the parts of a step that contain expressions, so that they can be searched for resource names. */
const expressionsOf = (step: Step): string =>
  JSON.stringify([step.checks, step.guess, step.act?.plays, step.scene, shownIn(step), commandsOf(step).map(({ output }) => output)]);

/** Waits for the initial lists, so that existing objects don't look new to a step. It times out if the API server is down. */
export const untilListed = (observer: Observer, waits: Waits): Promise<void> => waits.until(() => observer.isListed, LISTED_WITHIN_MS);

export const followKinds = (lesson: Lesson, observer: Observer): void =>
  observer.follow([...allSteps(lesson).map(expressionsOf), JSON.stringify(lesson.yourTurn?.setup ?? [])], lesson.resources);

export async function setUpLesson(lesson: Lesson, lab: Lab, observer: Observer, waits: Waits, player: Player): Promise<void> {
  await lab.ready;
  followKinds(lesson, observer);
  await observer.listMachines();
  // A resumed cluster is ready earlier. A step would mistake that gap for an outage, or cut off an API server that has yet to start.
  await waits.until(() => observer.isControlPlaneUp, RESUMED_WITHIN_MS);
  await observer.begin();
  if (lesson.setup.length > 0) await atPreparingRate(lab, () => player.play(lesson.setup, 'lesson'));
  await untilListed(observer, waits);
}

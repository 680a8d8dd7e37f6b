/** An attempt that was stored without a version shows today's text, so the Run buttons have to work on its release too. */
// @covers src/lessons
import { test } from 'vitest';
import { lessonOf } from '#lessons';
import { UNVERSIONED } from '#releases';
import { beginLesson, failOnFinding, closeLearner } from './player.ts';
import { followStep } from '../../src/authoring/check/lessons/run-buttons.ts';

/** These lessons use a flag, an image or an output that differs between releases. */
const SENSITIVE = ['autoscaling', 'two-schedulers', 'nothing-is-overwritten', 'snapshot-and-restore', 'three-meanings-of-leader'];

test.each(SENSITIVE)(`the Run buttons of %s work on ${UNVERSIONED}`, async (id) => {
  const lesson = (await lessonOf(id, 'en', 0, UNVERSIONED))!;
  const learner = await beginLesson({ ...lesson, cluster: { ...lesson.cluster, kubernetesVersion: UNVERSIONED } });
  for (const at of lesson.steps.keys()) await followStep(learner, at, { onFinding: failOnFinding });
  closeLearner(learner);
});

/** Plays every lesson's Run buttons on 1.35, which teachers' links name, and the other releases that a lesson's text is adapted to. */
// @covers src/lessons/content/earlier-releases.ts
import { describe, onTestFinished, test } from 'vitest';
import { lessonHeads, lessonOf } from '#lessons';
import { MINORS } from '#releases';
import { followText } from '../../../../src/authoring/check/lessons/run-buttons.ts';
import { replacementsFor } from '../../../../src/lessons/content/earlier-releases.ts';
import { beginLesson, closeLearner, failOnFinding } from '../../../lessons/player.ts';

describe.each((await lessonHeads()).map(({ id }) => id))('%s', (id) => {
  test.each(MINORS.filter((minor) => minor === '1.35' || replacementsFor(id, minor)))('can be passed on %s', async (kubernetesVersion) => {
    const lesson = (await lessonOf(id, 'en', 0, kubernetesVersion))!;
    const learner = await beginLesson({ ...lesson, cluster: { ...lesson.cluster, kubernetesVersion } });
    onTestFinished(() => closeLearner(learner));
    await followText(learner, { onFinding: failOnFinding, followsHints: true });
  });
});

/** Solves every task on 1.35, which teachers' links name, and on the other releases that a task's text is adapted to. */
// @covers src/lessons/content/earlier-releases.ts
import { describe, test } from 'vitest';
import { taskHeads, taskOf } from '#lessons';
import { MINORS } from '#releases';
import { gradeSolution, gradeUntouched } from '../../../../src/authoring/check/lessons/task-trials.ts';
import { replacementsFor } from '../../../../src/lessons/content/earlier-releases.ts';
import { failOnFinding } from '../../../lessons/player.ts';
import { withAttempt } from '../../../practice/attempts.ts';

describe.each((await taskHeads()).map(({ id }) => id))('%s', async (id) => {
  const seeds = [...(await taskOf(id))!.variant!.ids.keys()];
  const releases = MINORS.filter((minor) => minor === '1.35' || replacementsFor(id, minor));
  const plays = releases.flatMap((minor) => seeds.map((seed) => [minor, seed] as const));

  test.each(plays)('gives all points on %s only for the model solution, with seed %i', async (kubernetesVersion, seed) => {
    const task = (await taskOf(id, 'en', seed, kubernetesVersion))!;
    await withAttempt({ ...task, cluster: { ...task.cluster, kubernetesVersion } }, async (attempt) => {
      await gradeUntouched(attempt, failOnFinding);
      await gradeSolution(attempt, 0, failOnFinding);
    });
  });
});

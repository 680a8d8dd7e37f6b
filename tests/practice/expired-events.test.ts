/** Events expire after an hour, oldest first. The tasks whose checks read them are graded at each stage of that. */
// @covers src/lessons/content/tasks/architecture/drain-within-a-budget.md
// @covers src/lessons/content/tasks/workloads/update-without-downtime.md
import { expect, test } from 'vitest';
import { taskOf } from '#lessons';
import { failuresOf } from '../../src/authoring/check/lessons/task-trials.ts';
import { withAttempt } from './attempts.ts';

const EVENTS_AT_ONCE = 8;

test.each([
  ['drain-within-a-budget', 'shop'],
  ['update-without-downtime', 'payments'],
])('the solution of %s keeps its points while its Events expire', async (id, namespace) => {
  const task = (await taskOf(id))!;
  await withAttempt(task, async ({ play, grade, student }) => {
    await play(task.solutions[0]!);
    const listed = await student.sh(`kubectl -n ${namespace} get events --sort-by=.metadata.resourceVersion -o name`);
    const events = listed.trim().split('\n');
    expect(events.length).toBeGreaterThan(EVENTS_AT_ONCE);
    while (events.length > 0) {
      await student.sh(`kubectl -n ${namespace} delete ${events.splice(0, EVENTS_AT_ONCE).join(' ')}`);
      expect(failuresOf(await grade()), `with ${events.length} Events left`).toEqual([]);
    }
  });
});

test('an update that stopped all pods loses its points without the Events too', async () => {
  const task = (await taskOf('update-without-downtime'))!;
  await withAttempt(task, async ({ play, grade, student }) => {
    await play(task.tricks[0]!);
    await student.sh('kubectl -n payments delete events --all');
    expect(failuresOf(await grade())).toEqual(['smooth (found: old pods were stopped before any new one started)']);
  });
});

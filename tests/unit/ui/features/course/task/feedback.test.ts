import { expect, test } from 'vitest';
import type { Grade, Task } from '#lessons';
import { firstFailure, showsMissed } from '../../../../../../src/ui/features/course/task/feedback.ts';

const task = {
  checks: [{ id: 'guard', points: 0, penalty: 2 }, ...['passed', 'first', 'second'].map((id) => ({ id, points: 1, penalty: 0 }))],
} as unknown as Task;
const gradeWith = (details: object) =>
  ({ checks: task.checks.map(({ id }) => ({ id, passed: id === 'passed' })), details }) as unknown as Grade;

test('the first failure is the first failed check that earns points', () => {
  expect(firstFailure(task, gradeWith({}))?.id).toBe('first');
});

test.each([
  ['nothing else explains', {}, false, ['guard', 'first']],
  ['the first failure has a diagnosis', {}, true, ['guard']],
  ['a later check has a wrong setting', { second: { isWrongSetting: true } }, true, ['guard', 'second']],
  ['the API server is down', { guard: { lacksApi: true }, first: { lacksApi: true } }, false, []],
  ['drills decide', { first: { drill: { what: 'skipped' } }, second: { drill: { what: 'trial' } } }, false, ['guard', 'second']],
])('the author’s notes that are shown if %s', (_, details, isDiagnosed, ids) => {
  const shown = task.checks.filter((check) => showsMissed(check, task, gradeWith(details), isDiagnosed));
  expect(shown.map(({ id }) => id)).toEqual(ids);
});

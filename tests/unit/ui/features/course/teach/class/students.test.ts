import { expect, test } from 'vitest';
import { changed, classOf, old, OLD, withPractice } from './fixtures.ts';

test('copies count once, and older files with one name are combined only if the teacher asks', async () => {
  const earlier = changed({ name: ' zoë  müller'.normalize('NFD'), lessons: [{ ...old.lessons[1], reachedEnd: false, stepsPassed: 1 }] });
  const nameless = changed({ name: '', lessons: [] });
  const files = {
    a: OLD,
    'a (1)': OLD,
    b: earlier,
    c: withPractice('Zoë Müller', 6),
    d: withPractice('Zoë Müller', 2),
    e: nameless,
    f: nameless,
  };
  const students = await classOf(files, ['zoë müller']);
  expect(students.map(({ name }) => name)).toEqual(['e', 'f', 'Zoë Müller']);
  expect(students[2]!.lessons.get('what-is-in-the-store')).toEqual(old.lessons[1]);
  expect(students[2]!.tasks.get('probe')?.best.points).toBe(6);
  expect((await classOf(files)).map((each) => each.files.join()).sort()).toEqual(['a,a (1)', 'b', 'c', 'd', 'e', 'f']);
});

test.each([
  ['better', 'worse'],
  ['worse', 'better'],
] as const)('each best result counts, with the %s file first', async (...order) => {
  const file = (level: number): string =>
    changed({
      lessons: [{ ...old.lessons[0], stepsPassed: level, realSeconds: 10 - level }],
      tasks: [{ id: 'probe', attempts: 10 - level, best: { points: level, of: 4 } }],
      quizzes: [{ id: 'nodes', best: { right: level, questions: 7 }, firstAnswers: [] }],
      exams: [{ kind: 'short', percent: 30 * level, passed: level === 3 }],
      faultsSolved: level,
      identities: ['one'],
    });
  const files = { better: file(3), worse: file(1) };
  const { lessons, tasks, quizzes, exams, faultsSolved } = (await classOf({ a: files[order[0]], b: files[order[1]] }))[0]!;
  expect([lessons.get('who-is-who')?.stepsPassed, tasks.get('probe')?.best.points, quizzes.get('nodes')?.best?.right]).toEqual([3, 3, 3]);
  expect([exams.get('short')?.percent, faultsSolved]).toEqual([90, 3]);
});

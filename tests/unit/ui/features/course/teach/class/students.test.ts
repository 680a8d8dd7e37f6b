import { expect, test } from 'vitest';
import { changed, classOf, old, OLD, withPractice } from './fixtures.ts';

test('copies count once, a student’s files are combined unless the teacher says no, and nameless students stay apart', async () => {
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
  const students = await classOf(files);
  expect(students.map(({ name }) => name)).toEqual(['e', 'f', 'Zoë Müller']);
  expect(students[2]!.lessons.get('what-is-in-the-store')).toEqual(old.lessons[1]);
  expect(students[2]!.tasks.get('probe')?.best.points).toBe(6);
  expect((await classOf(files, false)).map((each) => each.files.join()).sort()).toEqual(['a,a (1)', 'b', 'c', 'd', 'e', 'f']);
});

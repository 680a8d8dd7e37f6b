import { expect, test } from 'vitest';
import type { Course } from '#lessons';
import { lessonHeads } from '../../../../../src/lessons/content/library.ts';
import { entriesOf, readAssigned } from '../../../../../src/ui/state/course/assigned.ts';

test("only an author's own lesson brings its part as a heading", async () => {
  const course = {
    heads: lessonHeads,
    ownHead: (id: string) => Promise.resolve({ id, ownPart: 'Week 1' }),
  } as unknown as Course;
  const { items } = await readAssigned(course, entriesOf({ lessons: ['who-is-who', 'mine.md'], tasks: [] }));
  expect(items.map(({ ownPart }) => ownPart)).toEqual([undefined, 'Week 1']);
});

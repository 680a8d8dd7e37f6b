/** docs/learn/CHAPTER.md is current, has no empty row, and its addresses lead to screens. */
import { readFileSync } from 'node:fs';
import { taskHeads } from '#lessons';
import { expect, it } from 'vitest';
import { addressOf, parseRoute } from '../../../../src/ui/frame/addresses.ts';
import { readParameters } from '../../../../src/ui/parameters.ts';
import { allLessons, chapterOf, STATEMENTS } from '../../../lessons/chapter.ts';
import { competencyPage } from '../../../lessons/competency-map.ts';
import { lessonListPage } from '../../../lessons/lesson-list.ts';

const lessons = await allLessons();

it('is as "npm run chapter" writes it', () => {
  expect(readFileSync('docs/learn/CHAPTER.md', 'utf8')).toBe(chapterOf(lessons));
  expect(readFileSync('docs/learn/LESSON-LIST.md', 'utf8')).toBe(lessonListPage(lessons));
});

it('maps each of the 27 CKA competencies to a lesson and a task', async () => {
  const page = competencyPage(lessons, await taskHeads());
  expect(readFileSync('docs/learn/COMPETENCIES.md', 'utf8')).toBe(page);
  const rows = page.split('\n').filter((line) => /^\|.*`/.test(line));
  expect(rows).toHaveLength(27);
  expect(rows.filter((row) => /\| +\||undefined/.test(row))).toEqual([]);
});

it('has a lesson for each statement, and lessons name no other', () => {
  expect([...new Set(lessons.flatMap(({ covers }) => covers))].sort()).toEqual(Object.keys(STATEMENTS).sort());
});

it.each([...new Set(Object.values(STATEMENTS).map(([, screen]) => screen))])('%s is an address of the page', (screen) => {
  if (screen.startsWith('?')) expect(readParameters(screen).notices).toEqual([]);
  else expect(addressOf(parseRoute(screen)!)).toContain(screen);
});

/** The manual's curriculum is current, has no empty row, and its addresses lead to screens. */
// @covers src/lessons/engine/file/curriculum.ts
import { readFileSync } from 'node:fs';
import { taskHeads } from '#lessons';
import { expect, it } from 'vitest';
import { PANELS } from '../../../../src/ui/app/shell/panels.ts';
import { hashOf, parseHash } from '../../../../src/ui/state/router/hash.ts';
import { readParameters } from '../../../../src/ui/state/parameters.ts';
import { allLessons, STATEMENTS } from '../../../lessons/chapter.ts';
import { competencySection } from '../../../lessons/competency-map.ts';
import { CURRICULUM_PATH, curriculumPage } from '../../../lessons/curriculum.ts';

const lessons = await allLessons();

it('is as "npm run chapter" writes it', async () => {
  expect(readFileSync(CURRICULUM_PATH, 'utf8')).toBe(curriculumPage(lessons, await taskHeads()));
});

it('maps each of the 27 CKA competencies to a lesson and a task', async () => {
  const section = competencySection(lessons, await taskHeads());
  expect(readFileSync(CURRICULUM_PATH, 'utf8')).toContain(section);
  const rows = section.split('\n').filter((line) => /^\|.*`/.test(line));
  expect(rows).toHaveLength(27);
  expect(rows.filter((row) => /\| +\||undefined/.test(row))).toEqual([]);
});

it('has a lesson for each statement, and lessons name no other', () => {
  expect([...new Set(lessons.flatMap(({ covers }) => covers))].sort()).toEqual(Object.keys(STATEMENTS).sort());
});

it.each([...new Set(Object.values(STATEMENTS).map(([, screen]) => screen))])('%s is an address of the page', (screen) => {
  if (screen.startsWith('?')) expect(readParameters(screen).notices).toEqual([]);
  else expect(hashOf(parseHash(screen, PANELS)!.route)).toContain(screen);
});

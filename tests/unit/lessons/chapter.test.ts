/** docs/CHAPTER.md is current, has no empty row, and its addresses lead to screens. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { addressOf, sightFrom } from '../../../src/ui/frame/addresses.ts';
import { readParameters } from '../../../src/ui/parameters.ts';
import { allLessons, chapterOf, STATEMENTS } from '../../lessons/chapter.ts';

const lessons = await allLessons();

it('is as "npm run chapter" writes it', () => {
  expect(readFileSync('docs/CHAPTER.md', 'utf8')).toBe(chapterOf(lessons));
});

it('has a lesson for each statement that waits for no add-on, and lessons name no other', () => {
  const shown = Object.entries(STATEMENTS).flatMap(([id, [, screen]]) => (screen ? id : []));
  expect([...new Set(lessons.flatMap(({ covers }) => covers))].sort()).toEqual(shown.sort());
});

it.each([...new Set(Object.values(STATEMENTS).flatMap(([, screen]) => screen ?? []))])('%s is an address of the page', (screen) => {
  if (screen.startsWith('?')) expect(readParameters(screen).notices).toEqual([]);
  else expect(addressOf(sightFrom(screen)!)).toContain(screen);
});

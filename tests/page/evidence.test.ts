/**
 * No step's marked evidence is clipped at 1280×720. Playing every lesson in the page takes half an hour, so this plays them in the
 * simulation, and the page prints those outputs with the same marks. `play-lesson.ts` makes the same check on the lessons themselves.
 */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { lessonHeads, lessonOf } from '#lessons';
import { followLesson, markedCommands } from '../lessons/plays.ts';
import type { Ran } from '../../src/authoring/check/lessons/run-buttons.ts';
import { clippedEvidence } from './evidence.ts';
import { openLab, type LabPage } from './lab-page.ts';
import { LessonPage } from './lesson-page.ts';

const lessons = (await Promise.all((await lessonHeads()).map(async ({ id }) => (await lessonOf(id))!))).filter(
  (lesson) => markedCommands(lesson).length > 0,
);
const recorded = new Map<string, Ran[]>();
let tab: LabPage;

function blocksOf({ command, output, marked }: Ran, file: string): string {
  const printed = output.split(/\r?\n/);
  const lines = marked.map((at) => printed[at]!.trimEnd().replace(/\W/g, (sign) => `\\x{${sign.charCodeAt(0).toString(16)}}`));
  const fields = { pattern: `^(?:${lines.join('|')})\\s*$`, says: command.output!.mark!.says };
  return `~~~sh\ncat ${file}\n~~~\n~~~output\n${Object.entries(fields)
    .map(([name, value]) => `${name}: ${JSON.stringify(value)}\n`)
    .join('')}~~~\n`;
}

for (const lesson of lessons)
  test(`${lesson.id} shows each proof line to a learner who follows its text`, async () => {
    const runs = await followLesson(lesson);
    recorded.set(
      lesson.id,
      runs.filter(({ command }) => command.output?.mark),
    );
  });

describe('in the page', () => {
  beforeAll(async () => {
    const steps = [...recorded].map(([id, runs]) => `## ${id}\n${runs.map((ran, at) => blocksOf(ran, `${id}-${at}`)).join('')}`);
    const body = `---\nid: evidence\ntitle: Evidence\nminutes: 5\ncluster: { controlPlanes: 1, workers: 1 }\n---\n${steps.join('')}`;
    tab = await openLab(null, { viewport: { width: 1280, height: 720 } });
    await tab.page.emulateMedia({ reducedMotion: 'reduce' });
    await tab.page.route(`${tab.url}evidence.md`, (route) => route.fulfill({ body }));
    await tab.open('?lesson=evidence.md&ephemeral=1');
    await new LessonPage(tab.page).atStep(1);
    const files = [...recorded].flatMap(([id, runs]) => runs.map(({ output }, at) => [`${id}-${at}`, output] as const));
    await tab.page.evaluate((all) => Promise.all(all.map(([file, text]) => lab.files.write(file, text))), files);
  });
  afterAll(() => tab?.close());

  test.each(lessons.map((lesson) => [lesson.id, lesson] as const))('%s shows all of its evidence', async (id, lesson) => {
    expect(recorded.get(id) ?? []).toHaveLength(markedCommands(lesson).length);
    const step = [...recorded.keys()].indexOf(id);
    const shown = new LessonPage(tab.page);
    if (step > 0) await shown.button('continue').click();
    await shown.atStep(step + 1);
    for (const [at, { line, marked }] of recorded.get(id)!.entries()) {
      const command = shown.commands.nth(at);
      await shown.run(command);
      expect(await command.locator('mark').count(), line).toBe(marked.length);
      await expect.poll(() => clippedEvidence(command), { message: line }).toEqual([]);
    }
  });
});

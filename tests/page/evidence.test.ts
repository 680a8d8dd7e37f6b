/**
 * No step's marked evidence is clipped at 1280×720. Playing every lesson in the page takes half an hour, so this plays them in the
 * simulation, and the page prints those outputs with the same marks. `play-lesson.ts` makes the same check on the lessons themselves.
 */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { commandsIn, lessonHeads, lessonOf, type Lesson } from '#lessons';
import { beginLesson, leave } from '../lessons/player.ts';
import { followText, type Ran } from '../lessons/run-buttons.ts';
import { clippedEvidence } from './evidence.ts';
import { openLab, PATIENCE_MS, type LabPage } from './lab-page.ts';
import { LessonPage } from './lesson-page.ts';

const marksIn = ({ steps }: Lesson) => steps.flatMap(({ text }) => commandsIn(text)).filter(({ output }) => output?.mark);
const lessons = (await Promise.all((await lessonHeads()).map(async ({ id }) => (await lessonOf(id))!))).filter(
  (lesson) => marksIn(lesson).length > 0,
);
const recorded = new Map<string, Ran[]>();
let tab: LabPage;

async function record(lesson: Lesson): Promise<void> {
  const learner = await beginLesson(lesson);
  const runs: Ran[] = [];
  while (learner.session.state.phase === 'working') await followText(learner, (ran) => ran.command.output?.mark && runs.push(ran));
  leave(learner);
  recorded.set(lesson.id, runs);
}

function blocksOf({ command, output, marked }: Ran, file: string): string {
  const printed = output.split(/\r?\n/);
  const lines = marked.map((at) => printed[at]!.trimEnd().replace(/\W/g, (sign) => `\\x{${sign.charCodeAt(0).toString(16)}}`));
  const fields = { pattern: `^(?:${lines.join('|')})\\s*$`, says: command.output!.mark!.says };
  return `~~~sh\ncat ${file}\n~~~\n~~~output\n${Object.entries(fields)
    .map(([name, value]) => `${name}: ${JSON.stringify(value)}\n`)
    .join('')}~~~\n`;
}

beforeAll(async () => {
  for (const lesson of lessons) await record(lesson);
  const steps = [...recorded].map(([id, runs]) => `## ${id}\n${runs.map((ran, at) => blocksOf(ran, `${id}-${at}`)).join('')}`);
  const body = `---\nid: evidence\ntitle: Evidence\nminutes: 5\ncluster: { controlPlanes: 1, workers: 1 }\n---\n${steps.join('')}`;
  tab = await openLab(null, { viewport: { width: 1280, height: 720 } });
  await tab.page.emulateMedia({ reducedMotion: 'reduce' });
  await tab.page.route(`${tab.url}evidence.md`, (route) => route.fulfill({ body }));
  await tab.open('?lesson=evidence.md');
}, 10 * PATIENCE_MS);
afterAll(() => tab?.close());

test.each(lessons.map((lesson, step) => [lesson.id, lesson, step] as const))('%s shows all of its evidence', async (id, lesson, step) => {
  const shown = new LessonPage(tab.page);
  if (step > 0) await shown.button('continue').click();
  await shown.atStep(step + 1);
  expect(recorded.get(id)).toHaveLength(marksIn(lesson).length);
  for (const [at, { line, output, marked }] of recorded.get(id)!.entries()) {
    const command = shown.commands.nth(at);
    await tab.page.evaluate(([file, text]) => lab.files.write(file, text), [`${id}-${at}`, output] as const);
    await shown.run(command);
    expect(await command.locator('mark').count(), line).toBe(marked.length);
    await expect.poll(() => clippedEvidence(command), { message: line }).toEqual([]);
  }
});

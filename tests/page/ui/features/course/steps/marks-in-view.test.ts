/**
 * At 1280×720, each command's first mark is in view, and its others can be reached. Playing every lesson in the page takes half an hour,
 * so this plays them in the simulation, and the page prints those outputs with the same marks, in a terminal as high as their step's.
 * The full suite takes about one lesson in fifteen.
 * `-t 'rbac|services'` runs only those lessons. `play-lesson.ts` makes the same check on the lessons themselves.
 */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { commandsIn, lessonHeads, lessonOf, lineText, marksOf, type Lesson } from '#lessons';
import { followLesson, markedCommands } from '../../../../../lessons/plays.ts';
import { isInSample } from '../../../../../simulation/sample.ts';
import type { CommandRun } from '../../../../../../src/authoring/check/lessons/run-buttons.ts';
import { stepScene } from '../../../../../../src/ui/features/course/lesson/step-scene.ts';
import { markProblems } from '../../../../evidence.ts';
import { openLab, PATIENCE_MS, type LabPage } from '../../../../lab-page.ts';
import { LessonPage } from '../../../../lesson-page.ts';

/** The steps of a lesson that have the same layout share one step in the page. */
interface PrintedStep {
  readonly id: string;
  readonly large: string;
  readonly runs: readonly CommandRun[];
}

const lessons = (await Promise.all((await lessonHeads()).map(async ({ id }) => (await lessonOf(id))!))).filter(
  (lesson) => markedCommands(lesson).length > 0 && isInSample(lesson.id, 15),
);
const printed: PrintedStep[] = [];
const failures = new Map<string, unknown>();
let tab: LabPage;
let shownStep = 0;

const literal = (text: string): string => text.replace(/\W/gu, (sign) => `\\x{${sign.codePointAt(0)!.toString(16)}}`);
const fileOf = (id: string, { command }: CommandRun): string => `${id}-${command.line}`;

/** The page has another cluster, so a mark with values is replaced by what it found. */
function marksFor({ command, output, marked }: CommandRun): object[] {
  return marksOf(command.output).map(({ by, text, below, isOnEveryLine, says }, at) => {
    const { line, start, end } = marked[at]![0]!;
    const found = output.split(/\r?\n/)[line]!;
    const search = text.every((part) => typeof part === 'string')
      ? { [by === 'text' ? 'mark' : 'pattern']: text.join('') }
      : { pattern: `^${literal(found.slice(0, start))}(${literal(found.slice(start, end))})` };
    return {
      ...search,
      below,
      every: isOnEveryLine,
      says: lineText(says, (parts) => parts.filter((part) => typeof part === 'string').join('')),
    };
  });
}

const stepText = ({ id, large, runs }: PrintedStep): string =>
  `## ${id}\n~~~scene\nlarge: ${large}\n~~~\n` +
  runs.map((ran) => `~~~sh\ncat ${fileOf(id, ran)}\n~~~\n~~~output\nmarks: ${JSON.stringify(marksFor(ran))}\n~~~\n`).join('');

/** Follows a lesson's text in the simulation, which fails if a mark's words aren't printed. */
async function printedSteps(lesson: Lesson): Promise<PrintedStep[]> {
  const marked = (await followLesson(lesson)).filter(({ command }) => markedCommands(lesson).includes(command));
  const stepOf = ({ command }: CommandRun): number => lesson.steps.findIndex(({ text }) => commandsIn(text).includes(command));
  return ['terminal', 'scene']
    .map((large) => ({ id: lesson.id, large, runs: marked.filter((ran) => stepScene(lesson, stepOf(ran)).large === large) }))
    .filter(({ runs }) => runs.length > 0);
}

const testName = (id: string): string => `${id} prints each mark's words for a learner who follows its text, and shows its marks`;

describe('in the page', () => {
  // eslint-disable-next-line no-empty-pattern -- Vitest requires a destructuring pattern as the first parameter
  beforeAll(async ({}, { tasks }) => {
    const chosen = lessons.filter(({ id }) => tasks.some(({ name, mode }) => name === testName(id) && mode !== 'skip'));
    for (const lesson of chosen) {
      // A failure is thrown in the lesson's own test, so that the others still run.
      const [result] = await Promise.allSettled([printedSteps(lesson)]);
      if (result.status === 'fulfilled') printed.push(...result.value);
      else failures.set(lesson.id, result.reason);
    }
    if (printed.length === 0) return;
    const head = '---\nid: evidence\ntitle: Evidence\nminutes: 5\ncluster: { controlPlanes: 1, workers: 1 }\n---\n';
    tab = await openLab(null, { viewport: { width: 1280, height: 720 } });
    await tab.page.emulateMedia({ reducedMotion: 'reduce' });
    await tab.page.route(`${tab.url}evidence.md`, (route) => route.fulfill({ body: head + printed.map(stepText).join('') }));
    await tab.open('?lesson=evidence.md&ephemeral=1');
    await new LessonPage(tab.page).atStep(1);
    const files = printed.flatMap(({ id, runs }) => runs.map((ran) => [fileOf(id, ran), ran.output] as const));
    await tab.page.evaluate((all) => Promise.all(all.map(([file, text]) => lab.files.write(file, text))), files);
  }, lessons.length * PATIENCE_MS);
  afterAll(() => tab?.close());

  for (const lesson of lessons)
    test(testName(lesson.id), async () => {
      const { id } = lesson;
      if (failures.has(id)) throw failures.get(id);
      const steps = printed.filter((step) => step.id === id);
      expect(steps.flatMap(({ runs }) => runs)).toHaveLength(markedCommands(lesson).length);
      const shown = new LessonPage(tab.page);
      for (const step of steps) {
        while (shownStep !== printed.indexOf(step)) {
          const direction = Math.sign(printed.indexOf(step) - shownStep);
          await shown.button(direction > 0 ? 'continue' : 'back').click();
          shownStep += direction;
          await shown.atStep(shownStep + 1);
        }
        for (const [at, { line, marked }] of step.runs.entries()) {
          const command = shown.commands.nth(at);
          await shown.run(command);
          expect.soft(await markProblems(command, marked.length), line).toEqual([]);
        }
      }
    });
});

/** The Architecture track's core lessons from the first to the last in one page, without a reload: guesses and buttons by clicks, all else by the first solution. */
// @covers src/ui/features/course/lesson/next-lesson.svelte
// @covers src/ui/features/course/steps/act-button.svelte
// @covers src/ui/features/course/steps/guess-field.svelte
import type { JSHandle, Page } from 'playwright';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { lessonHeads, lessonOf, trackOf, type Course, type Step } from '#lessons';
import { PARTS } from '../../../../../../src/lessons/engine/file/lesson.ts';
import { openLab, PATIENCE_MS, SMALL, type LabPage } from '../../../../lab-page.ts';
import { LessonPage } from '../../../../lesson-page.ts';

const LESSON_LIMIT_MS = 6 * PATIENCE_MS;
/** Of time while the test waits for the cluster. */
const RATE = 20;

const core = (await lessonHeads())
  .filter((head) => head.core && trackOf(head.part) === 'architecture')
  .sort((a, b) => PARTS.indexOf(a.part) - PARTS.indexOf(b.part) || a.core! - b.core!);

const others = (await lessonHeads()).filter(({ id }) => !core.some((head) => head.id === id));

/** Solutions hold values that only the session knows, and `lab` plays none: the page's course is caught as it answers a call. */
function courseOf(page: Page): Promise<JSHandle<Course>> {
  // As text, because the test runner rewrites `import()`.
  return page.evaluateHandle<Course>(`(async () => {
    await lab.lessons.list();
    const files = performance.getEntriesByType('resource').map(({ name }) => name).filter((name) => /\\/page\\/.*\\.js$/.test(name));
    const exported = (await Promise.all(files.map((file) => import(file)))).flatMap(Object.values).map((each) => each?.Course ?? each);
    const { prototype } = exported.find((each) => each?.prototype?.heads);
    const { list } = prototype;
    prototype.list = function () { return this; };
    return lab.lessons.list().finally(() => (prototype.list = list));
  })()`);
}

describe('the path, played in the page', () => {
  let open: LabPage;
  let shown: LessonPage;
  let course: JSHandle<Course>;
  const standing = () =>
    expect.poll(() => course.evaluate(({ present }) => JSON.stringify({ ...present?.session.state, passed: undefined })), {
      timeout: 2 * PATIENCE_MS,
    });
  const pace = (rate: number) => open.page.evaluate((wanted) => lab.time.setRate(wanted), rate);

  async function play({ guess, solutions: [plays = []], checks }: Step, at: number): Promise<void> {
    // After the last step, this would slow down the setup of "Your turn", which may have minutes to skip.
    if (at > 0) await pace(1);
    await shown.atStep(at + 1);
    if (guess) await shown.predict(plays.find((each) => each.do === 'guess')?.answer);
    for (const [index, each] of plays.entries()) {
      if (each.do === 'guess') continue;
      // A step's replay pauses the cluster, and the rest of the solution needs it running.
      if ((await shown.part('[data-passed=true] :is([data-does=replay], [data-replaying])').count()) > 0) break;
      if (each.do === 'act') await shown.button('act').click();
      else
        await course.evaluate(({ present }, [step, one]) => present!.session.play([present!.lesson.steps[step]!.solutions[0]![one]!]), [
          at,
          index,
        ] as const);
      await standing().not.toMatch(/"isActing":true|forwardSinceMs/);
    }
    expect(await open.page.locator('.lesson-pane [role=alert]').allInnerTexts()).toEqual([]);
    if (checks.length > 0) await pace(RATE);
    else if (!guess || 'choices' in guess) await shown.button('continue').click();
    await standing().toContain(`"step":${at + 1},`);
    await shown.leaveStep(at + 1);
  }

  beforeAll(async () => {
    open = await openLab(SMALL, { viewport: { width: 1280, height: 720 }, reportsMemory: true });
    shown = new LessonPage(open.page);
    course = await courseOf(open.page);
  });
  afterAll(() => open?.close());

  let done = NaN;
  async function playLesson(id: string, place?: number): Promise<void> {
    // A lesson that fails does not take the others with it.
    if (place === done + 1) await open.page.locator('[data-does=next-lesson]').click();
    else await open.page.evaluate((wanted) => lab.lessons.open(wanted), id);
    await expect.poll(() => open.page.evaluate(() => lab.lessons.state().then((now) => now.id, String))).toBe(id);
    const lesson = (await lessonOf(id, 'en', await course.evaluate(({ present }) => present!.seed)))!;
    for (const [at, step] of lesson.steps.entries()) await play(step, at);
    if (lesson.yourTurn) {
      await shown.part('[data-open=true]').waitFor();
      await shown.button('skip').click();
    }
    await open.page.locator('.lesson-summary').waitFor();
    if (place !== undefined)
      expect(await open.page.locator('[data-does=quiz]').count()).toBe(core[place + 1]?.part === lesson.part ? 0 : 1);
    done = place ?? NaN;
    const passed = await course.evaluate(({ present }) => present!.session.state.passed);
    expect(passed.flatMap(({ outcomes }) => outcomes).filter(({ said, truth }) => said === '' || truth === '')).toEqual([]);
    expect(passed.flatMap(({ shown }) => Object.entries(shown)).filter(([, value]) => value === '…')).toEqual([]);
  }

  const plays: Promise<void>[] = [];
  /** A finished lesson opens at its end, so each is played only once, for the first test that needs it. */
  const played = (id: string, place: number): Promise<void> => (plays[place] ??= playLesson(id, place));

  test.each(core.map(({ id }, place) => [id, place] as const))('%s is played to its end', played, LESSON_LIMIT_MS);

  test('all are ticked and keep their results, and the own cluster gets ready', { timeout: core.length * LESSON_LIMIT_MS }, async () => {
    for (const [place, head] of core.entries()) await played(head.id, place);

    // A lesson that is done keeps its results when it's only opened again.
    const { id } = core[0]!;
    await open.page.evaluate((wanted) => lab.lessons.open(wanted), id);
    expect(await course.evaluate(({ progress }, wanted) => progress.all.lessons.get(wanted)?.passed.length, id)).toBeGreaterThan(0);

    // The learner's own cluster was left while it booted.
    await shown.choose('Leave the lesson');
    await open.ready();
    expect(open.errors).toEqual([]);
    await expect.poll(() => open.page.locator('.path').innerText()).toContain(`${core.length} of ${core.length} core lessons done`);
  });

  test.each(others.map(({ id }) => id))('%s is played to its end', (id) => playLesson(id), LESSON_LIMIT_MS);
});

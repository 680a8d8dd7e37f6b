/** The mock exams as a learner takes them, with real clicks, keys and reloads. */
// @covers src/ui/app/shell/exam-bar.svelte
// @covers src/ui/i18n/en/exam.ts
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { seriousViolations } from '../../../../axe.ts';
import { openLab, SMALL, type LabPage, storedText, storedValues } from '../../../../lab-page.ts';
import { LessonPage } from '../../../../lesson-page.ts';

describe('mock exams', () => {
  let open: LabPage;
  const part = (selector: string) => open.page.locator(`${selector}:visible`);
  const button = (name: string | RegExp) => open.page.getByRole('button', { name, exact: true }).first();
  const says = (selector: string) => expect.poll(async () => (await part(selector).allInnerTexts()).join(' '));
  const working = () => part('.lesson-column[data-phase=working]').waitFor();
  const secondsLeft = async (): Promise<number> =>
    (await part('[role=timer]').innerText()).split(':').reduce((sum, each) => sum * 60 + Number(each), 0);

  /** The draw takes its seed from the clock during the click, so each run gets the same exam. */
  async function start(kind: string): Promise<void> {
    await part(`[data-exam=${kind}]`).waitFor();
    await open.page.evaluate(() => {
      const { now } = Date;
      addEventListener('click', () => (Date.now = () => 1), { capture: true, once: true });
      addEventListener('click', () => (Date.now = now), { once: true });
    });
    await part(`[data-exam=${kind}] button`).click();
  }

  async function end(): Promise<void> {
    await button('End exam…').click();
    await button('End and grade').click();
  }

  beforeAll(async () => {
    open = await openLab(`${SMALL}#practice`, { viewport: { width: 1280, height: 720 } });
    await open.ready();
  });
  beforeEach(() => open.page.evaluate(() => void (location.hash = 'practice')));

  afterAll(() => open?.close());

  test('the short exam keeps its clusters, flags, place and clock through a reload, and is graded at the end', async () => {
    await start('short');
    await working();
    expect(await part('nav.views button').allInnerTexts()).toEqual(['Practice', 'Files', 'Help']);
    expect(await part(':is(.status, .time, aside, [data-checks])').count()).toBe(0);
    await open.sh('echo first > notes.txt');
    await button('Flag for later').click();
    await button('Next task').click();
    await says('.lesson-column .head b').toMatch(/^Task 2 of/);
    await working();
    expect((await open.run('cat notes.txt')).exitCode).not.toBe(0);
    expect(await seriousViolations(open.page)).toEqual([]);
    const title = await part('.lesson-title').innerText();
    const changed = open.page.evaluate(() => new Promise((resolve) => lab.on('change', resolve)));
    await new LessonPage(open.page).type('echo second > notes.txt');
    await changed;
    // The page objects to a reload until the command's changes are saved.
    await open.page.waitForFunction(() => dispatchEvent(new Event('beforeunload', { cancelable: true })));
    const before = await secondsLeft();

    await open.reload();
    await working();
    expect(await part('.lesson-title').innerText()).toBe(title);
    expect(await open.sh('cat notes.txt')).toBe('second\n');
    await expect.poll(secondsLeft).toBeLessThan(before);
    await button(/^Task 1 of \d+, visited, flagged$/).click();
    await says('.lesson-column .head b').toMatch(/^Task 1 of/);
    await working();
    expect(await open.sh('cat notes.txt')).toBe('first\n');
    await expect(open.page.evaluate(() => lab.practice.grade())).rejects.toThrow('during an exam');
    expect(await storedValues(open.page, 'attempts', 'head/')).toHaveLength(2);

    await end();
    await part('[data-grading]').waitFor();
    await open.page.reload();
    await says('[data-score]').toMatch(/^0%\s+Not passed/);
    await says('.score').toContain('the score doesn’t predict your real result');
    await says('details[open]').toMatch(/What was checked[^]*Model solution/);
    expect(await part('details[open] .notice').count()).toBe(0);
    expect(await seriousViolations(open.page)).toEqual([]);
    expect(await storedValues(open.page, 'attempts', '')).toEqual([]);
    expect(open.page.url()).not.toContain('exam=');
    expect(open.errors).toEqual([]);
    await part('.score').getByRole('button', { name: 'Practice', exact: true }).click();
    await part('[data-exam=architecture]').waitFor();
  });

  test('the architecture test gives no feedback until its end, keeps answers through a reload, and saves them as quiz results', async () => {
    await start('architecture');
    await part('.exam [data-choice]').first().click();
    await button('Next question').click();
    await part('.exam [data-choice]').last().click();
    expect(await part('.exam fieldset b').count()).toBe(0);
    expect(await seriousViolations(open.page)).toEqual([]);
    await open.reload();
    await says('.exam .home-card b').toMatch(/^Question 2 of/);
    expect(await part('.exam [data-choice]').last().isChecked()).toBe(true);
    await end();
    await says('[data-score]').toContain('Not passed');
    await says('details[open]').toContain('Correct answer:');
    const saved = await storedText(open.page, 'tabernetes-quizzes');
    expect(saved?.match(/isRight/g)).toHaveLength(2);
    expect(open.errors).toEqual([]);
  });
});

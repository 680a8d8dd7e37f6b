/** Drafts and results survive a change of task and a second tab. Each test has a fresh page, because the order of first use matters. */
import type { Page } from 'playwright';
import { afterEach, describe, expect, test } from 'vitest';
import { asksBeforeClosing, openLab, SMALL, type LabPage, storedText } from './lab-page.ts';
import { LessonPage } from './lesson-page.ts';
import { playStoreLesson, STORE_LESSON } from './store-lesson.ts';

describe('the learner’s work', () => {
  let open: LabPage;
  const part = (selector: string) => open.page.locator(`${selector}:visible`);
  const button = (name: string | RegExp) => open.page.getByRole('button', { name, exact: true }).first();
  const says = (selector: string) => expect.poll(async () => (await part(selector).allInnerTexts()).join(' '), { timeout: 30_000 });
  const working = () => part('.lesson-column[data-phase=working]').waitFor();
  const type = (line: string) => new LessonPage(open.page).type(line);

  async function start(query: string): Promise<void> {
    open = await openLab(query, { viewport: { width: 1280, height: 720 } });
    open.page.setDefaultTimeout(30_000);
    await open.ready();
  }

  async function draft(file: string, text: string): Promise<void> {
    await type(`edit ${file}`);
    await open.page.getByRole('textbox', { name: `Contents of ~/${file}` }).click();
    await open.page.keyboard.type(text);
  }

  async function goToTask(place: number): Promise<void> {
    await button(new RegExp(`^Task ${place} of`)).click();
    await says('.lesson-column .head b').toContain(`Task ${place} of`);
    await working();
  }

  afterEach(() => open?.close());

  test('the editor works in an exam’s second task, and each draft stays with its task', async () => {
    await start(`${SMALL}#practice`);
    await part('[data-exam=short] button').click();
    await working();
    await part('.workspace').waitFor();
    await goToTask(2);
    await goToTask(1);
    await draft('a.txt', 'first');
    await goToTask(2);
    await says('.workspace').not.toContain('a.txt');
    await draft('a.txt', '');
    await type('echo from the terminal > a.txt');
    await says('.cm-content').toContain('from the terminal');
    await draft('b.txt', 'second');
    await button('End exam…').click();
    await says('dialog').toMatch(/Not saved in task 1: a\.txt\s+Not saved in task 2: b\.txt/);
    await button('Cancel').click();

    await goToTask(1);
    await says('.cm-content').toBe('first');
    await says('.workspace .notice').toBe('');
    await part('.cm-content').press('ControlOrMeta+s');
    await says('.workspace').toContain('· saved');
    expect(await open.sh('cat a.txt')).toMatch(/^first\n?$/);

    await button('End exam…').click();
    await button('End and grade').click();
    await part('[data-score]').waitFor({ timeout: 90_000 });
    await button('Files').click();
    await says('.workspace').toMatch(/b\.txt[^]*Save a copy/);
    await says('.cm-content').toBe('second');
    expect(open.errors).toEqual([]);
  });

  test('a draft outlives "Start over", and the browser asks about it after the task', async () => {
    await start(`${SMALL}&task=deployment-with-probe&seed=1`);
    await working();
    await draft('a.txt', 'mine');
    await button('Start over').click();
    await says('.workspace').toContain('task that has ended');
    await working();
    await part('nav.rail').getByRole('button', { name: 'Practice' }).click();
    await button('Leave the task').click();
    await button('Files').click();
    await says('.cm-content').toBe('mine');
    expect(await asksBeforeClosing(open.page)).toBe(true);
  });

  test('a draft in a background tab makes the browser ask before it closes the page', async () => {
    await start(SMALL);
    await draft('a.txt', 'mine');
    await draft('b.txt', '');
    expect(await asksBeforeClosing(open.page)).toBe(true);
  });

  test('an older tab doesn’t erase a lesson that another tab has finished', async () => {
    const query = `?ephemeral&lesson=${STORE_LESSON}`;
    const saved = async (page: Page): Promise<unknown> => {
      const { isDone, passed } = JSON.parse((await storedText(page, 'tabernetes-progress'))!).lessons[STORE_LESSON];
      return { isDone, steps: passed.length };
    };
    await start(query);
    await working();
    const other = await open.context.newPage();
    await other.goto(open.url + query);
    await new LessonPage(other).atStep(1);
    await playStoreLesson(other);
    await other.close();

    await type('source ~/etcdctl.env; etcdctl get /registry/pods/ --prefix --keys-only');
    await new LessonPage(open.page).passed();
    expect(await saved(open.page)).toEqual({ isDone: true, steps: 4 });
    await new LessonPage(open.page).choose('Leave the lesson');
    await part('.lesson-column').waitFor({ state: 'hidden' });
    expect(await saved(open.page)).toEqual({ isDone: true, steps: 4 });
  });
});

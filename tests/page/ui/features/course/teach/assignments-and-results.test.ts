/** A teacher's and a student's way: an assignment, results from an embedded frame, the class view, and progress on another device. */
// @covers src/ui/app/embed/still-picture.svelte
// @covers src/ui/app/embed/still.svelte
// @covers src/ui/features/course/teach/class
// @covers src/ui/state/course/assigned.ts
// @covers src/ui/state/course/assignment-view.svelte.ts
import { readFileSync } from 'node:fs';
import type { Locator } from 'playwright';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { seriousViolations } from '../../../../axe.ts';
import { openLab, SMALL, type LabPage } from '../../../../lab-page.ts';
import { playStoreLesson, STORE_LESSON } from '../../../../store-lesson.ts';
import { openSettings, openTab } from '../../../../dock.ts';
import { step, STORY } from '../../../../story.ts';

const TASK = 'deployment-with-probe';
const OLD = readFileSync('tests/fixtures/old-results.json', 'utf8');

let tab: LabPage;

beforeAll(async () => void (tab = await openLab(`${SMALL}#learn`)));
afterAll(() => tab.close());

const seen = (text: string) => tab.page.getByText(text).filter({ visible: true }).last();
const button = (name: string) => tab.page.getByRole('button', { name, exact: true });
const textOf = (locator: Locator) => expect.poll(async () => (await locator.innerText()).replace(/\s+/g, ' '));

async function download(name: string): Promise<string> {
  const [file] = await Promise.all([tab.page.waitForEvent('download'), button(name).click()]);
  return readFileSync(await file.path(), 'utf8');
}

async function choose(name: string, files: Record<string, string>): Promise<void> {
  const [chooser] = await Promise.all([tab.page.waitForEvent('filechooser'), button(name).click()]);
  await chooser.setFiles(Object.entries(files).map(([file, text]) => ({ name: file, mimeType: 'text/plain', buffer: Buffer.from(text) })));
}

test('a still picture has the title and machines of its lesson or task, without their texts', async () => {
  const scripts: Promise<string>[] = [];
  const page = await tab.context.newPage();
  page.on('response', (response) => void (response.url().endsWith('.js') && scripts.push(response.text())));
  await page.goto(`${tab.url}?embed&start=click&lesson=who-is-who`);
  await textOf(page.locator('h1')).toBe('Meet the components');
  const machines = () => page.locator('article .title b').allTextContents();
  await expect.poll(machines).toEqual(['control-plane', 'worker-1', 'worker-2']);
  expect((await Promise.all(scripts)).filter((text) => text.includes('### Why'))).toEqual([]);
  page.removeAllListeners('response');
  await page.goto(`${tab.url}?embed&start=click&task=${TASK}`);
  await textOf(page.locator('main')).toMatch(/^Create a Deployment with a probe .* Start the task/);
  await expect.poll(machines).toEqual(['control-plane', 'worker-1']);
  await page.close();
});

test('an assignment goes to a student, and its results come back to the teacher', STORY, async () => {
  let handedIn = '';

  await step('a link assigns what the teacher picked, and names the IDs that the lab doesn’t have', async () => {
    await openSettings(tab.page);
    await seen('For teachers').click();
    await button('Create an assignment').click();
    await tab.page.getByRole('checkbox', { name: 'What etcd stores' }).check();
    await tab.page.getByRole('checkbox', { name: 'Create a Deployment with a probe' }).check();
    const link = await tab.page.getByLabel('Link for your students').inputValue();
    expect(link).toBe(`${tab.url}?lessons=${STORE_LESSON}&tasks=${TASK}`);
    expect(await seriousViolations(tab.page)).toEqual([]);
    await tab.open(`${SMALL}&${new URL(link).search.slice(1)},no-such-task`);
    const card = tab.page.locator('[data-assignment]');
    await textOf(card).toMatch(/0 of 2 done.*can’t find: no-such-task/);
    expect(await card.getByRole('listitem').count()).toBe(2);
    await textOf(card.locator('header button')).toContain('Start');
    expect(await seriousViolations(tab.page)).toEqual([]);
    await card.getByRole('button', { name: 'with a probe' }).click();
    await tab.page.locator('[data-phase=working] [data-does=grade]').click();
    await button('Back to the assignment').click();
    await textOf(card).toMatch(/Task · 0 of \d points/);
    await textOf(card.locator('header button')).toContain('Continue');
  });

  await step('an embedded lesson and an embedded task hand in results, and only with a name', async () => {
    await tab.open(`?embed&ephemeral&lesson=${STORE_LESSON}`);
    await tab.page.evaluate(() => lab.lessons.guess('shared'));
    await playStoreLesson(tab.page);
    await seen('Hand in results').click();
    await tab.page.getByLabel('Your name').fill('  ');
    await button('Save results').click();
    await seen('Enter your name').waitFor();
    await tab.open(`?embed&ephemeral&task=${TASK}`);
    await tab.page.locator('[data-phase=working] [data-does=grade]').click();
    await seen('Hand in results').click();
    await tab.page.getByLabel('Your name').fill('=Ada');
    handedIn = await download('Save results');
    expect(JSON.parse(handedIn)).toMatchObject({
      name: '=Ada',
      lessons: [{ id: STORE_LESSON, reachedEnd: true }],
      tasks: [{ id: TASK, attempts: 2 }],
    });
  });

  await step('progress moves to a device that has none, and a cut file is refused', async () => {
    await tab.open(`${SMALL}&lessons=${STORE_LESSON}`);
    await openSettings(tab.page);
    await seen('Export or import progress').click();
    const exported = await download('Export progress');
    await tab.page.evaluate(() => localStorage.clear());
    await tab.reload();
    await openSettings(tab.page);
    await seen('Export or import progress').click();
    await choose('Import progress…', { 'cut.json': exported.slice(0, -20) });
    await seen('cut.json wasn’t imported').waitFor();
    await textOf(tab.page.locator('[data-assignment]')).toContain('0 of 1 done');
    await choose('Import progress…', { 'progress.json': exported });
    await textOf(tab.page.locator('[data-assignment]')).toContain('1 of 1 done');
    expect(JSON.parse(await download('Export progress'))).toEqual(JSON.parse(exported));
  });

  await step('the class view reads picked and dropped files, names a damaged one, and exports CSV', async () => {
    await seen('For teachers').click();
    await button('Class results').click();
    const dialog = tab.page.getByRole('dialog');
    await choose('Open result files…', { 'cut.json': OLD.slice(0, 500), 'ada.json': handedIn, 'zoe.json': OLD });
    await textOf(dialog).toMatch(/2 students.* cut\.json: The file is damaged.* =Ada 1 .* Zoë Müller 1 /);
    const dataTransfer = await tab.page.evaluateHandle((text) => {
      const dropped = new DataTransfer();
      for (let at = 0; at < 298; at++) dropped.items.add(new File([text.replace('Zoë Müller', `<b>Student ${at}`)], `${at}.json`));
      return dropped;
    }, OLD);
    await dialog.locator('table').dispatchEvent('drop', { dataTransfer });
    await textOf(dialog).toMatch(/300 students.*<b>Student 2 /);
    await openTab(tab.page, 'Lessons');
    await textOf(dialog.locator('thead')).toMatch(/0 of 300 done.* 300 of 300 done/);
    expect(await seriousViolations(tab.page)).toEqual([]);
    await openTab(tab.page, 'Missed questions');
    await textOf(dialog.locator('[data-question]').first()).toMatch(
      /300 of 300 wrong A pod named shop .*Under one key that holds all pods/,
    );
    const rows = (await download('Export CSV')).trimEnd().split('\r\n');
    expect(rows).toHaveLength(301);
    expect(rows.filter((row) => row.includes('Ada'))).toEqual([expect.stringMatching(/^"'=Ada",1,0,/)]);
    expect(tab.errors).toEqual([]);
  });
});

test('two students with one name keep their own results, under the assignment’s title', async () => {
  const files: Record<string, string> = {};
  async function handIn(studentId: string) {
    await tab.page.getByLabel('Your name').fill('Wei Wang');
    await tab.page.getByLabel('Student ID').fill(studentId);
    const [file] = await Promise.all([tab.page.waitForEvent('download'), tab.page.keyboard.press('Enter')]);
    expect(file.suggestedFilename()).toMatch(/^results-Wei-Wang-Week-1-\w{5}\.json$/);
    files[`${Object.keys(files).length}-${file.suggestedFilename()}`] = readFileSync(await file.path(), 'utf8');
  }
  async function openAssignment() {
    await tab.open(`${SMALL}&lessons=${STORE_LESSON}&title=Week+1`);
    await seen('Hand in results').click();
  }
  await openAssignment();
  await handIn('');
  await openAssignment();
  await handIn('s-1');
  await tab.page.evaluate(() => localStorage.clear());
  await openAssignment();
  await handIn('');

  await openSettings(tab.page);
  await seen('For teachers').click();
  await button('Class results').click();
  await choose('Open result files…', files);
  const dialog = tab.page.getByRole('dialog');
  await textOf(dialog).toMatch(/^Class results: Week 1 .*2 students.* Wei Wang s-1 .* Wei Wang 2-results-/);
  const rows = async () => (await download('Export CSV')).trimEnd().split('\r\n').slice(1);
  expect(await rows()).toEqual([expect.stringContaining('"s-1","Week 1","0-'), expect.stringContaining('"","Week 1","2-')]);
  await tab.page.getByRole('checkbox', { name: 'Combine the 2 rows of Wei Wang' }).check();
  expect(await rows()).toHaveLength(1);
  await choose('Open result files…', { 'third.json': OLD.replace('Zoë Müller', 'Wei Wang') });
  await textOf(dialog).toContain('3 students');
  expect(tab.errors).toEqual([]);
});

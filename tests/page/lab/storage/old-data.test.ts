/** A learner finds everything that version 0.2.0 stored. The tests look only at the page and `window.lab`, and never at storage. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import { serveFolder } from '../../../../src/command/serve/static-server.mjs';
import { DAY_MS } from '../../../fixtures/old-clusters/index.ts';
import { OLD_SCORM_VALUES, seedOldData } from '../../../fixtures/old-data/index.ts';
import { openSettings } from '../../dock.ts';
import { openLab, UNVERSIONED_SMALL, until, type LabPage } from '../../lab-page.ts';
import { hasPython, pack, unpack } from '../../packed.ts';
import { openLms } from '../../small-lms.ts';
import { lessonState, STORE_LESSON } from '../../store-lesson.ts';

const TASK = 'deployment-with-probe';

let tab: LabPage;
const button = (name: string) => tab.page.getByRole('button', { name, exact: true }).first();
const textOf = (selector: string) => expect.poll(() => tab.page.locator(`${selector}:visible`).first().innerText());

async function comeBack(view: string, laterMs?: number): Promise<void> {
  await seedOldData(tab.context, tab.url, laterMs);
  await tab.open(UNVERSIONED_SMALL + view);
  await tab.ready();
}

beforeEach(async () => void (tab = await openLab(null)));
afterEach(() => tab.close());

test('the cluster has its object and its file, and its named snapshot can be restored', async () => {
  const homework = () => tab.sh('cat note.txt; kubectl get configmap homework -o jsonpath={.data.state}');
  await comeBack('#map', 7 * DAY_MS);
  expect(await homework()).toBe('final\nfinal');
  await tab.page.evaluate(async () => lab.snapshots.restore((await lab.snapshots.list()).find(({ name }) => name === 'first draft')!.id));
  expect(await homework()).toBe('draft\ndraft');
  expect(await tab.sh('kubectl version')).toContain('Server Version: v1.33.');
  expect(tab.errors).toEqual([]);
});

test('review cards keep their schedule, and the lesson, the quiz, the task and the finished exam are handed in', async () => {
  await comeBack('#learn', 1.5 * DAY_MS);
  // The fourth missed question was reviewed, which only its card knows.
  await textOf('[data-card=practice]').toContain('3 questions due');
  await openSettings(tab.page);
  await tab.page.getByText('Hand in results').first().click();
  await tab.page.getByLabel('Your name').fill('Ada');
  const [download] = await Promise.all([tab.page.waitForEvent('download'), button('Save results').click()]);
  expect(JSON.parse(readFileSync(await download.path(), 'utf8'))).toMatchObject({
    lessons: [{ id: STORE_LESSON, reachedEnd: true, stepsPassed: 4 }],
    quizzes: expect.arrayContaining([
      expect.objectContaining({
        id: 'nodes',
        firstAnswers: expect.arrayContaining([{ question: 'runtime-interface', said: 'docker', right: false }]),
      }),
    ]),
    tasks: [{ id: TASK, attempts: 1, best: { points: 5, of: 5 } }],
    exams: [{ kind: 'architecture', percent: 18 }],
  });
  expect(tab.errors).toEqual([]);
});

test('the running exam continues with its clock, its flag and the work in its task', async () => {
  await comeBack('#practice', 10 * 60_000);
  await button('Continue exam').click();
  await textOf('.lesson-column[data-phase=working]').toContain('~/client.txt');
  await button('Task 1 of 3, visited, flagged').waitFor();
  // A little more than half of its 20 minutes is gone.
  await textOf('[role=timer]').toMatch(/\b0?[5-9]:\d\d/);
  expect(await tab.sh('cat answer.txt; kubectl get configmap answer -n default -o jsonpath={.data.task}')).toBe('answer\n1');
  expect(tab.errors).toEqual([]);
});

test.skipIf(!hasPython)('both SCORM packages show the points and the solved task, and continue the lesson', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'tabernetes-scorm-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  await pack('scorm', folder, '--lessons', STORE_LESSON, '--tasks', TASK);
  writeFileSync(join(folder, 'index.html'), '<!doctype html><title>Course</title><iframe width="1240" height="760"></iframe>');
  const server = await serveFolder({ folder });
  onTestFinished(() => server.close());
  const { page } = tab;
  for (const [version, values] of Object.entries(OLD_SCORM_VALUES)) {
    await unpack(join(folder, `tabernetes-assignment-scorm-${version}.zip`), join(folder, version));
    await page.goto(server.url);
    await page.evaluate(openLms, [version, values] as const);
    await page.locator('iframe').evaluate((player: HTMLIFrameElement, src) => (player.src = src), `${version}/scorm.html`);
    const frame = await until('the lab', () => page.frame({ url: /index\.html/ }));
    await frame.getByText('1 of 2 done').waitFor();
    await frame.evaluate((id) => lab.lessons.open(id), STORE_LESSON);
    expect((await lessonState(frame)).step).toBe(3);
    expect(await page.frameLocator('iframe').getByRole('status').innerText()).toContain('75 of 100 points');
  }
});

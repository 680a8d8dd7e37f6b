/** Back, Forward and reload across scenes, lessons and tasks, and the memory that closed lessons and tasks leave behind. */
// @covers src/ui/app/page.svelte
// @covers src/ui/app/shell/tab-title.ts
// @covers src/ui/state/course/course-url.ts
// @covers src/ui/state/course/follow-course.svelte.ts
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openScene, openView, startExam } from '../../../dock.ts';
import { openLab, SMALL, untilSaved, type LabPage } from '../../../lab-page.ts';
import { LessonPage } from '../../../lesson-page.ts';
import { learnerIn } from '../../../learner.ts';
import { step, STORY } from '../../../story.ts';

let tab: LabPage;
const click = (name: string) => tab.page.getByRole('button', { name, exact: true }).first().click();
const isAt = (url: string, title: string) =>
  expect.poll(async () => [tab.page.url().replace(tab.url + SMALL, ''), await tab.page.title()]).toEqual([url, `${title} · Tabernetes`]);

beforeAll(async () => {
  tab = await openLab(null, { reportsMemory: true });
});
afterAll(() => tab?.close());

test('Back and Forward move through a lesson, a scene and a task', STORY, async () => {
  // With progress, the page wouldn't offer lesson 1.
  if (tab.page.url().startsWith(tab.url)) await tab.page.evaluate(() => localStorage.clear());
  await tab.open(SMALL);
  await tab.ready();

  await step('Back leaves a lesson, Forward reopens it, and a reload stays on the view or quiz beside it', async () => {
    const lesson = new LessonPage(tab.page);
    await click('Start lesson 1');
    await lesson.atStep(1);
    await tab.page.goBack();
    await isAt('', 'Map');
    await tab.page.goForward();
    await lesson.atStep(1);
    await click('Dashboard');
    await tab.reload();
    await lesson.atStep(1);
    await isAt('&lesson=tour-components#dashboard/pods/_', 'What runs a cluster? · pods · Dashboard');
    await tab.page.evaluate(() => (location.hash = 'learn/quiz/nodes'));
    await tab.page.locator('.quiz').waitFor();
    await tab.reload();
    await tab.page.evaluate(() => lab.lessons.state());
    await isAt('&lesson=tour-components#learn/quiz/nodes', 'Quiz: Nodes and networking · Learn');
    await tab.page.evaluate(() => lab.lessons.close());
  });

  await step('a scene and the terminal of a phone have URLs', async () => {
    await tab.page.setViewportSize({ width: 360, height: 740 });
    await openView(tab.page, 'Lab');
    await openScene(tab.page, 'Service');
    await click('Terminal');
    await isAt('#map?scene=service&front=terminal', 'Terminal');
    await tab.page.goBack();
    await isAt('#map?scene=service', 'Service · Map');
    await tab.page.getByRole('region', { name: 'Service scene' }).waitFor();
    await tab.page.setViewportSize({ width: 1280, height: 720 });
  });

  await step('Back keeps the work on a task, and Forward returns to it', async () => {
    await tab.page.evaluate(() => lab.practice.open('deployment-with-probe', 0));
    await learnerIn(tab.page).change('touch mine');
    await untilSaved(tab.page);
    await tab.page.goBack();
    await isAt('#map?scene=service', 'Service · Map');
    await tab.page.goForward();
    await learnerIn(tab.page).working();
    expect(await tab.sh('ls mine')).toBe('mine\n');
  });
});

test('the URL of a temporary cluster follows a task and an exam', STORY, async () => {
  await step('Back asks before it discards the work on a task that is not stored', async () => {
    await tab.open(`${SMALL}&ephemeral=1#map?scene=service`);
    await tab.ready();
    await tab.page.evaluate(() => lab.practice.open('deployment-with-probe', 0));
    await new LessonPage(tab.page).type('touch mine');
    await tab.page.getByRole('button', { name: 'Undo' }).waitFor();
    await tab.page.goBack();
    await click('Cancel');
    await isAt('&ephemeral=1&task=deployment-with-probe&seed=0#task', 'Create a Deployment with a probe · Task');
    expect(await tab.sh('ls mine')).toBe('mine\n');
    await tab.page.goBack();
    await click('Discard my work');
    await isAt('&ephemeral=1#map?scene=service', 'Service · Map');
    expect(tab.errors).toEqual([]);
  });

  await step('the URL stops naming an exam as soon as the learner has left it', async () => {
    await click('Practice');
    await startExam(tab.page, 'short');
    const leaving = tab.page.waitForEvent('framenavigated', (frame) => frame.url().endsWith('#practice/exam')).then((frame) => frame.url());
    await click('Leave for now');
    expect(await leaving).not.toContain('exam=');
  });
});

test.each([
  ['tasks', (seed: number) => lab.practice.open('deployment-with-probe', seed).then(() => lab.practice.close())],
  ['lessons', () => lab.lessons.open('what-is-in-the-store').then(() => lab.lessons.close())],
])('closed %s leave the heap', async (_what, openAndClose) => {
  await tab.open(SMALL);
  await tab.ready();
  const devTools = await tab.context.newCDPSession(tab.page);
  for (let seed = 0; seed < 3; seed++) await tab.page.evaluate(openAndClose, seed);
  const chunks: string[] = [];
  devTools.on('HeapProfiler.addHeapSnapshotChunk', ({ chunk }) => chunks.push(chunk));
  async function clustersInHeap(): Promise<number> {
    await devTools.send('HeapProfiler.takeHeapSnapshot');
    const { edges, strings, snapshot } = JSON.parse(chunks.splice(0).join(''));
    // Class names are minified, so this counts a property that each cluster has once.
    const [property, name] = [snapshot.meta.edge_types[0].indexOf('property'), strings.indexOf('hadCommands')];
    return edges.filter((type: number, at: number) => at % 3 === 0 && type === property && edges[at + 1] === name).length;
  }
  // Only the learner's own cluster stays, whether or not the workers have collected their garbage.
  await expect.poll(clustersInHeap).toBe(1);
});

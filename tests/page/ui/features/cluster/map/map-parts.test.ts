/** The map draws what a step asks for, and stays as it is when something happens. */
import type { Page } from 'playwright';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { seriousViolations } from '../../../../axe.ts';
import { CURRENT_VERSION, openLab, type LabPage } from '../../../../lab-page.ts';
import { LessonPage } from '../../../../lesson-page.ts';
import { step, STORY } from '../../../../story.ts';
import { drawingFlaws } from './drawing-flaws.ts';

const LESSON = `---
id: parts
title: Parts
minutes: 1
cluster: { controlPlanes: 3, workers: 1 }
---

## Lose two members

~~~scene
large: scene
parts: [kube-apiserver, etcd]
details: [quorum]
focus:
  control-plane-1/etcd: waits for a second member that it can reach
  worker/kubelet: keeps running
~~~

~~~guess
ask: Does etcd keep its quorum?
choices: { keeps: It does, loses: It doesn't }
truth: loses
~~~

~~~checks
lost:
  says: Power off two control plane nodes
  when: etcd.running == 1
~~~

~~~solution
- { fault: power-off, machine: control-plane-2 }
- { fault: power-off, machine: control-plane-3 }
~~~
`;

let tab: LabPage;
let page: Page;

/** The places of the map and its machines, and the words that mustn't change. */
const outline = () =>
  page.locator('.map').evaluate((map) => ({
    boxes: [map, ...map.querySelectorAll('article')].map((each) => JSON.stringify(each.getBoundingClientRect())),
    words: ['Manage the cluster', 'scheduler'].filter((words) => map.textContent.includes(words)),
  }));
const powerOff = (name: string) => page.evaluate((machine) => lab.machines.powerOff(machine), name);

beforeAll(async () => {
  tab = await openLab(`?controlPlanes=3&workers=3&${CURRENT_VERSION}`, { viewport: { width: 1280, height: 720 } });
  ({ page } = tab);
  await tab.ready();
});
afterAll(() => tab?.close());

test('the free lab keeps its machines and captions in place', STORY, async () => {
  await page.evaluate(() => lab.time.setRate(2));
  await page.locator('[data-does=deploy-shop]').waitFor();
  let before = await outline();
  expect(before.words).toHaveLength(2);

  await step('details appear on a click', async () => {
    expect((await page.locator('.map article').allInnerTexts()).join()).not.toMatch(/term \d|\d s\b|10\.0\.0/);
    await page.locator('.map .etcd.acts').click();
    await page
      .locator('.map')
      .getByText(/term \d/)
      .waitFor();
    const worker = page.getByRole('article', { name: 'worker-2' }).locator('.title');
    await worker.click();
    await expect.poll(() => worker.innerText()).toContain('10.0.0.42 · zone-b');
    await page.keyboard.press('Escape');
  });

  await step('the shop and its replay', async () => {
    // The click opens the terminal and the lanes. What follows from it moves nothing.
    await page.evaluate(() => lab.time.setRate(0));
    await page.locator('[data-does=deploy-shop]').click();
    await page.locator('[data-lane=visits]').waitFor();
    await page.locator('section.terminal:not(.one-line)').waitFor();
    expect(await page.locator('.map .sheet').evaluate(drawingFlaws)).toEqual([]);
    before = await outline();
    await page.evaluate(() => lab.time.setRate(2));
    await expect.poll(() => page.locator('.map .pod.serving').allTextContents()).toEqual(['shop', 'shop', 'shop']);
    await expect.poll(outline).toEqual(before);
    await page.locator('[data-does=replay-last]').click();
    await page.locator('.map [data-spot=acting]').first().waitFor();
    expect(await outline()).toEqual(before);
    await page.keyboard.press('Escape');
  });

  await step('a pending pod', async () => {
    await tab.sh(`kubectl run picky --image=nginx --overrides='{"spec":{"nodeSelector":{"disk":"none"}}}'`);
    await page.locator('.map .tray').waitFor();
    expect(await outline()).toEqual(before);
  });

  await step('a machine that is off serves nobody', async () => {
    await page.evaluate(() => lab.time.setRate(0));
    await powerOff('worker-1');
    await page.locator('article.is-off').waitFor();
    expect(await page.locator('article.is-off .serving').count()).toBe(0);
    expect(await page.locator('.map g.serving').count()).toBe(2);
    expect(await outline()).toEqual(before);
    await page.evaluate(() => lab.time.setRate(1));
  });
});

test('a step draws its parts, and the seats once its guess is locked', STORY, async () => {
  const lesson = new LessonPage(page);
  const drawn = () =>
    page.locator('.map article [data-component]').evaluateAll((all) => [...new Set(all.map(({ dataset }) => dataset['component']))]);
  await tab.context.route(`${tab.url}parts.md`, (route) => route.fulfill({ body: LESSON }));
  await page.evaluate(() => lab.lessons.open('parts.md'));
  await lesson.atStep(1);
  await expect.poll(drawn).toEqual(['kube-apiserver', 'etcd', 'kubelet']);
  expect(await page.locator('[data-quorum]').count()).toBe(0);
  const before = await outline();

  await step('the seats and the notes move nothing', async () => {
    await lesson.predict('loses');
    for (const name of ['control-plane-2', 'control-plane-3']) await powerOff(name);
    await page.locator('.map [data-spot-line]').getByText('waits for a second member').waitFor();
    await expect.poll(() => page.locator('[data-quorum]').innerText()).toMatch(/etcd has no quorum\s+1 of 3, needs 2/);
    expect(await page.locator('[data-quorum] .taken').count()).toBe(1);
    expect((await outline()).boxes).toEqual(before.boxes);
    expect(await seriousViolations(page)).toEqual([]);
  });

  await step('Show all parts brings back the rest, and hides it again', async () => {
    for (const count of [7, 3]) {
      await page.locator('[data-does=more-scenes]').click();
      await page.getByRole('menuitemcheckbox', { name: 'Show all parts' }).click();
      await expect.poll(async () => (await drawn()).filter((name) => name !== 'coredns')).toHaveLength(count);
    }
  });
  expect(tab.errors).toEqual([]);
});

/** The dashboard over a fake lab: a table of 5,000 pods under a watch, and a part that is added as CONTRIBUTING says. */
// @covers src/ui/state/lab/follow-list.svelte.ts
import type { BrowserContext, JSHandle, Page } from 'playwright';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { collectErrors, createProfile, type Profile } from '../../../../chromium.ts';
import { serveFakeLab } from '../../../fake-lab/serve.ts';
import { step, STORY } from '../../../../story.ts';

/** In the page: the namespace `many` has pod-1000 to pod-5999. Gives what sends events of its watch. */
function serveManyPods() {
  const { fetch } = lab;
  let version = 0;
  let watch: ReadableStreamDefaultController<Uint8Array>;
  const table = (from: number, count: number, status: string) => ({
    metadata: { resourceVersion: `${++version}` },
    columnDefinitions: ['Name', 'Ready', 'Status', 'Restarts', 'Age', 'Node'].map((name) => ({ name, type: 'string', priority: 0 })),
    rows: Array.from({ length: count }, (_, at) => `pod-${from + at}`).map((name) => ({
      cells: [name, '1/1', status, '1 (5s ago)', '1m', 'worker-1'],
      object: { metadata: { name, uid: name, namespace: 'many', resourceVersion: `${version}` } },
    })),
  });
  const answer = (path: string) =>
    path.includes('watch=1')
      ? new Response(new ReadableStream({ start: (given) => void (watch = given) }))
      : Response.json(table(1_000, 5_000, 'Running'));
  Object.assign(lab, {
    fetch: (path: string, init?: RequestInit) => (path.includes('/many/pods') ? Promise.resolve(answer(path)) : fetch(path, init)),
  });
  location.hash = '#dashboard/pods/many';
  return (type: string, from: number, count: number, status = 'Running') =>
    watch.enqueue(new TextEncoder().encode(`${JSON.stringify({ type, object: table(from, count, status) })}\n`));
}

describe('the dashboard', () => {
  let served: Awaited<ReturnType<typeof serveFakeLab>>;
  let profile: Profile;
  let context: BrowserContext;
  let page: Page;
  let errors: string[];
  let watch: JSHandle<ReturnType<typeof serveManyPods>>;

  const table = () => page.getByRole('region', { name: 'Pods' });
  const tick = (pod: number) => page.getByLabel(`Select pod-${pod}`, { exact: true });
  const scrollTo = (row: number) => table().evaluate((box, top) => box.scrollTo({ top }), row * 30);
  const focused = () => page.evaluate(() => document.activeElement?.ariaLabel);

  beforeAll(async () => {
    served = await serveFakeLab();
    profile = await createProfile();
    ({ context, page } = await profile.launch({ viewport: { width: 1440, height: 900 } }));
    errors = collectErrors(page);
  });

  beforeEach(async () => {
    await page.setViewportSize({ width: 1440, height: 900 });
    if (page.url().startsWith(served.url)) await page.evaluate(() => localStorage.clear());
    await page.goto(`${served.url}?additions`);
    await page.locator('.machine').first().waitFor();
    watch = await page.evaluateHandle(serveManyPods);
    await tick(1_000).waitFor();
  });
  afterAll(async () => {
    await context?.close();
    await profile?.remove();
    await served?.close();
  });

  test.each([0, 4_999, 2_000])('draws few of 5,000 rows, at row %i', async (row) => {
    await scrollTo(row);
    await tick(1_000 + row).waitFor();
    expect(await table().locator('tr').count()).toBeLessThan(50);
    expect(
      await table()
        .locator('tbody')
        .evaluate((body) => body.clientHeight),
    ).toBe(5_000 * 30);
  });

  test('follows a watch without losing the reader’s place', STORY, async () => {
    await step('keeps scroll, selection and focus while pods come, change and go', async () => {
      await scrollTo(2_000);
      await tick(3_005).check();
      const before = (await tick(3_005).boundingBox())!.y;
      await watch.evaluate((send) => [send('ADDED', 0, 300), send('DELETED', 1_000, 100), send('MODIFIED', 3_005, 1, 'Error')]);
      await table().getByText('Error').waitFor();
      expect([(await tick(3_005).boundingBox())!.y, await tick(3_005).isChecked(), await focused()]).toEqual([
        before,
        true,
        'Select pod-3005',
      ]);
      await scrollTo(0);
      await tick(0).waitFor();
      expect(await focused()).toBe('Select pod-3005');
    });

    await step('keeps the focus on a row that a change moves, and drops the tick of one that is gone', async () => {
      await table().getByRole('button', { name: 'Status' }).click();
      await tick(3_005).focus();
      await watch.evaluate((send) => send('MODIFIED', 3_005, 1, 'Terminating'));
      await table().getByText('Terminating').waitFor();
      expect(await focused()).toBe('Select pod-3005');
      await page.getByText('1 selected').waitFor();
      await watch.evaluate((send) => send('DELETED', 3_005, 1));
      await page.getByText('1 selected').waitFor({ state: 'detached' });
      expect(await focused()).toBe('Pods');
    });
  });

  test('filters after /, and lets the ages in cells go on', async () => {
    await table().focus();
    await page.keyboard.type('/pod-4711');
    await expect.poll(() => table().locator('.name').allTextContents()).toEqual(['pod-4711']);
    await page.evaluate(() => lab.time.step(10_000));
    await table().getByText('1 (15s ago)').waitFor();
  });

  test('shows the columns that fit on a phone, and those that one chooses', async () => {
    await table().getByRole('button', { name: 'Status' }).click();
    await page.getByLabel('Filter the rows').fill('pod-4711');
    await expect.poll(() => table().locator('.name').allTextContents()).toEqual(['pod-4711']);
    await page.setViewportSize({ width: 360, height: 740 });
    await expect.poll(() => table().locator('th').allInnerTexts()).toEqual(['Name', 'Ready', 'Status']);
    expect(await table().locator('[aria-sort=ascending]').innerText()).toBe('Status');
    expect(await table().evaluate((box) => box.scrollWidth - box.clientWidth)).toBe(0);
    await page.getByRole('button', { name: 'Columns' }).click();
    await page.getByRole('checkbox', { name: 'Node' }).check();
    await table().getByRole('button', { name: 'worker-1' }).waitFor();
  });

  test('asks again for a part of a page that the API server did not answer', async () => {
    const mend = await page.evaluateHandle(() => {
      const { fetch } = lab;
      Object.assign(lab, {
        fetch: (path: string, init?: RequestInit) =>
          path.includes('/events') ? Promise.reject(new Error('connection refused')) : fetch(path, init),
      });
      location.hash = '#dashboard/pods/default/web-7f9c6d5b8-0mxkq';
      return () => void Object.assign(lab, { fetch });
    });
    const events = page.getByRole('region', { name: 'Events' });
    await events.getByText('connection refused').waitFor();
    await mend.evaluate((each) => each());
    await expect.poll(() => page.evaluate(() => lab.time.step(1_000)).then(() => events.innerText())).toContain('Successfully assigned');
  });

  test('takes a new part of an object’s page as one file and one line', async () => {
    await page.evaluate(() => void (location.hash = '#dashboard/pods/default/web-7f9c6d5b8-0mxkq'));
    await page.getByRole('region', { name: 'Greeting' }).getByText('Hello, web-7f9c6d5b8-0mxkq').waitFor();
    expect(errors).toEqual([]);
  });
});

/** The layout of the views outside lessons, on a recorded cluster. */
// @covers src/ui/components/dialog.svelte
// @covers src/ui/components/styles/regions.css
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openRecordedPage, SIZES, type RecordedPage } from '../../../recorded-page.ts';

/** Each view's hash, and an element that shows that it has loaded. */
const VIEWS = {
  learn: '[data-track]',
  'learn/quiz/nodes': 'fieldset',
  practice: '.practice li',
  'practice/exam': 'main h2',
  'handbook/etcd': '.handbook h3',
  'handbook/glossary/raft': '.handbook dt',
  dashboard: 'nav[aria-label=Kinds]',
  'dashboard/pods/_': '.dashboard :text("coredns-")',
  'dashboard/deployments/default/web': '.dashboard :text("nginx:1.27")',
  'dashboard/addons': '.dashboard :text("metrics-server")',
  etcd: ':text("registry")',
  'map/faults': 'aside',
  'map/cluster': 'aside',
  'map/machine/worker-1': 'aside',
  'map/requests': 'aside',
  'map?scene=workloads': '.scene-frame',
  'map?scene=scheduling': '.scene-frame',
  'map?scene=service': '.service-scene',
  'map?scene=node': '.node-scene',
  'map?scene=access': '.scene-frame',
  'map?scene=load': '.load-scene',
  files: '.files-tree',
  compare: '.compare',
  drill: '.drill',
  help: 'section.help',
};

let tab: RecordedPage;
beforeAll(async () => void (tab = await openRecordedPage()));
afterAll(() => tab?.close());

/** Names the controls that lie outside a box that doesn't scroll, such as the window. */
function unreachable(controls: Element[]): string[] {
  const axes = [
    ['overflowX', 'left', 'right'],
    ['overflowY', 'top', 'bottom'],
  ] as const;
  function isCutOff(control: Element, [overflow, start, end]: (typeof axes)[number]): boolean {
    let box = control.getBoundingClientRect();
    const exceeds = (frame: DOMRect): boolean => box[start] < frame[start] - 4 || box[end] > frame[end] + 4;
    for (let child = control; child.parentElement && !child.matches('dialog'); child = child.parentElement) {
      const frame = child.parentElement.getBoundingClientRect();
      const mode = getComputedStyle(child.parentElement)[overflow];
      if (mode === 'auto' || mode === 'scroll') box = frame;
      else if (mode !== 'visible' && exceeds(frame)) return true;
    }
    return exceeds(new DOMRect(0, 0, innerWidth, innerHeight));
  }
  return controls.filter((control) => axes.some((axis) => isCutOff(control, axis))).map((control) => control.outerHTML.slice(0, 200));
}

const tooWide = (panes: Element[]): string[] =>
  panes.filter((pane) => pane.clientWidth > 1 && pane.scrollWidth > pane.clientWidth + 4).map((pane) => pane.outerHTML.slice(0, 200));

test.each(SIZES)('every control and text can be reached at $width × $height', async (size) => {
  const { page } = tab;
  const controls = page.locator(
    ':is(main, dialog, header) :is(button, a, input, select, summary, h2, h3, p, li, td, dd):not(.visually-hidden, .skip, .terminal .hint):visible',
  );
  // A state chart's arrows reach into the padding around it.
  const panes = page.locator('html, main section:not(.terminal, [data-lifecycles]), aside, aside > *, [data-pane]');
  const check = (message: string) => expect.poll(() => controls.evaluateAll(unreachable), { message }).toEqual([]);
  await page.setViewportSize(size);
  await tab.load();
  await tab.showCluster('healthy');
  await page.locator('[data-pod]').first().waitFor();
  await check('map');
  if (size.width > size.height) {
    await page.getByText('student@workstation').waitFor();
    expect((await page.locator('.xterm-screen').boundingBox())!.y, 'room for five rows').toBeLessThan(size.height - 5 * 18);
  }
  for (const [view, selector] of Object.entries(VIEWS)) {
    // Some views share their selector, so the previous one has to go first.
    await page.evaluate(() => (location.hash = 'learn'));
    await page.locator(VIEWS.learn).first().waitFor();
    await page.evaluate((hash) => (location.hash = hash), view);
    await page.locator(selector).first().waitFor({ state: 'attached' });
    await check(view);
    await expect.poll(() => panes.evaluateAll(tooWide), { message: view }).toEqual([]);
  }
  await page.evaluate(() => (location.hash = 'learn'));
  await page.getByRole('button', { name: 'Delete all my data…' }).click();
  await page.locator('dialog[open]').waitFor();
  await check('a small dialog');
  await page.keyboard.press('Escape');
  await page.evaluate(() => (location.hash = 'dashboard'));
  await page.locator('nav .search').click();
  await page.locator('dialog[open][data-size=medium]').waitFor();
  await check('a medium dialog');
  expect(tab.errors.splice(0)).toEqual([]);
});

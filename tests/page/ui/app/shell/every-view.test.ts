/** The layout of the views outside lessons, on a recorded cluster. */
// @covers src/ui/app/help
// @covers src/ui/components/dialog.svelte
// @covers src/ui/components/styles/regions.css
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { openSettings, openView } from '../../../dock.ts';
import { cutOffIn } from '../../../in-sight.ts';
import { openRecordedPage, SIZES, type RecordedPage } from '../../../recorded-page.ts';

/** Each view's hash, and an element that shows that it has loaded. */
const VIEWS = {
  learn: '[data-track]',
  'learn/architecture': '[data-part]',
  'learn/quiz/nodes': 'fieldset',
  practice: '.practice li',
  'practice/exam': 'main h2',
  'handbook/etcd': '.handbook h3',
  'handbook/glossary/raft': '.handbook dt',
  'handbook/search/quorum': '.results li',
  dashboard: 'nav[aria-label=Kinds]',
  'dashboard/pods/_': '.dashboard :text("coredns-")',
  'dashboard/deployments/default/web': '.dashboard :text("nginx:1.27")',
  'dashboard/nodes/_/worker-1': '.dashboard :text("containerd")',
  'dashboard/addons': '.dashboard :text("metrics-server")',
  etcd: ':text("registry")',
  'map/faults': 'aside',
  'map/cluster': 'aside',
  'map/machine/worker-1': 'aside',
  'map/machine/control-plane-1/etcd': 'aside dd',
  'map/link/control-plane-1/worker-1': 'aside :text("worker-1")',
  'map/requests': 'aside',
  'map/browser': 'aside .browser',
  'map?guide=helm': '.guide.lesson-pane .block:visible',
  'map?scene=workloads': '.scene-frame',
  'map?scene=scheduling': '.scene-frame',
  'map?scene=service': '.service-scene',
  'map?scene=node': '.node-scene',
  'map?scene=access': '.scene-frame',
  'map?scene=load': '.load-scene',
  files: '.files-tree',
  compare: '.compare',
  drill: '.drill',
  help: '.handbook .guide-list',
  'handbook/keys': '.handbook dt',
};

/** Gives Review a question, and Practice an exam's result. */
const PROGRESS = {
  kind: 'tabernetes-progress',
  format: 1,
  lessons: {},
  quizzes: {},
  tasks: {},
  faults: {},
  review: { 'quiz/raft': { atMs: 1, dueMs: 1 } },
  exams: [
    {
      kind: 'short',
      startedMs: 1_000,
      endedMs: 2_000,
      at: 0,
      items: [{ id: 'deployment-with-probe', group: 'workloads', weight: 100, points: 0, of: 5, seed: 0 }],
    },
  ],
};

let tab: RecordedPage;
beforeAll(async () => void (tab = await openRecordedPage()));
afterEach(() => expect(tab.errors.splice(0)).toEqual([]));
afterAll(() => tab?.close());

/** Names the controls that lie outside a box that doesn't scroll. Unlike `cutOffIn`, it also sees those without a text or an icon. */
function unreachable(controls: Element[]): string[] {
  const axes = [
    ['overflowX', 'left', 'right'],
    ['overflowY', 'top', 'bottom'],
  ] as const;
  function isCutOff(control: Element, [overflow, start, end]: (typeof axes)[number]): boolean {
    let box = control.getBoundingClientRect();
    const exceeds = (frame: DOMRect): boolean => box[start] < frame[start] - 4 || box[end] > frame[end] + 4;
    for (let child = control; child.parentElement && !child.matches('dialog, :popover-open'); child = child.parentElement) {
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

const part = (selector: string) => tab.page.locator(`${selector}:visible`);
const click = (name: string | RegExp) => tab.page.getByRole('button', { name, exact: true }).first().click();
const go = (hash: string) => tab.page.evaluate((next) => void (location.hash = next), hash);

const CONTROLS =
  ':is(main, dialog, header, [popover]) :is(button, a, input, select, summary, h2, h3, p, li, td, dd):not(.visually-hidden, .skip, .terminal .hint)';

/** The parts that must show all of their text. The map, a scene's headline and a collapsed terminal hide some on purpose. */
const TEXT_PARTS = '.stage:not(:has(.scene-stage)), .scene-stage > section:not(.map, :has(.map)), aside, .guide.lesson-pane';

async function check(message: string, textParts = TEXT_PARTS): Promise<void> {
  const cutOff = async () => (await Promise.all((await part(`:is(${textParts})`).all()).map(cutOffIn))).flat();
  await expect.poll(() => part(CONTROLS).evaluateAll(unreachable), { message }).toEqual([]);
  await expect.poll(cutOff, { message }).toEqual([]);
}

async function checkView(view: string, selector: string): Promise<void> {
  // A state chart's arrows reach into the padding around it.
  const panes = tab.page.locator('html, main section:not(.terminal, [data-lifecycles]), aside, aside > *, [data-pane]');
  // Some views share their selector, so the previous one has to go first.
  await go('learn');
  await tab.page.locator(VIEWS.learn).first().waitFor();
  await go(view);
  await tab.page.locator(selector).first().waitFor({ state: 'attached' });
  await check(view);
  await expect.poll(() => panes.evaluateAll(tooWide), { message: view }).toEqual([]);
}

async function checkMenu(name: string | RegExp): Promise<void> {
  await click(name);
  await part('[popover]').waitFor();
  await check(String(name), '[popover]');
  await tab.page.keyboard.press('Escape');
}

/** Clicks a button or an item of the header's menu, and checks its dialog once that shows `selector`. */
async function checkDialog(name: string, selector: string, isInMenu = false): Promise<void> {
  await (isInMenu ? openView(tab.page, name) : click(name));
  await part(`dialog[open] ${selector}`).first().waitFor();
  await check(name, 'dialog[open]');
  await tab.page.keyboard.press('Escape');
  await part('dialog').waitFor({ state: 'detached' });
}

async function showCluster(size: (typeof SIZES)[number], query = ''): Promise<void> {
  await tab.page.setViewportSize(size);
  await tab.load(query);
  await tab.showCluster('healthy');
  await tab.page.locator('[data-pod]').first().waitFor();
}

test.each(SIZES)('every control and text can be reached at $width × $height', async (size) => {
  const { page } = tab;
  await showCluster(size);
  await check('map');
  if (size.width > size.height) {
    await page.getByText('student@workstation').waitFor();
    await page.locator('.xterm-helper-textarea').focus();
    const top = async () => (await page.locator('.xterm-screen').boundingBox())!.y;
    await expect.poll(top, { message: 'room for five rows' }).toBeLessThan(size.height - 5 * 18);
    await check('map with the terminal');
  }
  for (const [view, selector] of Object.entries(VIEWS)) await checkView(view, selector);
  await go('learn/cluster');
  await checkDialog('Delete all my data…', 'button');
  await go('dashboard');
  await page.locator('nav .search').click();
  await page.locator('dialog[open][data-size=medium]').waitFor();
  await check('a medium dialog', 'dialog[open]');
});

describe.each(SIZES.slice(1))('at $width × $height', (size) => {
  test('a pod’s details, the menus and a new cluster’s settings can be reached', async () => {
    await showCluster(size);
    const pod = await tab.page.locator('[data-pod^="default/"]').first().getAttribute('data-pod');
    await checkView(`map/pod/${pod}`, 'aside dd');
    await checkView(`dashboard/pods/${pod}`, '.dashboard :text("nginx:1.27")');
    await go('dashboard/pods/_');
    await checkMenu('Columns');
    await go('map');
    const own = size.width > size.height ? ['More terminal options'] : ['Views'];
    for (const name of [/Appearance and language$/, /^Speed and history/, /^More$/, /^Healthy/, ...own]) await checkMenu(name);
    await checkDialog('New cluster', 'input', size.width < size.height);
  });

  test('the teacher’s tools, a review and the exams can be reached', async () => {
    const { page } = tab;
    await showCluster(size);
    await go('learn');
    await openSettings(page);
    for (const name of ['Hand in results', 'Export or import progress', 'For teachers']) await part('summary').getByText(name).click();
    const [chooser] = await Promise.all([page.waitForEvent('filechooser'), click('Import progress…')]);
    await chooser.setFiles({ name: 'progress.json', mimeType: '', buffer: Buffer.from(JSON.stringify(PROGRESS)) });
    await page.getByText('Your progress now includes everything in the file.').waitFor();
    await checkDialog('Create an assignment', 'input');
    await checkDialog('Class results', 'button');
    await checkDialog('Answer key', 'h3');
    await check('the tools in Settings');
    await checkView('learn/review', '.quiz fieldset');
    await checkView('practice/exam/1000', '[data-graded] pre');
    await go('practice');
    await part('[data-exam=architecture]').click();
    await part('.exam fieldset').waitFor();
    await check('the architecture test');
    await checkDialog('End exam…', 'button');
  });
});

test('an embed, the dock, and a guide that Help shows during a lesson can be reached', async () => {
  await showCluster(SIZES[0]!, 'embed');
  await check('an embed');
  await showCluster(SIZES[0]!, 'dock');
  await check('the dock', '.dock-head, .dock-body > section:not(.terminal)');
  await checkMenu('More options');
  await tab.load();
  await tab.openLesson('who-is-who');
  await part('.lesson-column').waitFor();
  await go('help?guide=helm');
  await part('.stage .guide .block').first().waitFor();
  await check('a guide in Help');
});

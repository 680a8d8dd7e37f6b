/** Uses the page at random by real clicks and keys, and checks it after each action. */
import { writeFile } from 'node:fs/promises';
import type { Page } from 'playwright';
import { seededRandom } from '#host';
import { openLab, SMALL, until, type LabPage, asksBeforeClosing } from '../../lab-page.ts';
import { pageProblem, visibleControls } from './in-page.ts';
import { Ledger } from './ledger.ts';
import { playStoreLesson, STORE_LESSON } from '../../store-lesson.ts';

const SETTLE_MS = 30_000;
const PAUSE_MS = 100;

const VALUES = {
  key: ['Tab', 'Tab', 'Shift+Tab', 'Escape', 'Enter', 'Space', 'ArrowDown', 'ArrowRight', 'F6', 'Control+k'],
  type: ['web', '2', 'notes.yaml', '<b>ä</b> %', 'quorum'],
  command: [
    'kubectl get pods -A',
    'kubectl create deployment web --image=nginx',
    'kubectl expose deployment web --port=80',
    'edit notes.yaml',
    'kubectl get nonsense',
    'ls',
  ],
  resize: ['1280x720', '1280x720', '1280x720', '360x740', '800x900', '900x560', '1600x900'],
  write: ['file', 'draft'],
  tab: ['same', 'lesson', 'own'],
  open: ['lesson', 'task'],
  scroll: ['400', '400', '-400'],
  visit: ['learn', 'learn/basics', 'learn/quiz/nodes', 'practice', 'practice/exam', 'map', 'map/selected', 'dashboard', 'files'],
};
const WEIGHTS = {
  click: 56,
  key: 10,
  type: 3,
  command: 5,
  edit: 2,
  scroll: 5,
  resize: 4,
  visit: 4,
  back: 6,
  forward: 2,
  reload: 1,
  leave: 2,
  write: 6,
  open: 1,
  tab: 1,
  crash: 1,
  fill: 1,
};

type Kind = keyof typeof WEIGHTS;
export type Action = readonly [kind: Kind, value: string];

/** Returns whether there is such an element with room to work in, and the click has focused it. */
async function clickInto(page: Page, selector: string): Promise<boolean> {
  const point = await page.locator(`${selector}:visible`).evaluateAll(
    (all) =>
      all.flatMap((element) => {
        const { x, y } = element.getBoundingClientRect();
        return element.contains(document.elementFromPoint(x + 80, y + 12)) ? [[x + 80, y + 12] as const] : [];
      })[0],
  );
  if (point) await page.mouse.click(...point);
  return (await page.locator(`${selector}:focus-within`).count()) > 0;
}

async function runCommand(page: Page, line: string): Promise<boolean> {
  if (!(await clickInto(page, '.xterm'))) return false;
  const shell = page.locator('.shell:focus-within');
  const isOpen = async () => (await shell.count()) > 0 && (await shell.locator('> p:not(.hint)').count()) === 0;
  const isHealthy = async () => (await page.locator('.status .light:is(.limited, .bad, .waits), .paused, .of-both').count()) === 0;
  const text = async () => (await shell.locator('.xterm-rows').allInnerTexts()).join().replace(/\s/g, '');
  if (!(await text()).endsWith('$')) return page.keyboard.press('Control+c').then(() => false);
  await page.keyboard.insertText(line);
  await until(
    'the terminal shows the typed line',
    async () => (await text()).includes(line.replaceAll(' ', '').slice(-6)) || !(await isOpen()) || !(await isHealthy()),
    SETTLE_MS,
  );
  await page.keyboard.press('Enter');
  return true;
}

async function edit(page: Page): Promise<void> {
  if (!(await clickInto(page, '.workspace .code-editor'))) return;
  await page.keyboard.type('# note');
  await page.locator('.file-tabs [aria-selected=true] svg').waitFor({ timeout: SETTLE_MS });
}

async function click(page: Page, name: string): Promise<void> {
  const control = (await page.evaluate(visibleControls)).find((each) => each.name === name);
  if (!control) return;
  await page.mouse.click(control.x, control.y);
  if (name.startsWith('select')) for (const key of ['ArrowDown', 'Enter']) await page.keyboard.press(key);
}

async function reload(tab: LabPage): Promise<void> {
  const view = () => new URL(tab.page.url()).hash.split(/[/?]/)[0] || '#map';
  const isAsking = (await tab.page.locator('dialog').count()) > 0;
  // A lesson or task that is still opening may change the view.
  await tab.page.waitForTimeout(10 * PAUSE_MS);
  const before = view();
  await tab.reload();
  await check(tab);
  if (!isAsking && view() !== before) throw new Error(`a reload led from ${before} to ${view()}`);
}

/** Whether something becomes true soon. The user may have broken what it needs. */
const happens = (isSo: () => Promise<unknown>, withinMs = 8_000) =>
  until('it happens', isSo, withinMs).then(
    () => true,
    () => false,
  );

/** The work counts as saved once the page has no objection to a reload. A file that couldn't be saved is still a draft. */
async function write({ page }: LabPage, kind: string, ledger: Ledger): Promise<void> {
  const file = ledger.nextFile();
  // After a reload, the cluster takes a while to show its prompt.
  await happens(
    async () => (await page.locator('.boot p, .map[aria-busy=true], [data-phase=preparing], .shell:visible > p:not(.hint)').count()) === 0,
    SETTLE_MS,
  );
  await happens(async () => (await page.locator('.xterm-rows:visible').allInnerTexts()).every((text) => text.trim().endsWith('$')), 2_000);
  if (!(await runCommand(page, `edit ${file.path}`))) return;
  if (!(await happens(() => page.locator(`.cm-content[aria-label*="${file.path}"]:focus`).count()))) return;
  await page.keyboard.insertText(file.text);
  await page.locator('.file-tabs [aria-selected=true] svg').waitFor({ timeout: SETTLE_MS });
  if (kind === 'file') await page.keyboard.press('Control+s');
  if (await happens(async () => !(await asksBeforeClosing(page)))) ledger.entries.push(file);
}

async function useSecondTab({ page, context, url }: LabPage, which: string): Promise<void> {
  const other = await context.newPage();
  const takeOver = (on: Page) => on.locator('.elsewhere button, dialog button').filter({ hasText: /^Take|übernehmen|zurückholen/i });
  const isReady = () => other.evaluate(async () => typeof window.lab?.run === 'function' && Promise.allSettled([lab.ready]));
  await other.goto(
    which === 'same' ? page.url().replace('#handbook', '#map') : `${url}${SMALL}${which === 'lesson' ? `&lesson=${STORE_LESSON}` : ''}`,
  );
  await happens(async () => (await takeOver(other).count()) || isReady(), SETTLE_MS);
  const asks = await happens(() => takeOver(other).count(), 1_000);
  if (asks)
    await takeOver(other)
      .click()
      .then(() => happens(isReady, SETTLE_MS));
  await other.close();
  if (!asks) return;
  if (await happens(() => takeOver(page).count())) await takeOver(page).dispatchEvent('click');
  else await page.reload();
}

async function crash(tab: LabPage): Promise<void> {
  const [query, size] = [tab.page.url().slice(tab.url.length), tab.page.viewportSize()!];
  await tab.crash();
  await tab.page.setViewportSize(size);
  await tab.open(query);
}

/** Writes a file while storage is full, and then makes room and reloads, as the page advises. */
async function fillStorage(tab: LabPage, _value: string, ledger: Ledger): Promise<void> {
  const session = await tab.context.newCDPSession(tab.page);
  const origin = new URL(tab.url).origin;
  await session.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: 1 });
  await tab.page.evaluate(async () => {
    for (let size = 2 ** 23; size >= 1; size /= 2)
      await Promise.allSettled([(async () => localStorage.setItem(`filler ${size}`, 'x'.repeat(size)))()]);
  });
  await write(tab, 'file', ledger);
  await session.send('Storage.overrideQuotaForOrigin', { origin });
  await tab.page.evaluate(() => Object.keys(localStorage).forEach((key) => key.startsWith('filler') && localStorage.removeItem(key)));
  await tab.reload();
}

/** Random clicks rarely earn a result. */
async function openAndEarn({ page }: LabPage, kind: string): Promise<void> {
  if (kind === 'task') return void (await page.evaluate(() => lab.practice.open('deployment-with-probe', 1)));
  await page.evaluate((id) => lab.lessons.close().then(() => lab.lessons.open(id, 1)), STORE_LESSON);
  await playStoreLesson(page, 1);
}

/** The browser's first entry is a blank page, so this stays among the lab's own. */
const travel = (page: Page, to: 'Back' | 'Forward') => page.evaluate(`navigation.canGo${to} && history.${to.toLowerCase()}()`);

const PERFORM: Record<Kind, (tab: LabPage, value: string, ledger: Ledger) => Promise<unknown>> = {
  write,
  crash,
  tab: useSecondTab,
  fill: fillStorage,
  open: openAndEarn,
  click: ({ page }, name) => click(page, name),
  key: ({ page }, key) => page.keyboard.press(key),
  type: ({ page }, text) => page.keyboard.type(text),
  command: ({ page }, line) => runCommand(page, line),
  edit: ({ page }) => edit(page),
  scroll: ({ page }, px) => page.mouse.wheel(0, Number(px)),
  resize: ({ page }, size) => page.setViewportSize({ width: parseInt(size), height: Number(size.split('x')[1]) }),
  visit: ({ page }, hash) => page.evaluate((to) => void (location.hash = to), hash),
  back: ({ page }) => travel(page, 'Back'),
  forward: ({ page }) => travel(page, 'Forward'),
  reload,
  // Without this, the user would rarely find the way back to their own cluster.
  leave: ({ page }) => page.evaluate(() => void (location.search.includes('exam=') || lab.lessons.close())),
};

/** Some controls load another page, which interrupts whatever the test was asking. */
function unlessNavigating(error: Error): string {
  if (!error.message.includes('context was destroyed')) throw error;
  return 'the page is loading';
}

async function check({ page, errors }: LabPage): Promise<void> {
  let problem = '';
  const isFine = async () => errors.length > 0 || (problem = await page.evaluate(pageProblem).catch(unlessNavigating)) === '';
  await until('the page settles', isFine, SETTLE_MS).catch((cause: Error) =>
    Promise.reject(new Error(problem || cause.message, { cause })),
  );
  if (errors.length > 0) throw new Error(errors.join('\n'));
}

const isErased = (page: Page) => page.evaluate(() => String(history.state).startsWith('eras'));

async function reopenErased({ page }: LabPage, ledger: Ledger): Promise<void> {
  ledger.results.clear();
  await page.locator('#page > main > button').click();
}

/** Of three random controls, the user takes the one that they have clicked least, so that the navigation doesn't get most clicks. */
function createChooser(seed: string) {
  const random = seededRandom(seed);
  const pick = <T>(all: readonly T[]) => all[random.below(all.length || 1)];
  const kinds = Object.entries(WEIGHTS).flatMap(([kind, weight]) => Array<Kind>(weight).fill(kind as Kind));
  return async (page: Page, done: readonly Action[]): Promise<Action> => {
    const kind = pick(kinds)!;
    if (kind !== 'click') return [kind, pick(VALUES[kind as keyof typeof VALUES] ?? [''])!];
    const controls = await page.evaluate(visibleControls);
    const uses = (name: string) => done.filter(([, value]) => value === name).length;
    return [kind, [0, 1, 2].map(() => pick(controls)?.name ?? '').sort((a, b) => uses(a) - uses(b))[0]!];
  };
}

/** Resolves to the URLs that the user saw, and to what they saved. The cluster runs in real time, so only `script` repeats a run exactly. */
export async function useAtRandom(seed: string, count: number, script: readonly Action[] = []) {
  const tab = await openLab(null, { viewport: { width: 1280, height: 720 }, reportsMemory: true });
  const ledger = new Ledger(tab);
  const [choose, done, seen] = [createChooser(seed), [] as Action[], new Set<string>()];
  function dismissWindows(page: Page): void {
    page.on('dialog', (leaving) => void leaving.accept());
    page.on('filechooser', (chooser) => void chooser.element().dispatchEvent('cancel'));
    page.on('popup', (popup) => void popup.close());
  }
  dismissWindows(tab.page);
  tab.context.on('page', dismissWindows);
  await ledger.start();
  await tab.context.route(
    (url) => url.origin !== new URL(tab.url).origin,
    (route) => route.abort(),
  );
  async function act(): Promise<void> {
    const action = script[done.length] ?? (await choose(tab.page, done));
    done.push(action);
    await PERFORM[action[0]](tab, action[1], ledger);
  }
  try {
    await tab.open();
    await tab.ready();
    while (done.length < count) {
      await act().catch(unlessNavigating);
      await tab.page.waitForTimeout(script.length > 0 ? 5 * PAUSE_MS : PAUSE_MS);
      if (await isErased(tab.page).catch(() => isErased(tab.page))) await reopenErased(tab, ledger);
      await check(tab);
      await ledger.checkResults().catch(unlessNavigating);
      seen.add(tab.page.url().slice(tab.url.length));
    }
    await ledger.findFiles();
    return { seen, ledger };
  } catch (cause) {
    const path = `test-results/random-user-${seed}`;
    await tab.page.screenshot({ path: `${path}.png` });
    await writeFile(`${path}.json`, JSON.stringify(done));
    const repeat = `Repeat it with REPLAY=${path}.json npm test -- tests/page/ui/random-user.test.ts`;
    throw new Error(`After ${done.length} actions: ${(cause as Error).message}\n${repeat}\n${JSON.stringify(done)}`, { cause });
  } finally {
    await tab.close();
  }
}

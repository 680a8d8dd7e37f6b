/** Uses the page at random by real clicks and keys, and checks it after each action. */
import { writeFile } from 'node:fs/promises';
import type { Page } from 'playwright';
import { seededRandom } from '#host';
import { openLab, SMALL, until, type LabPage } from '../lab-page.ts';
import { pageProblem, visibleControls } from './in-page.ts';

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

async function runCommand(page: Page, line: string): Promise<void> {
  if (!(await clickInto(page, '.xterm'))) return;
  const shell = page.locator('.shell:focus-within');
  const isOpen = async () => (await shell.count()) > 0 && (await shell.locator('> p:not(.hint)').count()) === 0;
  const isHealthy = async () => (await page.locator('.status .light:is(.limited, .bad, .waits), .paused, .of-both').count()) === 0;
  const text = async () => (await shell.locator('.xterm-rows').allInnerTexts()).join().replace(/\s/g, '');
  if (!(await text()).endsWith('$')) return page.keyboard.press('Control+c');
  await page.keyboard.insertText(line);
  await until(
    'the terminal shows the typed line',
    async () => (await text()).includes(line.replaceAll(' ', '').slice(-6)) || !(await isOpen()) || !(await isHealthy()),
    SETTLE_MS,
  );
  await page.keyboard.press('Enter');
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

/** The browser's first entry is a blank page, so this stays among the lab's own. */
const travel = (page: Page, to: 'Back' | 'Forward') => page.evaluate(`navigation.canGo${to} && history.${to.toLowerCase()}()`);

const PERFORM: Record<Kind, (tab: LabPage, value: string) => Promise<unknown>> = {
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

/** Resolves to the URLs that the user saw. The cluster runs in real time, so only `script` repeats a run exactly. */
export async function useAtRandom(seed: string, count: number, script: readonly Action[] = []): Promise<Set<string>> {
  const tab = await openLab(SMALL, { viewport: { width: 1280, height: 720 } });
  const { page } = tab;
  const [choose, done, seen] = [createChooser(seed), [] as Action[], new Set<string>()];
  page.on('dialog', (leaving) => void leaving.accept());
  page.on('filechooser', (chooser) => void chooser.element().dispatchEvent('cancel'));
  page.on('popup', (popup) => void popup.close());
  await tab.context.route(
    (url) => url.origin !== new URL(tab.url).origin,
    (route) => route.abort(),
  );
  async function act(): Promise<void> {
    const action = script[done.length] ?? (await choose(page, done));
    done.push(action);
    await PERFORM[action[0]](tab, action[1]);
  }
  try {
    await tab.ready();
    while (done.length < count) {
      await act().catch(unlessNavigating);
      await page.waitForTimeout(script.length > 0 ? 5 * PAUSE_MS : PAUSE_MS);
      await check(tab);
      seen.add(page.url().slice(tab.url.length));
    }
    return seen;
  } catch (cause) {
    const path = `test-results/random-user-${seed}`;
    await page.screenshot({ path: `${path}.png` });
    await writeFile(`${path}.json`, JSON.stringify(done));
    const repeat = `Repeat it with REPLAY=${path}.json npm test -- tests/page/random-user.test.ts`;
    throw new Error(`After ${done.length} actions: ${(cause as Error).message}\n${repeat}\n${JSON.stringify(done)}`, { cause });
  } finally {
    await tab.close();
  }
}

/** The terminal before the lab has started, and after a reload, by real keys. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openTab, terminalMenu } from '../../../../dock.ts';
import { openLab, TINY, type LabPage } from '../../../../lab-page.ts';
import { step, STORY } from '../../../../story.ts';

let open: LabPage;
const rows = () => open.page.locator('.xterm-rows:visible > div').allTextContents();
const screen = () => expect.poll(async () => (await rows()).join(' ').replace(/\s+/g, ' ').trim());
const button = (name: string) => open.page.getByRole('button', { name, exact: true });

/** Keys work during the boot, but machines only save their memory after it. A write then returns once the whole workstation has been saved. */
async function untilSaved(): Promise<void> {
  await open.page.evaluate(() => lab.ready);
  await open.sh('sleep 0.2; touch /tmp/saved');
}

async function type(keys: string, result: RegExp): Promise<void> {
  await open.page.locator('.shell:visible').click();
  await open.page.locator('.xterm.focus').waitFor();
  await open.page.keyboard.type(keys);
  await screen().toMatch(result);
}

/** Opens a page, and holds back the lab's code until the keys are on the screen. */
async function typeEarly(query: string, keys: string, preview: RegExp): Promise<void> {
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => (release = resolve));
  await open.page.route('**/page/lab-*.js', (route) => released.then(() => route.continue()));
  await open.page.goto(open.url + query, { waitUntil: 'commit' });
  await type(keys, preview);
  release();
}

beforeAll(async () => {
  open = await openLab(null, { viewport: { width: 1280, height: 720 }, serviceWorkers: 'block' });
});
afterAll(() => open?.close());

test('early keys reach a shell, and its tabs survive a reload and a change of page', STORY, async () => {
  await step('shows early keys, which reach the shell in order and count as typed', async () => {
    await typeEarly(TINY, 'A=early\ncurl https://raw.githubusercontent.com/a/b/main/c\n', /^A=early curl \S+$/);
    await open.page.getByText('Download this file from GitHub?').waitFor();
    await open.page.keyboard.press('Escape');
    await screen().toMatch(/\$$/);
    await type('clear; echo $A\n', /^early \S+$/);
  });

  await step('brings back the open tabs with their shells, output and proxy', async () => {
    await terminalMenu(open.page, 'New shell');
    await type('kubectl proxy\n', /8001$/);
    await terminalMenu(open.page, 'New shell');
    await open.page.locator('.terminal .close').first().click();
    await type('cd /tmp; A=third; sleep 999\n', /999$/);
    await untilSaved();
    await typeEarly(TINY, 'echo $A $PWD\n', /^echo \$A \$PWD$/);
    await screen().toMatch(/Ended when .* sleep 999 \S+ echo \$A \$PWD third \/tmp \S+$/);
    expect(await open.page.locator('.xterm').count()).toBe(2);
    await open.ready();
    await type('curl localhost:8001/healthz\n', /healthz ok\S+$/);
    await openTab(open.page, 'Terminal');
    await screen().toMatch(/^\S+ kubectl proxy Starting to serve on \S+ Running again: kubectl proxy$/);
    await open.page.locator('.xterm:visible').click();
    await open.page.keyboard.press('Control+c');
    await type('A=second\n', /second \S+$/);
  });

  await step("offers another embedded page's commands", async () => {
    await untilSaved();
    await open.open(`${TINY}&embed=1&panels=terminal&run=${Buffer.from('echo $A page').toString('base64url')}`);
    await button('Review the commands').click();
    await button('Run on my cluster').click();
    await screen().toMatch(/second page \S+$/);
    expect(await button('Review the commands').count()).toBe(0);
    expect(open.errors).toEqual([]);
  });

  await step("runs a page's commands in a new tab if a resumed proxy has the first one", async () => {
    await type('kubectl proxy\n', /8001$/);
    await untilSaved();
    await open.open(`${TINY}&embed=1&panels=terminal&run=${Buffer.from('A=healthz\ncurl localhost:8001/$A').toString('base64url')}`);
    await button('Review the commands').click();
    await button('Run on my cluster').click();
    await screen().toMatch(/\$A ok\S+$/);
    expect(open.errors).toEqual([]);
  });
});

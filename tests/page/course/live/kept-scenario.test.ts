/** A learner's work in a scenario is kept, and handed in. */
// @covers src/course/scenarios
// @covers src/lessons/engine/scenarios
// @covers src/ui/app/dock
// @covers src/ui/start/scenario.ts
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Page } from 'playwright';
import { expect, onTestFinished, test } from 'vitest';
import { startPreview } from '../../../../src/command/dev.mjs';
import { oldScenario } from '../../../fixtures/old-data/index.ts';
import { allChosen } from '../../../unit/authoring/course-folder.ts';
import { collectErrors, createProfile } from '../../chromium.ts';
import { step, STORY } from '../../story.ts';

const READY = 'The scenario is ready.';
/** A sample reads only a few other scenarios, because each boots a cluster. tests/practice/kept-scenarios.test.ts has the limit. */
const OTHERS = process.env['SAMPLE'] === 'all' ? 11 : 1;
/** Each setup waits for a file, so that the test decides when it ends. */
const COURSE = {
  'a-shop/index.json': JSON.stringify({
    title: 'Shop',
    details: {
      intro: { text: 'intro.md', background: 'setup.sh' },
      steps: [{ title: 'Repair', text: 'repair.md', foreground: 'typed.sh', verify: 'verify.sh' }],
    },
  }),
  'a-shop/intro.md': 'Welcome.',
  'a-shop/repair.md': 'Find out why the Service doesn’t answer.',
  'a-shop/setup.sh': `echo begun >> /root/log
kubectl run web --image=nginx --port=80; kubectl expose pod web --port=80 --target-port=8080
nohup bash -c 'until test -f /root/go; do sleep 2; done; touch /root/seen' &
until test -f /root/first; do sleep 1; done; echo ended >> /root/log`,
  'a-shop/typed.sh': 'echo one >> /root/log\nread answer\necho $answer >> /root/log',
  'a-shop/verify.sh': 'sleep 3; test -f /root/seen',
  ...Object.fromEntries(
    Array.from({ length: OTHERS }, (_, at) => [
      [
        `b${at + 10}/index.json`,
        JSON.stringify({ title: `Other ${at}`, details: { intro: { text: 'intro.md', foreground: 'setup.sh' } } }),
      ],
      [`b${at + 10}/intro.md`, `Other scenario ${at}.`],
      [`b${at + 10}/setup.sh`, 'touch given.txt'],
    ]).flat(),
  ),
};

async function openSite(files: Record<string, string>) {
  const preview = await startPreview(allChosen(files), resolve('dist'), { port: '0' }, (text) => expect.fail(text));
  const profile = await createProfile();
  const { context, page } = await profile.launch({ viewport: { width: 1280, height: 720 } });
  onTestFinished(() => context.close().then(preview.close).then(profile.remove));
  page.on('dialog', (dialog) => void dialog.accept());
  return { url: preview.url, context, page, errors: collectErrors(page) };
}

const dockOf = (page: Page) => page.frameLocator('iframe');
const screenOf = (page: Page) => expect.poll(() => dockOf(page).locator('.xterm-rows:visible').innerText());
const tickOf = (page: Page) => page.locator('.contents').getByRole('img', { name: 'Passed' });

async function type(page: Page, line: string): Promise<void> {
  await dockOf(page).locator('.xterm:visible').click();
  await page.keyboard.type(`${line}\n`);
}

/** Types a command, and waits until it has printed `output` and its work is stored. */
async function run(page: Page, line: string, output: string): Promise<void> {
  await screenOf(page).toMatch(/[#$] *\s*$/);
  await type(page, `clear; echo "<$(${line})>"`);
  await screenOf(page).toContain(`<${output}>`);
}

async function pass(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Check' }).click();
  await page.locator('tabernetes-check').getByText('Passed', { exact: true }).waitFor();
}

test('work survives a reload during each setup, other scenarios and a second tab, and is handed in', STORY, async () => {
  const { url, context, page, errors } = await openSite(COURSE);
  const dock = dockOf(page);

  await step('a background script continues after a reload, with the work that was typed meanwhile', async () => {
    await page.goto(`${url}a-shop/`);
    await run(page, 'until kubectl get service web >& /dev/null; do sleep 1; done; echo mine | tee note.txt', 'mine');
    await page.reload();
    await run(page, 'touch first; cat note.txt', 'mine');
    await page.getByText('Setting up the scenario').waitFor({ state: 'hidden' });
    await run(page, 'sleep 2; xargs < log', 'begun ended');
  });

  await step('the dock names the cause only on request', async () => {
    const cause = dock.getByRole('heading').getByText('8080');
    await run(page, 'kubectl wait pod web --for=condition=Ready -o name', 'pod/web');
    expect(await cause.count()).toBe(0);
    await dock.getByRole('button', { name: 'Diagnose' }).click();
    await cause.waitFor();
  });

  await step('a foreground script is finished after a reload, and no command of it runs twice', async () => {
    await page.locator('a[rel=next]').click();
    await screenOf(page).toContain('read answer');
    await page.reload();
    await screenOf(page).toMatch(/read answer\s*$/);
    await type(page, 'two');
    await page.getByText('Setting up the scenario').waitFor({ state: 'hidden' });
    await run(page, 'xargs < log', 'begun ended one two');
  });

  await step('after reading other scenarios, the work is there and the setup’s loop still runs', async () => {
    for (let at = 0; at < OTHERS; at++) {
      await page.locator('a[rel=next]').click();
      await page.getByText(`Other scenario ${at}.`).waitFor();
      await page.getByText(READY).waitFor();
    }
    await page.locator('.contents').getByRole('link', { name: 'Repair' }).click();
    await page.getByText('Find out why').waitFor();
    await run(page, 'ls seen 2> /dev/null; touch go; cat note.txt', 'mine');
    expect(await tickOf(page).count()).toBe(0);
    await pass(page);
    await tickOf(page).waitFor();
  });

  await step('a second tab shows the tick, and takes the latest work over', async () => {
    const second = await context.newPage();
    await second.goto(page.url());
    await tickOf(second).waitFor();
    await second.getByText('Passed earlier').waitFor();
    await dockOf(second).getByText('“Shop” is open in another tab.').waitFor();
    await run(page, 'echo later | tee -a note.txt', 'later');
    await dockOf(second).getByRole('alert').locator('..').getByRole('button').click();
    await dock.getByText('“Shop” has moved to another tab.').waitFor();
    await dockOf(second).getByText('is open in another tab').waitFor({ state: 'hidden' });
    await run(second, 'xargs < note.txt', 'mine later');
    await second.close();
  });

  await step('the results file has the passed step', async () => {
    await page.getByRole('button', { name: 'Hand in results' }).click();
    await dock.getByLabel('Your name').fill('Ada');
    const [download] = await Promise.all([page.waitForEvent('download'), page.keyboard.press('Enter')]);
    const { scenarios } = JSON.parse(readFileSync(await download.path(), 'utf8')) as { scenarios: unknown };
    expect(scenarios).toMatchObject([{ id: 'a-shop', title: 'Shop', steps: [{ step: 'step-1', passed: true }] }]);
    expect(errors).toEqual([]);
  });
});

test('the cluster that version 0.5.0 stored becomes an attempt, and its interrupted setup is finished', STORY, async () => {
  const old = oldScenario();
  const { url, context, page, errors } = await openSite(old.files);
  const oldData = () => page.evaluate(async () => [...Object.keys(localStorage), ...(await indexedDB.databases()).map(({ name }) => name)]);
  await old.seed(context, url);
  await page.goto(`${url}shop/step-1.html`);
  await run(page, 'kubectl create namespace go > /dev/null; cat note.txt', 'mine');
  await run(page, 'until grep -q stock setups; do sleep 1; done; xargs < setups', 'intro stock');
  await expect.poll(async () => (await oldData()).filter((name) => /scenarios1|scenario-/.test(name ?? ''))).toEqual([]);
  await page.reload();
  await pass(page);
  expect(errors).toEqual([]);
});

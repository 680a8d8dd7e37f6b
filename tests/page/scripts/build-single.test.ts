/** What `npm run build:single` makes, alone in a folder and opened from there. */
// @covers src/lab/browser/page-workers.ts
// @covers src/texts/de/dashboard-objects.ts
// @covers src/texts/de/downloads.ts
// @covers src/texts/de/editor.ts
import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { STARTUP_FLAGS } from '../../../src/command/engine-flags.mjs';
import { collectErrors, createProfile } from '../chromium.ts';
import { firefoxPath, launchFirefox, newTab } from '../firefox.ts';
import { until } from '../lab-page.ts';

const folder = mkdtempSync(join(tmpdir(), 'tabernetes stick '));
const file = join(folder, 'lab.html');

beforeAll(async () => {
  await promisify(execFile)(process.execPath, [...STARTUP_FLAGS, 'scripts/build-single.mjs', file], {
    env: { ...process.env, NODE_ENV: 'production' },
  });
});
afterAll(() => rmSync(folder, { recursive: true }));

test('it is no larger than the docs say', () => {
  const [, most] = /The file is smaller than (\d+) MiB/.exec(readFileSync('docs/teach/HOSTING.md', 'utf8')) ?? [];
  expect(statSync(file).size / 1024 ** 2).toBeLessThan(Number(most));
});

/** What the drivers of both browsers can do. */
interface Tab {
  goto(url: string): Promise<unknown>;
  reload(): Promise<unknown>;
  evaluate(expression: string): Promise<unknown>;
}

async function study(tab: Tab): Promise<void> {
  async function sh(line: string): Promise<unknown> {
    await until('there is a lab', () => tab.evaluate(`typeof window.lab?.run === 'function'`));
    return tab.evaluate(`lab.ready.then(() => lab.run(${JSON.stringify(line)})).then(({ stdout, stderr }) => stdout + stderr)`);
  }
  const textOf = (selector: string) => expect.poll(() => tab.evaluate(`document.querySelector('${selector}')?.textContent.trim()`));
  await tab.goto(`${pathToFileURL(file).href}?controlPlanes=1&workers=0&lang=de`);
  expect(await sh('kubectl create configmap kept; kubectl explain pod')).toContain('Pod is a collection of containers');
  await textOf('.xterm-rows').toContain('$');
  await textOf('.notices').toBe('');
  expect(await sh('kubectl apply -f https://files.example.org/web.yaml')).toContain('no way to the Internet in this build');
  await textOf('.work-notices').toContain('Hochladen oder einfügen');
  const drill = `lab.drill({ roles: ['control-plane'], limitSeconds: 10 }).then(({ trials }) => trials[0].changes.outcome)`;
  expect(await tab.evaluate(drill)).toBe('down');
  await tab.reload();
  expect(await sh('kubectl get configmap -o name | grep -E "/(kept)+$"')).toBe('configmap/kept\n');
  await tab.evaluate(`location.hash = '#dashboard/configmaps/default/kept'`);
  await textOf('.actions button').toBe('Bearbeiten');
  await tab.evaluate(`document.querySelector('.actions button').click()`);
  await textOf('.yaml-editor .schema').toBe('Schema: v1 ConfigMap');
  await tab.evaluate(`location.hash = '#map?guide=helm'`);
  await textOf('.guide [data-does=run]').toBe('Ausführen');
  await tab.evaluate(`lab.lessons.open('who-is-who')`);
  await textOf('.lesson-pane').toContain('Lektion 1 von');
  expect(await sh('kubectl get nodes')).toContain('worker-2');
}

test('in Chromium it boots, explains, keeps its cluster, opens a German lesson, and fetches nothing', async () => {
  const profile = await createProfile();
  const { context, page } = await profile.launch();
  onTestFinished(() => context.close().then(profile.remove));
  const errors = collectErrors(page);
  const asked: string[] = [];
  context.on('request', (request) => asked.push(request.url()));
  await study(page);
  expect(asked.filter((url) => !/^(blob|data):/.test(url) && !url.startsWith(pathToFileURL(file).href))).toEqual([]);
  expect(errors).toEqual([]);
});

test.skipIf(!firefoxPath)('in Firefox it boots, explains, keeps its cluster and opens a German lesson', async () => {
  const browser = await launchFirefox();
  onTestFinished(() => browser.close());
  await study(await newTab(browser));
});

test('its policy lets it say that a browser is too old', async () => {
  const profile = await createProfile();
  const { context, page } = await profile.launch();
  onTestFinished(() => context.close().then(profile.remove));
  await page.addInitScript('delete AbortSignal.any');
  await page.goto(`${pathToFileURL(file).href}?start=click&lang=en`);
  await page.getByRole('button', { name: 'Try anyway' }).click();
  await page.getByRole('button', { name: 'Start the cluster' }).click({ trial: true });
});

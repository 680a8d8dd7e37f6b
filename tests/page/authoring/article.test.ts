/** A reader uses the example article, as `build --pages` publishes it with the real lab. */
// @covers src/authoring/pages
// @covers src/ui/app/shell/top-bar.svelte
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { FIGURE_NAMES } from '#lessons';
import { main } from '../../../src/command/main.mjs';
import { serveFolder } from '../../../src/command/serve/static-server.mjs';
import { folderWith } from '../../unit/authoring/course-folder.ts';
import { createProfile } from '../chromium.ts';
import { firefoxPath, launchFirefox, newTab } from '../firefox.ts';
import { STORY } from '../story.ts';
import { launchWebKit, webKitPaths } from '../webkit.ts';

const RESULT = '[data-figure=replay],[data-figure=answer]';

async function buildArticle(): Promise<string> {
  const out = join(folderWith({}), 'out');
  const warnings = vi.spyOn(console, 'error');
  onTestFinished(() => warnings.mockRestore());
  const lab = { site: process.env['LAB_DIST'] ?? 'dist', singleFile: () => Promise.reject(new Error('a site needs no single file')) };
  expect(await main(['build', 'examples/architecture', '--pages', '--out', out], lab)).toBe(0);
  expect(warnings).not.toHaveBeenCalled();
  return out;
}

async function serveArticle(): Promise<string> {
  const server = await serveFolder({ folder: await buildArticle() });
  onTestFinished(() => server.close());
  return server.url;
}

test('the article starts nothing before a click, its figures work offline, and its lab links back', STORY, async () => {
  const server = await serveFolder({ folder: await buildArticle(), basePath: '/my/course/' });
  const profile = await createProfile();
  const { context, page } = await profile.launch({ serviceWorkers: 'allow' });
  let stopping: Promise<void> | undefined;
  const stopServer = () => (stopping ??= server.close());
  onTestFinished(() => context.close().then(stopServer).then(profile.remove));
  const workers: string[] = [];
  page.on('worker', (worker) => workers.push(worker.url()));

  await page.goto(server.url);
  // The lab's service worker answers once its copy is complete.
  await expect
    .poll(() => page.evaluate(async () => (await navigator.serviceWorker.getRegistration('tabernetes/'))?.active?.scriptURL))
    .toContain('/tabernetes/');
  await page.evaluate(async () => {
    const { active } = (await navigator.serviceWorker.getRegistration('tabernetes/'))!;
    const { port1, port2 } = new MessageChannel();
    active!.postMessage({ script: '', fetched: [] }, [port2]);
    await new Promise((resolve) => (port1.onmessage = resolve));
  });
  expect(workers).toEqual([]);
  expect(await page.locator('tabernetes-dock').count()).toBe(0);

  await stopServer();
  await page.reload();
  for (const [name, button] of [
    ['components', 'Start a pod'],
    ['stacked', 'Power off two nodes'],
    ['external', 'Power off two nodes'],
    ['raft', 'Power off the leader'],
  ]) {
    const figure = page.frameLocator(`[figure=${name}] iframe`);
    await figure.getByRole('button', { name: button, exact: true }).click();
    await figure.locator(RESULT).waitFor();
  }

  await page.getByRole('link', { name: 'Open the lab' }).click();
  await page.getByRole('link', { name: 'Back to the course' }).click();
  await page.waitForURL(server.url);
});

test('its figures work when the whole article is in a sandboxed frame', STORY, async () => {
  const url = await serveArticle();
  const profile = await createProfile();
  const { context, page } = await profile.launch();
  onTestFinished(() => context.close().then(profile.remove));
  // A sandbox without an origin needs this header, which GitHub Pages sends.
  await context.route(`${url}**`, async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, headers: { ...response.headers(), 'access-control-allow-origin': '*' } });
  });
  const body = `<iframe sandbox="allow-scripts" width="1000" height="700" src="${url}"></iframe>`;
  await page.route(`${url}platform`, (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto(`${url}platform`);
  const figure = page.frameLocator('iframe').frameLocator('[figure=raft] iframe');
  await figure.locator('[data-does=act]').click();
  await figure.locator(RESULT).waitFor();
});

test.skipIf(!firefoxPath)('its figures work in Firefox', STORY, async () => {
  const url = await serveArticle();
  const browser = await launchFirefox();
  onTestFinished(() => browser.close());
  const page = await newTab(browser);
  await page.goto(url);
  for (const name of FIGURE_NAMES) {
    const element = (await page.waitForSelector(`[figure=${name}] iframe`))!;
    await element.evaluate((frame) => frame.scrollIntoView({ block: 'center', behavior: 'instant' }));
    const figure = await element.contentFrame();
    await (await figure.waitForSelector('[data-does=act]'))!.click();
    await figure.waitForSelector(`${RESULT},[data-figure=free]`);
    expect(await figure.$eval('main', (main) => main.dataset['figure'])).toMatch(/replay|answer/);
  }
});

test.skipIf(!webKitPaths)('its figures work in WebKit', STORY, async () => {
  const url = await serveArticle();
  const webKit = await launchWebKit();
  onTestFinished(webKit.close);
  await webKit.goto(url);
  for (const name of FIGURE_NAMES) {
    await expect.poll(() => webKit.evaluate(`document.querySelector('[figure=${name}] iframe') !== null`)).toBe(true);
    await webKit.evaluate(`document.querySelector('[figure=${name}]').scrollIntoView({ block: 'center', behavior: 'instant' })`);
    await webKit.enterFrame(`[figure=${name}] iframe`);
    await webKit.click('[data-does=act]');
    await expect.poll(() => webKit.evaluate(`document.querySelector('main').dataset.figure`)).toMatch(/replay|answer/);
    await webKit.send('POST', 'frame/parent', {});
  }
});

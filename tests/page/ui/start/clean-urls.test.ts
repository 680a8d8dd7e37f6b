/** A built course on serve-handler, the server inside `npx serve`. It redirects `index.html`, and drops the query when it does. */
// @covers src/course/embedding/frame-name.ts
// @covers src/course/live/dock.ts
// @covers src/ui/state/course-archives.ts
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join, resolve } from 'node:path';
import type { Page } from 'playwright';
import serveHandler from 'serve-handler';
import { expect, onTestFinished, test } from 'vitest';
import { main } from '../../../../src/command/main.mjs';
import { launchPage } from '../../../../src/command/site/scorm-documents.mjs';
import { writeLessonPages } from '../../../../scripts/site.mjs';
import { sampleOf } from '../../../sample.ts';
import { folderWith, writeFiles } from '../../../unit/authoring/course-folder.ts';
import { createProfile, type LaunchOptions } from '../../chromium.ts';
import { untilSaved } from '../../lab-page.ts';

const html = (body: string): string => `<!doctype html><html lang="en"><title>Course</title>${body}`;
const COURSE_PAGE = html('<script src="/lab/live.js" defer></script><pre>cat note.txt</pre>');

async function openSite(trailingSlash?: boolean, options?: LaunchOptions) {
  const course = folderWith({
    'note.txt': 'first edition\n',
    'course.yaml': 'cluster: { workers: 1 }\nfiles: [note.txt]\nrepository: https://example.org/a/b',
  });
  const site = folderWith({ 'index.html': COURSE_PAGE });
  const built = { site: resolve(process.env['LAB_DIST'] ?? 'dist'), singleFile: async () => '' };
  const build = async () => expect(await main(['build', course, '--out', join(site, 'lab')], built)).toBe(0);
  await build();
  const headers = new Map<string, string>();
  const server = createServer(
    (request, response) => void serveHandler(request, response.setHeaders(headers), { public: site, trailingSlash }),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const stop = () => server.close().closeAllConnections();
  const profile = await createProfile();
  const { context, page } = await profile.launch(options);
  onTestFinished(async () => {
    await context.close();
    stop();
    await profile.remove();
  });
  return { page, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, course, site, headers, build, stop };
}

async function runInDock(page: Page, url: string): Promise<void> {
  await page.goto(url);
  await page.getByRole('button', { name: 'Run: cat' }).click();
  await page.getByText('Done', { exact: true }).first().waitFor({ state: 'attached' });
  await page.frameLocator('iframe').locator('.xterm-rows', { hasText: 'first edition' }).waitFor();
}

async function sh(page: Page, line: string): Promise<string> {
  await page.waitForFunction(() => typeof window.lab?.run === 'function');
  return page.evaluate((text) => lab.ready.then(() => lab.run(text)).then(({ stdout, stderr }) => stdout + stderr), line);
}

test.each([
  [undefined, '/lab', '/lab/'] as const,
  ...sampleOf([
    [false, '/lab', '/lab/index.htm'],
    [true, '/lab/', '/lab/'],
  ] as const),
])('with trailingSlash: %s, every way to open the lab keeps its settings', async (trailingSlash, linked, final) => {
  const { page, url, site } = await openSite(trailingSlash);
  const start = { name: 'Cluster starten' };
  await page.goto(`${url}${linked}?start=click&lang=de`, { waitUntil: 'commit' });
  await page.getByRole('button', start).waitFor();
  // The links that the page makes start with its own URL.
  expect(page.url()).toBe(`${url}${final}?start=click&lang=de`);
  await page.reload();
  await page.getByRole('button', start).waitFor();

  const elements = ['', `${url}/lab`, `${url}/lab/index.html`].map(
    (src) => `<tabernetes-lab src="${src}" start="click" lang="de"></tabernetes-lab>`,
  );
  writeFiles(site, { 'frames.html': html(`<script src="${url}/lab/tabernetes-lab.js"></script>${elements.join('')}`) });
  await page.goto(`${url.replace('127.0.0.1', 'localhost')}/frames`);
  for (const at of elements.keys()) await page.locator('iframe').nth(at).contentFrame().getByRole('button', start).waitFor();

  await runInDock(page, url);
});

test('without trailing slashes, a shared lesson and a SCORM launch page open the lab with their settings', async () => {
  const { page, url, site } = await openSite(false);
  await writeLessonPages(join(site, 'lab'), `${url}/lab/`);
  await page.goto(`${url}/lab/lessons/who-is-who/de/`, { waitUntil: 'commit' });
  await page.waitForURL(/\/lab\/index\.htm\?lesson=who-is-who&lang=de/);
  const { texts } = JSON.parse(readFileSync(join(site, 'lab/scorm-kit.json'), 'utf8'));
  writeFiles(site, { 'lab/scorm.js': texts['scorm.js'], 'lab/scorm.html': launchPage('Lab', { version: '1.2', steps: {} }) });
  await page.goto(`${url}/lab/scorm.html`);
  await expect.poll(() => page.frames()[1]?.url()).toBe(`${url}/lab/index.htm?ephemeral=1#learn`);
});

test('/lab makes an offline copy, and all its URLs have the same cluster', async () => {
  const { page, url, stop } = await openSite(false, { serviceWorkers: 'allow' });
  await page.goto(`${url}/lab#handbook/about`, { waitUntil: 'commit' });
  await page.getByText('are available offline').waitFor();
  await sh(page, 'echo mine >> note.txt');
  await untilSaved(page);
  await runInDock(page, url);
  stop();
  for (const path of ['index.htm', '']) {
    await page.goto(`${url}/lab/${path}`);
    expect(await sh(page, 'cat note.txt')).toBe('first edition\nmine\n');
  }
});

test("the dock starts if an author's page has replaced index.html, and an open lab outlasts a rebuild", async () => {
  const { page, url, site, course, build } = await openSite();
  const original = readFileSync(join(site, 'lab/index.html'));
  writeFiles(site, { 'lab/index.html': COURSE_PAGE });
  await runInDock(page, url);
  writeFiles(site, { 'lab/index.html': original });
  // A route turns off the browser's cache.
  await page.route('**/*.zip', (route) => route.continue());
  await page.goto(`${url}/lab/`);
  await sh(page, 'true');
  writeFiles(course, { 'note.txt': 'second edition\n' });
  await build();
  expect(await sh(page, 'git clone -q https://example.org/a/b; cat b/note.txt')).toBe('second edition\n');
});

test('if no script loads, the page says why', async () => {
  const { page, url, headers } = await openSite();
  await page.route('**/*.js', (route) => route.abort());
  await page.goto(`${url}/lab/`);
  await page.getByText('its scripts didn’t load').waitFor();
  headers.set('content-security-policy', "default-src 'self'");
  await page.goto(`${url}/lab`);
  await page.getByText('its scripts didn’t load').waitFor();
  expect(page.url()).toBe(`${url}/lab`);
});

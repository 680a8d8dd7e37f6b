/** What is given to be copied runs: the snippets of the manual, the examples, and the pages that `--site` writes. */
// @covers src/ui/features/workbench/terminal/refused-styles.ts
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { marked } from 'marked';
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { textProblems } from '../../../../scripts/check-build.mjs';
import { readSite, writeLessonPages } from '../../../../scripts/site.mjs';
import type { LabElement } from '../../../../src/course/embedding/element.ts';
import { PATH } from '../../../../src/lessons/content/path.ts';
import { openCourseSite, type CourseSite } from '../../course-site.ts';

const read = (...path: string[]): string => readFileSync(join(...path), 'utf8');
const snippets = [...read('docs/teach/TEACHING.md').matchAll(/```html\n([^`]+)```/g)].map(([, html]) => html!);

let site: CourseSite;
const frame = (at = 0) => site.page.locator('iframe').nth(at).contentFrame();
const startButton = (at = 0) => frame(at).getByRole('button', { name: /start/i });
const open = (example: string) => site.page.goto(`${site.origin}/examples/${example}/`);

/** A cached file would lack a header that a test has just set. */
const clearCache = async () => (await site.page.context().newCDPSession(site.page)).send('Network.clearBrowserCache');

async function expectLessonToWait(): Promise<void> {
  await startButton().waitFor();
  expect(PATH).toContain(new URL((await site.page.locator('iframe').first().getAttribute('src'))!).searchParams.get('lesson'));
}

describe('what is there to be copied', () => {
  beforeAll(async () => void (site = await openCourseSite()));
  afterEach(() => expect(site.errors.splice(0)).toEqual([]));
  afterAll(() => site.close());

  test('under a strict policy for page and lab, the terminal works and has its styles', async () => {
    site.labHeaders.set('content-security-policy', read('examples/strict-csp/lab-policy.txt').trim());
    onTestFinished(() => site.labHeaders.clear());
    await clearCache();
    await open('strict-csp');
    await site.page.evaluate(`document.querySelector('tabernetes-lab').call('ready')`);
    const rows = frame().locator('.xterm-rows');
    await expect.poll(() => rows.textContent()).toContain('$');
    await frame().locator('.xterm').click();
    await site.page.keyboard.type('kubectl get nodes\n');
    await expect.poll(() => rows.textContent()).toMatch(/control-plane\s+Ready/);
    expect(await rows.evaluate((element) => getComputedStyle(element).fontKerning)).toBe('none');
    await site.page.goto('about:blank');
    expect(new Set(site.errors.splice(0).map((error) => /inline style/.exec(error)?.[0] ?? error))).toEqual(new Set(['inline style']));
  });

  test('the two lines of the manual run a lesson on another site, which gets progress and no shell', async () => {
    await site.paste(snippets[0]!);
    await startButton().click();
    const call = (args: string) => site.page.evaluate(`document.querySelector('tabernetes-lab').call(${args})`);
    expect(await call(`'lessons.state'`)).toMatchObject({ id: 'no-scheduler', step: 1 });
    await frame().getByRole('heading', { name: 'Stop the scheduler' }).waitFor();
    await expect(call(`'run', 'date'`)).rejects.toThrow(`${site.origin} is not among "allowedOrigins"`);
  });

  test('they work in a page without an origin, too: a file, a sandbox', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'tabernetes-course-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const speakGerman = (element: LabElement) => element.call('setLang', 'de');
    site.labHeaders.set('access-control-allow-origin', '*');
    onTestFinished(() => site.labHeaders.clear());
    await clearCache();
    await site.paste(`<iframe sandbox="allow-scripts" width="800" height="600" srcdoc='${snippets[0]}'></iframe>`);
    await frame()
      .frameLocator('iframe')
      .getByRole('button', { name: /^Start/ })
      .waitFor();
    await frame().locator('tabernetes-lab').evaluate(speakGerman);
    await frame().frameLocator('iframe').locator('html[lang=de]').waitFor();
    writeFileSync(join(folder, 'course.html'), (await site.page.locator('iframe').getAttribute('srcdoc'))!);
    await site.page.goto(pathToFileURL(join(folder, 'course.html')).href);
    await site.page.locator('tabernetes-lab').evaluate(speakGerman);
    await frame().locator('html[lang=de]').waitFor();
  });

  test('the frame of the manual opens', async () => {
    await site.paste(snippets[1]!);
    await expectLessonToWait();
  });

  test('the plain page has two labs', async () => {
    await open('plain');
    await expectLessonToWait();
    await startButton(1).waitFor();
  });

  test('the Markdown page has a lab in place of its link', async () => {
    const [, head, body] = read('examples/markdown/page.md').split('---\n');
    await site.paste(`<script src="${/src: '(.+?)'/.exec(head!)![1]}" defer></script>${await marked(body!)}`);
    await expectLessonToWait();
    expect(await site.page.getByText('Open the lesson').isVisible()).toBe(false);
  });

  test('the second slide has a lab', async () => {
    await open('reveal');
    await site.page.locator('.reveal.ready').waitFor();
    await site.page.keyboard.press('ArrowRight');
    await site.page.locator('.present tabernetes-lab').waitFor();
    await expectLessonToWait();
  });

  test('the frame for Moodle takes the height of its content', async () => {
    await site.paste(read('examples/moodle/additional-html.html') + read('examples/moodle/page.html'));
    await expectLessonToWait();
    const heights = () =>
      frame()
        .locator('html[data-height]')
        .evaluate((root) => Math.ceil(Number(root.dataset['height'])) - innerHeight);
    await expect.poll(heights).toBe(0);
  });

  test("a lesson's page has a preview, names a frame that opens, and leads on", async () => {
    const folder = mkdtempSync(join(tmpdir(), 'tabernetes-site-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    expect(await writeLessonPages(folder, readSite('https://lab.example.org'))).toBe(2 * PATH.length);
    const path = 'lessons/no-scheduler/de/';
    const html = read(folder, path, 'index.html');
    const named = (pattern: RegExp): string => read(folder, new URL(pattern.exec(html)![1]!).pathname);
    expect(html).toMatch(/og:title" content="Pods von Hand zuweisen"/);
    expect(named(/og:image" content="(.+?)"/).slice(1, 4)).toBe('PNG');
    expect(textProblems(`${path}index.html`, html.replaceAll('example.org', 'school.edu'))).toEqual([]);
    await site.paste(JSON.parse(named(/json\+oembed" href="(.+?)"/)).html);
    await expectLessonToWait();
    const lesson = '/shared/?lesson=no-scheduler&lang=de';
    site.texts.set(`/shared/${path}`, html).set('/shared/lessons/lead-on.js', read(folder, 'lessons/lead-on.js'));
    site.texts.set(lesson, '').set('/shared/favicon.svg', '');
    await site.page.goto(`${site.origin}/shared/${path}`, { waitUntil: 'commit' });
    await site.page.waitForURL(site.origin + lesson);
  });

  test.each(['lab.example.org', 'javascript:1', 'https://me:secret@example.org/', 'https://example.org/?a'])('%s is no site', (text) => {
    expect(() => readSite(text)).toThrow('--site is the address');
  });
});

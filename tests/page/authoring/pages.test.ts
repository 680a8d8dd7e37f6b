/** A reader turns the pages of a site from `build --pages`. The lab is a stand-in, since live-script.test.ts covers the dock. */
// @covers src/authoring/pages
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { serveFolder } from '../../../src/command/serve/static-server.mjs';
import { allChosen, writeFiles } from '../../unit/authoring/course-folder.ts';
import { tabernetes } from '../../unit/command/tabernetes.ts';
import { seriousViolations } from '../axe.ts';
import { createProfile } from '../chromium.ts';
import { STORY } from '../story.ts';

const DOT = Buffer.from('R0lGODlhAQABAAAAACwAAAAAAQABAAACAkwBADs=', 'base64');
const LONG = 'Text\n\n'.repeat(60);

test('pages turn in place, update, and open offline', STORY, async () => {
  const folder = allChosen({
    'course.yaml': 'title: Course\nfiles: [dot.gif]',
    'README.md': `# Start\n${LONG}[Far](<a, ü/b.md#far>)\n\n- [ ] Read\n\n> [!TIP]\n> \`\`\`yaml\n> a: 1 # b\n> \`\`\``,
    'a, ü/b.md': `# Second\n${LONG}## Far\n${LONG}`,
    'c.md': '# Third\n![Dot](dot.gif)',
    'dot.gif': DOT,
  });
  const build = async () => expect(await tabernetes('build', folder, '--pages', '--out', join(folder, 'out'))).toMatch(/^0/);
  await build();
  const server = await serveFolder({ folder: join(folder, 'out'), basePath: '/my/course/' });
  const profile = await createProfile();
  const { context, page } = await profile.launch({ serviceWorkers: 'allow' });
  let stopping: Promise<void> | undefined;
  const stopServer = () => (stopping ??= server.close());
  onTestFinished(() => context.close().then(stopServer).then(profile.remove));
  const eventually = <T>(look: () => T) => expect.poll(() => page.evaluate(look));
  const place = () => `${document.title} | ${document.activeElement?.id} | ${'isSameDocument' in window}`;

  await page.goto(server.url);
  expect(await seriousViolations(page)).toEqual([]);
  await page.evaluate(() => Object.assign(window, { isSameDocument: true }));
  const link = page.getByRole('link', { name: 'Far' });
  await link.scrollIntoViewIfNeeded();
  const top = await page.evaluate(() => scrollY);
  await link.click();
  await eventually(place).toBe('Second · Course | far | true');
  expect((await page.locator('#far').boundingBox())!.y).toBeLessThan(100);
  await page.goBack();
  await eventually(place).toBe('Start · Course | start | true');
  expect(await page.evaluate(() => scrollY)).toBe(top);
  await page.goForward();
  await eventually(place).toBe('Second · Course | far | true');

  await eventually(() => navigator.serviceWorker.controller?.state).toBe('activated');
  writeFiles(folder, { 'README.md': '# Changed\nText', 'd.md': '# Added\n![Dot](dot.gif)' });
  await build();
  await page.goto(server.url);
  await eventually(() => document.title).toBe('Changed · Course');
  await eventually(async () => {
    const { installing, waiting } = await navigator.serviceWorker.ready;
    return !installing && !waiting && (await caches.match('d.html', { ignoreSearch: true })) !== undefined;
  }).toBe(true);

  await stopServer();
  await page.getByRole('link', { name: 'Added' }).click();
  await eventually(() => document.images[0]?.naturalWidth).toBe(1);
  await page.getByRole('link', { name: 'Second' }).click();
  await eventually(() => document.title).toBe('Second · Course');
  await page.reload();
  expect(await page.title()).toBe('Second · Course');
});

/** A reader clicks through a course that has a folder per chapter, each with a manifest of the same name. */
// @covers src/course/runner/page-directory.ts
import { join, resolve } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { main } from '../../../src/command/main.mjs';
import { serveFolder } from '../../../src/command/serve/static-server.mjs';
import { folderWith, writeFiles } from '../../unit/authoring/course-folder.ts';
import { createProfile } from '../chromium.ts';
import { STORY } from '../story.ts';

const APPLY = 'kubectl apply -f app.yaml';
const sh = (...lines: string[]): string => `\n\`\`\`sh\n${lines.join('\n')}\n\`\`\`\n`;
const configMap = (name: string): string => `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\n`;
const SHOWN = `\nSave this as \`shown.yaml\`.\n\n\`\`\`yaml\n${configMap('shown')}\`\`\`\n${sh('kubectl apply -f shown.yaml')}`;

test('Run works in the folder that each page means', STORY, async () => {
  const folder = folderWith({
    'course.yaml': 'cluster: { workers: 1 }',
    'README.md': `# Start\n\n${[1, 2, 3, 4, 5].map((chapter) => `[Chapter ${chapter}](${chapter}/)`).join(' ')}`,
    ...Object.fromEntries(['one', 'two', 'three', 'four', 'five'].map((name, at) => [`${at + 1}/app.yaml`, configMap(name)])),
    '1/README.md': `# One${sh(APPLY)}${sh('ssh worker-1', 'echo "on-$(hostname)"', 'exit')}`,
    '2/README.md': `# Two${SHOWN}${sh(APPLY)}`,
    '3/README.md': `# Three${sh('cd 3', APPLY)}`,
    '4/README.md': `# Four${sh(APPLY)}`,
    '5/README.md': `# Five${sh(APPLY)}`,
  });
  const out = join(folder, 'out');
  const lab = { site: resolve(process.env['LAB_DIST'] ?? 'dist'), singleFile: async () => '' };
  expect(await main(['build', folder, '--pages', '--out', out], lab)).toBe(0);
  const ownPage = `<script src="/tabernetes/live.js" defer></script><pre><code class="language-sh">${APPLY}</code></pre>`;
  writeFiles(out, { 'own/5/index.html': ownPage, 'own/other.html': ownPage });
  const server = await serveFolder({ folder: out });
  const profile = await createProfile();
  const { context, page } = await profile.launch();
  onTestFinished(() => context.close().then(server.close).then(profile.remove));
  const dock = page.frameLocator('iframe');
  const shows = (text: string) => expect.poll(() => dock.locator('.xterm-rows').innerText()).toContain(text);
  const run = (command: string) => page.getByRole('button', { name: new RegExp(`^Run.*: ${command}`) }).click();
  const turnTo = async (title: string) => {
    await page.locator('a[rel=next]').click();
    await page.getByRole('heading', { name: title }).waitFor();
  };

  await page.goto(`${server.url}1/`);
  await run(APPLY);
  await shows('configmap/one created');
  await shows('~$ cd ~/1');
  await run('ssh');
  await shows('on-worker-1');

  await turnTo('Two');
  await page.getByRole('button', { name: /^Open in editor/ }).click();
  await run('kubectl apply -f shown.yaml');
  await shows('~/2$ kubectl apply -f shown.yaml');
  await shows('configmap/shown created');
  await dock.locator('.xterm').click();
  await page.keyboard.type('cd ../1\n');
  await shows('~/2$ cd ../1');
  await run(APPLY);
  await shows('configmap/two created');
  await dock.locator('.xterm').click();
  await page.keyboard.type('cd; echo at-$PWD\n');
  await shows('at-/home/student');
  await run(APPLY);
  await shows('configmap/two unchanged');

  await turnTo('Three');
  await page.reload();
  await run('cd 3');
  await shows('configmap/three created');

  // A site generator's page names no source, so its URL has to.
  await page.goto(`${server.url}own/5/`);
  await run(APPLY);
  await shows('configmap/five created');
  await page.goto(`${server.url}own/other.html`);
  await shows('student@workstation');
  await dock.locator('.xterm').click();
  await page.keyboard.type('cd /tmp; echo at-$PWD\n');
  await shows('at-/tmp');
  await run(APPLY);
  await dock.getByText('app.yaml is in several other folders').first().waitFor();
  expect(await dock.getByRole('button', { name: 'Change directory' }).count()).toBe(0);

  await page.goto(`${server.url}tabernetes/?lesson=4/README.md`);
  await page.getByRole('button', { name: /^Run/ }).first().click();
  await expect.poll(() => page.locator('.xterm-rows').innerText()).toContain('configmap/four created');
});

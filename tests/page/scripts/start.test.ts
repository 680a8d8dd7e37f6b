/** The README's first command, in a copy of the checkout that has no build. */
// @covers scripts/start.mjs
// @covers src/ui/features/course/lesson/next-lesson.svelte
// @covers src/ui/features/course/steps/guess-field.svelte
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, realpathSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { lessonOf } from '#lessons';
import { needsInstall } from '../../../scripts/freshness.mjs';
import { root } from '../../gates/source.ts';
import { openLab } from '../lab-page.ts';
import { LessonPage } from '../lesson-page.ts';
import { env } from './package/installed-package.ts';

const NOT_COPIED = ['.git', 'node_modules', 'dist', 'lib', 'release', 'tests', 'test-results'];

/** Resolves to the URL that `npm start` prints. */
function startCopy(): Promise<string> {
  // The copy would reinstall through its link, and so empty this checkout's node_modules while other tests use it.
  if (needsInstall()) throw new Error('package-lock.json has changed since the last install. Run npm ci first.');
  const cwd = realpathSync.native(mkdtempSync(join(tmpdir(), 'tabernetes-start-')));
  cpSync(root, cwd, { recursive: true, preserveTimestamps: true, filter: (path) => !NOT_COPIED.includes(relative(root, path)) });
  symlinkSync(join(root, 'node_modules'), join(cwd, 'node_modules'), 'junction');
  const server = spawn(process.execPath, ['scripts/start.mjs', '--port', '0'], { cwd, env });
  const ended = once(server, 'exit');
  onTestFinished(async () => {
    server.kill();
    await ended;
    rmSync(cwd, { recursive: true, force: true, maxRetries: 5 });
  });
  return new Promise((resolve, reject) => {
    let output = '';
    for (const stream of [server.stdout, server.stderr])
      stream.on('data', (text) => {
        output += text;
        const url = /Tabernetes is at (\S+)\s/.exec(output)?.[1];
        if (url) resolve(url);
      });
    server.on('close', () => reject(new Error(output)));
  });
}

test('npm start builds and serves the lab, and lesson 1 plays to its end by clicks', async () => {
  const url = await startCopy();
  const { page, errors, close } = await openLab(null, { viewport: { width: 1280, height: 720 }, reportsMemory: true });
  onTestFinished(close);
  const lesson = new LessonPage(page);
  await page.goto(url);
  await page.getByRole('button', { name: 'Start lesson 1' }).click();
  for (const at of (await lessonOf('tour-components'))!.steps.keys()) {
    await lesson.atStep(at + 1);
    await lesson.predict();
    const commands = await lesson.commands.all();
    for (const command of commands.slice(0, -1)) await lesson.run(command);
    // The last command may be a watch, which doesn't end.
    await commands.at(-1)!.locator('[data-does=run]').click();
    await lesson.passed();
    await lesson.part('[data-verdict]').first().waitFor();
    await lesson.leaveStep(at + 1);
  }
  await page.locator('.lesson-summary').waitFor();

  await page.locator('[data-does=next-lesson]').click();
  await lesson.atStep(1);
  expect(page.url()).toContain('lesson=tour-lost-control-plane');
  await lesson.choose('Leave the lesson');
  await expect.poll(() => page.locator('.path').innerText()).toMatch(/What runs a cluster\?\s+Done/);
  expect(errors).toEqual([]);
});

/** The built lab in a real Firefox: it boots, answers, keeps what it was given over a reload, and teaches a lesson. */
import type { Browser, Page } from 'puppeteer-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { CURRENT, releaseNamed } from '#releases';
import { firefoxPath, launchFirefox, newTab } from '../../firefox.ts';
import { SMALL, within } from '../../lab-page.ts';
import { serveLab } from '../../serve.ts';
import { lessonState, playStoreLesson, STORE_LESSON } from '../../store-lesson.ts';
import { step, STORY } from '../../story.ts';
import { hasOfflineCopy } from '../../offline-copy.ts';

describe.skipIf(!firefoxPath)('the lab in Firefox', () => {
  let server: Awaited<ReturnType<typeof serveLab>>;
  let browser: Browser;
  let page: Page;

  const ready = async (): Promise<void> => {
    await page.waitForFunction(() => typeof window.lab?.run === 'function');
    await within(
      page.evaluate(() => lab.ready),
      'lab.ready',
    );
  };
  const run = (line: string) => page.evaluate((text) => lab.run(text), line);

  beforeAll(async () => {
    server = await serveLab();
    browser = await launchFirefox();
    page = await newTab(browser);
    await page.goto(server.url + SMALL);
    await ready();
  });
  afterAll(async () => {
    await browser?.close();
    await server?.close();
  });

  it('boots, keeps its data over a reload, and plays a lesson without its server', STORY, async () => {
    await step('boots one control plane and one worker, both Ready', async () => {
      const { stdout } = await run('kubectl get nodes --no-headers');
      const version = `v${CURRENT}.${releaseNamed(CURRENT).patch}`;
      expect(stdout).toMatch(
        new RegExp(`^control-plane +Ready +control-plane +\\S+ +${version}\nworker-1 +Ready +<none> +\\S+ +${version}\n$`),
      );
    });

    await step('has everything back after a reload, for which it needs no server', async () => {
      expect(await run('echo kept > file; kubectl create configmap kept --from-literal=a=b')).toEqual({
        stdout: 'configmap/kept created\n',
        stderr: '',
        exitCode: 0,
      });
      await page.waitForFunction(() => navigator.serviceWorker.controller?.state === 'activated');
      await expect.poll(() => page.evaluate(hasOfflineCopy)).toBe(true);
      await server.close();
      await page.reload();
      await ready();
      expect((await run("cat file; kubectl get configmap kept -o jsonpath='{.data.a}'")).stdout).toBe('kept\nb');
    });

    await step('plays a lesson to its end', async () => {
      await page.evaluate((id) => lab.lessons.open(id), STORE_LESSON);
      await playStoreLesson(page);
      expect((await lessonState(page)).done).toBe(true);
      await page.waitForSelector('[data-phase=finished]');
    });
  });
});

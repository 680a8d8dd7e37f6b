/** The lab in a frame far down a course page: its still picture, layout and task, and what its address does to stored clusters. */
// @covers src/os/host/browser/peek-record.ts
// @covers src/ui/app/shell/requested-cluster.ts
// @covers src/texts/en/embed.ts
// @covers src/ui/state/named-panels.ts
import type { Frame } from 'playwright';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { openLab, until, type LabPage } from '../../../lab-page.ts';
import { LessonPage } from '../../../lesson-page.ts';
import { terminalMenu } from '../../../dock.ts';
import { step, STORY } from '../../../story.ts';

const RUN = `run=${Buffer.from('kubectl create configmap first').toString('base64url')}`;
const TINY = 'controlPlanes=1&workers=0';

describe('embedded', () => {
  let tab: LabPage;
  let frame: Frame;
  const button = (name: string | RegExp) => frame.getByRole('button', { name });
  const says = (text: string | RegExp) => frame.getByText(text).first().waitFor();
  const wants = (px: number) => frame.locator(`html[data-height="${px}"]`).waitFor();
  const succeeds = async (line: string) => (await frame.evaluate((text) => lab.run(text), line)).exitCode === 0;
  const opened = async () =>
    (await frame.waitForFunction(() => window.lab?.spec && [lab.cluster, lab.spec.workers], null, { polling: 50 })).jsonValue();

  async function embed(query: string, belowPx = 0): Promise<void> {
    const body = `<link rel="icon" href="favicon.svg"><input><div style="height:${belowPx}px"></div><iframe width="800" height="632" src="./?embed&${query}"></iframe>`;
    await tab.page.route('**/course.html', (route) => route.fulfill({ contentType: 'text/html', body }), { times: 1 });
    await tab.page.goto(`${tab.url}course.html`);
    frame = tab.page.frames()[1]!;
  }

  beforeAll(async () => {
    tab = await openLab(null);
  });
  afterAll(() => tab?.close());

  test('it starts in sight, and keeps a cluster for each shape that its URL names', STORY, async () => {
    await step('it is a picture until it comes into sight, and then has cards in the same height', async () => {
      await embed(`start=visible&workers=1&${RUN}`, 3_000);
      await wants(632);
      expect(tab.page.workers()).toEqual([]);
      await tab.page.locator('iframe').scrollIntoViewIfNeeded();
      await says(/^Healthy/);
      await wants(632);
      await expect.poll(() => frame.locator('article.machine [data-component="kubelet"]').count()).toBe(4);
      await until('the line has run', () => succeeds('kubectl label configmap first mine=yes'));
      await button('Open the terminal').click();
      await wants(802);
      await terminalMenu(frame, 'Hide');
    });

    await step('its task measures the next write', async () => {
      await frame.getByRole('radio', { name: 'over 10 s' }).click();
      await button('Power off the leader').click();
      await says(/The next write succeeded after \d\.\d s\. You predicted: over 10 s/);
      const told = await frame.locator('section.task').innerText();
      const [written, elected] = [/succeeded after ([\d.]+)/, /([\d.]+)\ss after the failure/].map((time) => Number(time.exec(told)?.[1]));
      expect(written).toBeGreaterThanOrEqual(elected!);
      await frame.getByText(/^Power on control-plane-\d/).click();
      await button('Try again').click();
      await says('Step 1 of 3');
    });

    await step('another shape opens under a new name, and stays the reader’s through a reset; `run` acts once', async () => {
      const query = `${TINY}&panels=map&${RUN}`;
      await embed(query);
      await says('opened “default-1cp-0w” instead. “default” is unchanged.');
      await says(/^Healthy/);
      await until('the line has run', () => succeeds('kubectl get configmap first'));
      await frame.evaluate(() => lab.reset({ workers: 1 }));
      expect(frame.url()).toContain('workers=1');
      await embed(query);
      expect(await opened()).toEqual(['default-1cp-0w', 1]);
      await says(/^Healthy/);
      expect(await succeeds('sleep 1; kubectl create configmap first')).toBe(true);
    });

    await step('left in the middle of its task, it goes on from there', async () => {
      await frame.evaluate(() => lab.machines.powerOff('control-plane'));
      await embed(TINY);
      await says('The cluster isn’t ready.');
      expect(await frame.getByRole('region', { name: 'Kill the etcd leader' }).count()).toBe(0);
      await frame.locator('.notice').getByRole('button', { name: 'Power on control-plane' }).click();
      await says(/^Healthy/);
      expect(await frame.locator('.notice[data-tone=error]').count()).toBe(0);
    });

    await step('the first of its panels opens, no other can be reached, and the old cluster is as it was', async () => {
      await embed('start=click&panels=etcd,api,faults#dashboard');
      await button('Start the cluster').click();
      await says(/^Healthy/);
      expect((await frame.locator('.embedded > div > nav button').allInnerTexts()).map((text) => text.trim())).toEqual([
        'etcd',
        'Requests',
        'Faults',
      ]);
      expect(await frame.locator('nav [aria-selected=true]').innerText()).toBe('etcd');
      expect(await frame.locator('.map, .terminal, .task, section.time').count()).toBe(0);
      expect(await succeeds('kubectl get configmap -l mine=yes | grep first')).toBe(true);
    });
  });

  test('a lesson runs without disturbing its host', STORY, async () => {
    await step('a lesson takes neither the focus nor the scroll position of its host', async () => {
      await embed('cluster=other&lesson=who-is-who&step=2', 3_000);
      await tab.page.locator('input').click();
      await frame.locator('[data-phase="working"]').waitFor();
      await new LessonPage(frame).atStep(2);
      expect(await tab.page.evaluate(() => [document.activeElement?.tagName, scrollY])).toEqual(['INPUT', 0]);
    });

    await step('a lesson runs its commands while the terminal stays closed, and its frame keeps its height', async () => {
      const lesson = new LessonPage(frame);
      const height = () => frame.locator('html').getAttribute('data-height');
      await terminalMenu(frame, 'Hide');
      await button('Open the terminal').waitFor();
      const before = await height();
      await lesson.predict();
      for (const command of await lesson.commands.all()) await lesson.run(command);
      await lesson.passed();
      expect(await lesson.part('mark').count()).toBeGreaterThan(0);
      expect(await button('Open the terminal').isVisible()).toBe(true);
      expect(await height()).toBe(before);
      expect(tab.errors).toEqual([]);
    });
  });
});

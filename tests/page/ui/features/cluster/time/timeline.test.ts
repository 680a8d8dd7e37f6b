/** The timeline over a real cluster: marks, the cluster as it was, "until next", and its keys. */
// @covers src/ui/features/cluster/panel/pod-details.svelte
// @covers src/ui/features/cluster/panel/pod-events.svelte
// @covers src/texts/en/time.ts
// @covers src/ui/state/lab/moments.ts
import type { Page } from 'playwright';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { clockMenu, lookBackTo } from '../../../../dock.ts';
import { seriousViolations } from '../../../../axe.ts';
import { openLab, SMALL, type LabPage } from '../../../../lab-page.ts';
import { step, STORY } from '../../../../story.ts';

describe('the timeline', () => {
  let opened: LabPage;
  let page: Page;
  const mark = (name: string) => page.getByRole('region', { name: 'Time', exact: true }).getByRole('radio', { name });
  const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
  const sentence = () => page.getByText('The cluster as it was at');
  const status = () => page.locator('header .status').textContent();
  const rate = () => page.evaluate(() => lab.time.rate);

  beforeAll(async () => {
    // High enough that the map shows kubelets wherever CoreDNS lands, also below the sentence about the past.
    opened = await openLab(`${SMALL}&ephemeral=1`, { viewport: { width: 1280, height: 1000 } });
    ({ page } = opened);
    await opened.ready();
    // The marks replace the welcome after the first action on the map.
    await page.locator('.etcd').click();
    await mark('lab started').waitFor();
  });
  afterAll(() => opened?.close());

  test('runs until something happens, marks it, and shows the cluster as it was', STORY, async () => {
    await step('runs until the next Event', async () => {
      await clockMenu(page, 'Until next event');
      const created = opened.sh('kubectl create deployment web --image=nginx');
      await page.getByText('An Event was recorded').waitFor();
      await expect.poll(rate).toBe(0);
      await button('Resume').first().click();
      await created;
      await mark('web rolled out').waitFor();
    });

    await step('runs until the next fault', async () => {
      await clockMenu(page, 'Until next fault');
      await page.evaluate(() => lab.machines.freeze('worker-1', 'kubelet'));
      await page.getByText('A fault occurred').waitFor();
      await expect.poll(rate).toBe(0);
      await button('Resume').first().click();
      await page.evaluate(() => lab.machines.thaw('worker-1', 'kubelet'));
    });

    await step('shows a fault that is over and a pod that is gone, without verbs, and says what it has not recorded', async () => {
      await opened.sh('kubectl delete deployment web');
      await button(/^pod web-/).waitFor({ state: 'detached' });
      await lookBackTo(page, 'kubelet on worker-1 is frozen');
      await button('kubelet on worker-1, frozen').waitFor();
      await page.getByTitle('keeps the last 50 marks').waitFor();
      await button(/^pod web-/).click();
      await page.getByText('Logs aren’t recorded').waitFor();
      await page.getByText('This isn’t recorded').waitFor();
      expect(await button(/^(Delete|Pause)/).count()).toBe(0);
      expect(await seriousViolations(page)).toEqual([]);
    });

    await step('goes on recording meanwhile, and comes back to now', async () => {
      await opened.sh('kubectl cordon worker-1');
      await page.locator('.time [title*="worker-1 cordoned"]').waitFor();
      expect(await status()).toMatch(/At \d\d:\d\d:\d\d: Running with 1 fault/);
      expect(await status()).not.toContain('cordoned');
      await button('Now').click();
      await button('kubelet on worker-1, running').waitFor();
      await expect.poll(status).toContain('worker-1 cordoned');
    });

    await step('is walked by keys, and Space pauses only there', async () => {
      await mark('').last().press('Home');
      await button('Previous mark').and(page.locator('[aria-disabled=true]')).waitFor();
      await page.keyboard.press('Escape');
      await sentence().waitFor({ state: 'detached' });
      await page.keyboard.press('Space');
      await button('Resume').first().waitFor();
      await page.keyboard.press('Space');
      await button('Pause').waitFor();
      await page.locator('header .simulated').click();
      await page.keyboard.press('Space');
      await opened.sh('kubectl get nodes');
      expect(await rate()).toBe(1);
    });

    await step('leaves the past for a view that cannot show it', async () => {
      await lookBackTo(page, 'worker-1 cordoned');
      await page.locator('.switcher').getByText('Dashboard').click();
      await button('Pause').waitFor();
      expect(await status()).not.toMatch(/At \d/);
      await mark('').last().click();
      await sentence().waitFor();
    });

    await step('begins anew with another cluster', async () => {
      await page.evaluate(() => lab.reset());
      await sentence().waitFor({ state: 'detached' });
      expect(await mark('cordoned').count()).toBe(0);
      expect(opened.errors).toEqual([]);
    });
  });
});

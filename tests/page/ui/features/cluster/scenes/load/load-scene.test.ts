/** The Load scene explains a flood that began before it was opened, and doesn't need the API server. */
import { expect, onTestFinished, test } from 'vitest';
import { seriousViolations } from '../../../../../axe.ts';
import { openLab, PATIENCE_MS, SMALL } from '../../../../../lab-page.ts';

test('shows a flood and its past, also without an API server', async () => {
  const tab = await openLab(SMALL, { viewport: { width: 1280, height: 720 } });
  onTestFinished(() => tab.close());
  const { page } = tab;
  const textOf = (selector: string) => expect.poll(() => page.locator(selector).first().innerText(), { timeout: PATIENCE_MS });
  await tab.ready();
  await page.evaluate(async () => {
    await lab.faults.begin('noisy-client');
    await lab.time.setRate(0);
    await lab.time.step(25_000);
  });
  await textOf('.status').toContain('API server overloaded');
  await page.getByRole('radio', { name: 'Load', exact: true }).click();
  await textOf('.scene-headline').toContain('stock-sync need more CPU');
  await textOf('[data-level=workload-low]').toContain('HTTP 429');
  await textOf('.clients .hot').toContain('stock-sync');
  await textOf('[data-disk]').toMatch(/Disk latency\s+[\d.]+\sms\s+Healthy: under 10\sms/);
  expect(await seriousViolations(page)).toEqual([]);

  await page.evaluate(async () =>
    lab.machines.powerOff((await lab.machines.list()).find(({ roles }) => roles.includes('control-plane'))!.name),
  );
  await textOf('.scene-headline').toContain('No API server is running');
  expect(await page.locator('.load-scene .plot').first().getAttribute('aria-label')).toMatch(/Between [\d.]+ and \d{3} /);
  await page.setViewportSize({ width: 360, height: 740 });
  await expect.poll(() => page.locator('.load-scene').evaluate((scene) => scene.scrollWidth - scene.clientWidth)).toBe(0);
  expect(tab.errors).toEqual([]);
});

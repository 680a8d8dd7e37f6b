/** A troubleshooting task hides its cause until it's graded, and then names one cause at a time. */
// @covers src/ui/features/cluster/why
// @covers src/ui/features/inspect/dashboard/why-link.svelte
// @covers src/ui/model/diagnose-check.ts
// @covers src/ui/state/diagnoses.svelte.ts
// @covers src/ui/state/lab/live-facts.svelte.ts
import { expect, onTestFinished, test } from 'vitest';
import { openLab, SMALL } from '../../../../lab-page.ts';

test('a grade names the first cause, and its link opens the scene on that object', async () => {
  const open = await openLab(`${SMALL}&task=service-does-not-respond&seed=2`, { viewport: { width: 1280, height: 720 } });
  onTestFinished(() => open.close());
  const { page } = open;
  const checks = page.locator('[data-checks]');
  await page.locator('.task-column[data-phase=working]', { hasText: 'bikes' }).waitFor();
  await page.evaluate(() => (location.hash = '#map?scene=load'));
  await page.locator('.load-columns').waitFor();
  expect(await page.getByRole('slider').count()).toBe(0);
  await page.evaluate(() => (location.hash = '#dashboard/services/rental/bikes'));
  await page.getByText('Causes are hidden').waitFor();
  expect(await page.locator('[data-diagnosis]').count()).toBe(0);

  await page.locator('[data-does=grade]').click();
  await checks.getByText('nothing is listening on port 8000').waitFor();
  expect(await checks.innerText()).not.toContain('protocol');
  expect(await page.locator('.lesson-foot [data-does=again]').count()).toBe(0);
  await checks.getByRole('button', { name: 'Show containers' }).click();
  await page.locator('.scene-headline', { hasText: /bikes-.*readinessProbe/ }).waitFor();

  const probe = { op: 'replace', path: '/spec/template/spec/containers/0/readinessProbe/httpGet/port', value: 80 };
  await open.sh(`kubectl -n rental patch deployment bikes --type=json -p '${JSON.stringify([probe])}'`);
  await page.locator('[data-does=grade]').click();
  await checks.getByText('uses UDP, but the pod’s port 80 uses TCP').waitFor();
});

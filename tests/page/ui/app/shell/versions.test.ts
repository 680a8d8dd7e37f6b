/** Settings and the map show the versions that really run, and a URL's version chooses among stored clusters. */
// @covers src/ui/features/cluster/map/version-tag.svelte
// @covers src/ui/features/cluster/panel/version-facts.svelte
import type { Page } from 'playwright';
import { expect, onTestFinished, test } from 'vitest';
import { CURRENT, releaseNamed } from '#releases';
import { openSettings } from '../../../dock.ts';
import { openLab, UNVERSIONED_SMALL } from '../../../lab-page.ts';
import { openRecordedPage } from '../../../recorded-page.ts';

async function expectVersion(page: Page, versions: string): Promise<void> {
  await openSettings(page);
  await expect.poll(() => page.locator('[data-version]').textContent()).toBe(`Simulated Kubernetes ${versions}`);
}

test('the page follows its components from one version to another', async () => {
  const tab = await openRecordedPage({ viewport: { width: 1280, height: 720 } });
  onTestFinished(() => tab.close());
  const tags = tab.page.locator('article[data-machine="control-plane-2"] .version');
  const { patch, newestPatch, images } = releaseNamed(CURRENT);
  const [old, next] = [`${CURRENT}.${patch}`, `${CURRENT}.${newestPatch}`];
  await tab.load();
  await tab.showCluster('healthy');
  await expectVersion(tab.page, CURRENT);
  expect(await tags.count()).toBe(0);

  await tab.showCluster('mixed-versions', false);
  await expectVersion(tab.page, `${old} / ${next} (mixed)`);
  expect(await tags.allTextContents()).toEqual([next, old, old, old, old, images.etcd.split('-')[0]]);
  expect(tab.errors).toEqual([]);
});

test("a URL's version chooses among the stored clusters", async () => {
  const tab = await openLab('');
  onTestFinished(() => tab.close());
  await tab.ready();
  await tab.open('?kubernetesVersion=1.33');
  await expectVersion(tab.page, '1.33');
  expect(await tab.page.evaluate(() => lab.cluster)).toBe('default-v1-33');
  expect(await tab.page.getByText('unless it names a version').count()).toBe(0);
  await tab.open('?workers=3');
  expect(await tab.page.evaluate(() => [lab.cluster, lab.spec.kubernetesVersion])).toEqual(['default', CURRENT]);
  expect(tab.errors).toEqual([]);
});

test('Settings says why a link without a version opens the older release', async () => {
  const tab = await openLab(UNVERSIONED_SMALL);
  onTestFinished(() => tab.close());
  await expectVersion(tab.page, '1.33');
  expect(await tab.page.locator('[data-version] + p').innerText()).toMatch(
    /opens 1\.33 unless it names a version.*kubernetesVersion=1\.35/,
  );
});

test('a lesson that a link opens on the wrong version offers the right one', async () => {
  const tab = await openLab('?lesson=upgrade-without-downtime&kubernetesVersion=1.33');
  onTestFinished(() => tab.close());
  const reopen = tab.page.getByRole('button', { name: 'Reopen with 1.36' });
  await reopen.click();
  await tab.page.waitForFunction(() => window.lab?.spec?.kubernetesVersion === '1.36');
  await tab.page.locator('.lesson-column [data-step]').first().waitFor();
  expect(await reopen.count()).toBe(0);
  expect(tab.errors).toEqual([]);
});

/** Settings and the map show the versions that really run, and a URL's version chooses among stored clusters. */
// @covers src/ui/features/cluster/map/version-tag.svelte
// @covers src/ui/app/shell/settings.svelte
import type { Page } from 'playwright';
import { expect, onTestFinished, test } from 'vitest';
import { CURRENT, releaseNamed } from '#releases';
import { openSettings } from '../../../dock.ts';
import { CURRENT_VERSION, openLab, UNVERSIONED_SMALL } from '../../../lab-page.ts';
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

test("a stored cluster keeps its version, and a URL's version chooses among the stored clusters", async () => {
  const tab = await openLab(`${UNVERSIONED_SMALL}&kubernetesVersion=1.35`);
  onTestFinished(() => tab.close());
  const opened = () => tab.page.evaluate(() => [lab.cluster, lab.spec.kubernetesVersion]);
  await tab.ready();
  for (const query of ['?embed&workers=1', '?lang=en']) {
    await tab.open(query);
    expect(await opened()).toEqual(['default', '1.35']);
  }
  await expectVersion(tab.page, '1.35');
  await tab.open(`?${CURRENT_VERSION}`);
  await expectVersion(tab.page, CURRENT);
  expect(await opened()).toEqual([`default-v${CURRENT.replace('.', '-')}`, CURRENT]);
  expect(tab.errors).toEqual([]);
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

/** The header and the map show the versions that really run, and a URL's version chooses among stored clusters. */
// @covers src/ui/features/cluster/map/version-tag.svelte
import { expect, onTestFinished, test } from 'vitest';
import { CURRENT, releaseNamed } from '#releases';
import { openLab, PATIENCE_MS } from '../../../lab-page.ts';

test('the page follows its components from one version to another', async () => {
  const tab = await openLab('?speed=5', { viewport: { width: 1280, height: 720 } });
  onTestFinished(() => tab.close());
  const expectHeader = (versions: string) =>
    expect
      .poll(() => tab.page.locator('header .simulated').textContent(), { timeout: PATIENCE_MS })
      .toBe(`Simulated Kubernetes ${versions}`);
  const tags = tab.page.locator('article[data-machine="control-plane-2"] .version');
  const { patch, newestPatch, images } = releaseNamed(CURRENT);
  const [old, next] = [`${CURRENT}.${patch}`, `${CURRENT}.${newestPatch}`];
  await tab.ready();
  await expectHeader(CURRENT);
  expect(await tags.count()).toBe(0);

  await tab.sh(`ssh control-plane-2 sudo sed -i s/v${old}/v${next}/ /etc/kubernetes/manifests/kube-apiserver.yaml`);
  await expectHeader(`${old} / ${next} (mixed)`);
  expect(await tags.allTextContents()).toEqual([next, old, old, images.etcd.split('-')[0], old, old]);

  await tab.open('?kubernetesVersion=1.33');
  await expectHeader('1.33');
  expect(await tab.page.evaluate(() => lab.cluster)).toBe('default-v1-33');
  await tab.open('?workers=3');
  expect(await tab.page.evaluate(() => [lab.cluster, lab.spec.kubernetesVersion])).toEqual(['default', CURRENT]);
  expect(tab.errors).toEqual([]);
});

test('a lesson that a link opens on the wrong version offers the right one', async () => {
  const tab = await openLab('?lesson=upgrade-without-downtime&kubernetesVersion=1.35');
  onTestFinished(() => tab.close());
  const reopen = tab.page.getByRole('button', { name: 'Reopen with 1.34' });
  await reopen.click({ timeout: PATIENCE_MS });
  await tab.page.locator('header .simulated', { hasText: '1.34' }).waitFor({ timeout: PATIENCE_MS });
  await tab.page.locator('.lesson-column [data-step]').first().waitFor({ timeout: PATIENCE_MS });
  expect(await reopen.count()).toBe(0);
  expect(tab.errors).toEqual([]);
});

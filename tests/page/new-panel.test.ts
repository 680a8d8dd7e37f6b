/** What CONTRIBUTING.md promises: a new panel is one file and one line. Both are added here while the page is built. */
import { fileURLToPath } from 'node:url';
import { normalizePath, type Plugin } from 'vite';
import { expect, onTestFinished, test } from 'vitest';
import { createProfile } from './chromium.ts';
import { servePretence } from './ui/serve.ts';

const path = normalizePath(fileURLToPath(new URL('../../src/ui/app/shell/zones.svelte', import.meta.url)));
const file = `<script>import { getViews } from '../../state/context.ts'; const { lab } = getViews();</script><h2>{lab.spec?.zones} zones</h2>`;
const line = `{ name: 'zones', title: { en: 'Zones', de: 'Zonen' }, load: () => import('./zones.svelte') },`;

const onePanelMore: Plugin = {
  name: 'one-panel-more',
  enforce: 'pre',
  resolveId: (id) => (id === './zones.svelte' ? path : undefined),
  load: (id) => (normalizePath(id) === path ? file : undefined),
  transform: (code, id) => (id.endsWith('src/ui/app/shell/panels.ts') ? code.replace(/\];\s*$/, `${line}];`) : undefined),
};

test('a new panel gets its tab and its address, is fetched when first opened, and says so where it cannot be', async () => {
  const served = await servePretence(onePanelMore);
  const profile = await createProfile();
  const { context, page } = await profile.launch({ viewport: { width: 1440, height: 900 } });
  onTestFinished(async () => {
    await context.close();
    await profile.remove();
    await served.close();
  });
  await page.goto(served.url);
  const tab = page.getByRole('tab', { name: 'Zones' });
  await tab.waitFor();
  await page.route('**/zones-*.js', (route) => route.abort());
  await tab.click();
  await page.getByRole('alert').getByText('Couldn’t load this part').waitFor();
  expect(new URL(page.url()).hash).toBe('#map/zones');
  await page.unroute('**/zones-*.js');
  await page.reload();
  expect(await page.locator('aside h2').textContent()).toBe('3 zones');
});

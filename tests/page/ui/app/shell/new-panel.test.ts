/** What CONTRIBUTING.md promises: a new panel is one file and one line. `fake-lab/additions.ts` adds both. */
import { expect, onTestFinished, test } from 'vitest';
import { createProfile } from '../../../chromium.ts';
import { serveFakeLab } from '../../fake-lab/serve.ts';

test('a new panel gets its tab and its address, is fetched when first opened, and says so where it cannot be', async () => {
  const served = await serveFakeLab();
  const profile = await createProfile();
  const { context, page } = await profile.launch({ viewport: { width: 1440, height: 900 } });
  onTestFinished(async () => {
    await context.close();
    await profile.remove();
    await served.close();
  });
  await page.goto(`${served.url}?additions`);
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

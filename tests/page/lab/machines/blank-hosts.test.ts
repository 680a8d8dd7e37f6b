/** The page with blank machines. */
// @covers src/ui/features/cluster/map/row.svelte
// @covers src/ui/features/cluster/panel/hosts.svelte
// @covers src/ui/features/cluster/scenes/no-cluster-scene.svelte
// @covers src/ui/features/inspect/dashboard/states/no-cluster.svelte
import { resolve } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { serveFolder } from '../../../../src/command/serve/static-server.mjs';
import { createBridgeServer } from '../../../../src/lab/bridge/server.ts';
import type { LabElement } from '../../../../src/course/embedding/element.ts';
import { openScene } from '../../dock.ts';
import { openLab } from '../../lab-page.ts';

test('draws a host by what runs on it, also after a power cut and a reload', async () => {
  const tab = await openLab('?controlPlanes=0&hosts=server,spare#map');
  onTestFinished(() => tab.close());
  const { page } = tab;
  const card = (row: string, name: string) => page.getByRole('group', { name: row, exact: true }).getByRole('article', { name });
  await tab.ready();
  await page.getByText('No cluster yet').waitFor();
  await card('Hosts', 'server').getByText('No components').waitFor();
  await page.evaluate(() => void (location.hash = 'map?scene=workloads'));
  await page.locator('.scene-stage').getByText('Start an API server, then save').waitFor();
  await openScene(page, 'Cluster');

  await tab.sh('ssh server "apt-get update && apt-get install -y etcd-server"');
  await page.getByText('etcd leader: server').first().waitFor();
  expect(await card('etcd hosts', 'server').locator('[data-thing=component]').count()).toBe(1);

  await page.getByRole('button', { name: 'Settings' }).click();
  await page.getByLabel('Host name').fill('extra');
  await page.getByRole('button', { name: 'Add blank host' }).click();
  await card('Hosts', 'extra').waitFor();
  await page.getByRole('button', { name: 'Add blank host', disabled: false }).waitFor();
  await page.getByRole('button', { name: 'Remove spare' }).click();
  await page.getByRole('button', { name: 'Remove', exact: true }).click();
  await card('Hosts', 'spare').waitFor({ state: 'detached' });

  await page.evaluate(() => lab.machines.powerOff('server'));
  await tab.reload();
  await tab.ready();
  await card('etcd hosts', 'server').waitFor();
  expect(await tab.sh('ssh extra hostname')).toBe('extra\n');
  expect(tab.errors).toEqual([]);
});

test('the element and the bridge reach blank machines', async () => {
  const bridge = createBridgeServer();
  const [tab, site] = await Promise.all([openLab(null), serveFolder({ folder: resolve('dist'), bridge })]);
  onTestFinished(async () => {
    await tab.close();
    bridge.close();
    await site.close();
  });
  const { page } = tab;
  const body =
    '<script src="tabernetes-lab.js"></script><tabernetes-lab control-planes="0" hosts="one,two" start="click"></tabernetes-lab>';
  await page.route('**/course.html', (route) => route.fulfill({ contentType: 'text/html', body }), { times: 1 });
  await page.goto(`${site.url}course.html`);
  const frame = page.frameLocator('iframe');
  await frame.getByRole('button', { name: 'Start the cluster' }).click();
  await frame.getByText('No cluster yet').first().waitFor();
  expect(await frame.locator('section.task').count()).toBe(0);
  const output = await page.locator('tabernetes-lab').evaluate((element: LabElement) => element.call('run', 'ssh two hostname'));
  expect(output).toMatchObject({ stdout: 'two\n' });

  await page.goto(`${site.url}?controlPlanes=0&hosts=server&ephemeral&bridge`);
  await bridge.attached;
  await tab.ready();
  const response = await fetch(`${site.url}lab/run`, { method: 'POST', body: JSON.stringify(['ssh server hostname']) });
  expect(await response.text()).toContain('"stdout":"server');
  expect(await (await fetch(`${site.url}api/v1/nodes`)).text()).toContain('.kube/config');
});

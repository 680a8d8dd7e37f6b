/** A client on the bridge, while the page's cluster goes back in time. */
import { resolve } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { ListMeta } from '#apimachinery';
import { serveFolder } from '../../../../src/command/serve/static-server.mjs';
import { createBridgeServer } from '../../../../src/lab/bridge/server.ts';
import { openLab } from '../../lab-page.ts';

test('a watch has to list again after a restore or a reload, and revisions jump only for such a client', async () => {
  const bridge = createBridgeServer();
  const [tab, site] = await Promise.all([openLab(null), serveFolder({ folder: resolve('dist'), bridge })]);
  onTestFinished(async () => {
    await tab.close();
    bridge.close();
    await site.close();
  });
  const secrets = `${site.url}api/v1/namespaces/default/secrets`;
  const list = async (): Promise<number> =>
    Number(((await (await fetch(secrets)).json()) as { metadata: ListMeta }).metadata.resourceVersion);
  const watch = async (from: number): Promise<string> =>
    (await fetch(`${secrets}?watch=1&timeoutSeconds=1&resourceVersion=${from}`)).text();
  await tab.page.goto(`${site.url}?controlPlanes=1&workers=1&bridge`);
  await bridge.attached;
  await tab.ready();
  const { id } = await tab.page.evaluate(() => lab.snapshots.take('start'));
  const restore = (): Promise<unknown> => tab.page.evaluate((snapshot) => lab.snapshots.restore(snapshot), id);

  await restore();
  const first = await list();
  expect(first).toBeLessThan(100_000);
  await restore();
  expect(await watch(first)).toContain('"code":410');
  const second = await list();
  expect(await watch(second)).toBe('');

  await tab.reload();
  await tab.ready();
  await restore();
  await expect.poll(() => watch(second)).toContain('"code":410');
});

import { expect, it } from 'vitest';
import { createShopBench } from './shop-bench.ts';

const templateOf = (revision: number) => ({
  metadata: { labels: { app: 'web' } },
  spec: { containers: [{ name: 'app', image: `nginx:${revision}` }] },
});

/** `web` has the revisions 2, 9 and 10. Revision 11 is another Deployment's. */
async function withHistory() {
  const shop = await createShopBench();
  const items = [9, 10, 11, 2].map((revision) => ({
    metadata: {
      name: `web-${revision}`,
      annotations: { 'deployment.kubernetes.io/revision': String(revision), 'kubernetes.io/change-cause': `to ${revision}` },
      ownerReferences: [{ uid: revision === 11 ? 'other' : 'web', controller: true }],
    },
    spec: { template: { ...templateOf(revision), metadata: { labels: { app: 'web', 'pod-template-hash': 'abc' } } } },
  }));
  shop.answer('GET /apis/apps/v1/namespaces/shop/replicasets', { items });
  return shop;
}

it('history lists the revisions by number, and shows the template of one', async () => {
  const { kubectl } = await withHistory();
  expect(await kubectl('rollout history deploy/web')).toBe(
    'deployment.apps/web \nREVISION  CHANGE-CAUSE\n2         to 2\n9         to 9\n10        to 10\n\n',
  );
  expect(await kubectl('rollout history deploy/web --revision=9')).toMatch(/^deployment.apps\/web with revision #9\n.*Image:\s+nginx:9\n/s);
});

it.each([
  ['', 9],
  ['--to-revision=2', 2],
])('undo with "%s" restores the template and change cause of revision %i', async (flag, revision) => {
  const { kubectl, requests } = await withHistory();
  expect(await kubectl(`rollout undo deploy/web ${flag}`)).toBe('deployment.apps/web rolled back\n');
  expect(requests('PATCH')[0]!.body).toEqual([
    { op: 'replace', path: '/spec/template', value: templateOf(revision) },
    { op: 'replace', path: '/metadata/annotations', value: { 'kubernetes.io/change-cause': `to ${revision}` } },
  ]);
});

it.each([
  ['--to-revision=10', 'skipped rollback (current template already matches revision 10)'],
  ['--to-revision=11', 'error: unable to find specified revision 11 in history'],
  ['--dry-run=client', 'nginx:9'],
])('undo %s changes nothing', async (flag, output) => {
  const { kubectl, requests } = await withHistory();
  expect(await kubectl(`rollout undo deploy/web ${flag}`)).toContain(output);
  expect(requests('PATCH')).toEqual([]);
});

it('a paused Deployment can be neither restarted nor rolled back until it is resumed', async () => {
  const { kubectl } = await withHistory();
  await kubectl('rollout pause deploy/web');
  expect(await kubectl('rollout restart deploy/web')).toContain("can't restart paused deployment");
  expect(await kubectl('rollout undo deploy/web')).toContain('you cannot rollback a paused deployment');
  await kubectl('rollout resume deploy/web');
  expect(await kubectl('rollout restart deploy/web')).toBe('deployment.apps/web restarted\n');
});

it.each([
  ['deploy', 'deployment.apps/web restarted\ndeployment.apps/api restarted\n'],
  ['deploy -l team=b', 'deployment.apps/api restarted\n'],
])('restart %s prints %j', async (args, output) => {
  const { kubectl, put } = await createShopBench();
  put('deployments', 'Deployment', { name: 'api', labels: { team: 'b' } }, { spec: { template: templateOf(1) } });
  expect(await kubectl(`rollout restart ${args}`)).toBe(output);
});

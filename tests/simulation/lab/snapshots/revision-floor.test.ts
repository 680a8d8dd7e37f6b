/** A client outside the lab has to list again after the cluster was restored or replaced, and only once. */
// @covers src/os/host/snapshot
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { KubeObject, ListMeta } from '#apimachinery';
import { CURRENT } from '#releases';
import { createLab, type SimulatedLab } from '../../../../src/lab/library/simulated.ts';
import { prepared } from '../../student.ts';

const MAPS = '/api/v1/namespaces/kube-system/configmaps';
let lab: SimulatedLab;

beforeAll(async () => {
  lab = await createLab({ controlPlanes: 1, workers: 1, kubernetesVersion: CURRENT }, { prepared });
  await lab.ready;
});
afterAll(() => lab.close());

const list = async (query = ''): Promise<ListMeta> =>
  ((await (await lab.fetch(`${MAPS}?${query}`)).json()) as { metadata: ListMeta }).metadata;
const watch = async ({ resourceVersion }: ListMeta): Promise<string> =>
  (await lab.fetch(`${MAPS}?watch=1&timeoutSeconds=1&resourceVersion=${resourceVersion}`)).text();
const create = (name: string): Promise<unknown> => lab.run(`kubectl create configmap ${name} -n kube-system`);

async function expectOneRelist(old: ListMeta, name: string): Promise<void> {
  const fresh = await list('resourceVersion=0');
  await create(name);
  expect(await watch(old)).toContain('"code":410');
  expect(JSON.parse(await watch(fresh))).toMatchObject({ type: 'ADDED', object: { metadata: { name } } });
}

it('expires the versions and continue tokens of every earlier history, even after more writes', async () => {
  const { id } = await lab.snapshots.take();
  const held: ListMeta[] = [];
  for (let round = 0; round < 2; round++) {
    await create('undone');
    held.push(await list('limit=1'));
    await lab.snapshots.restore(id);
    await lab.time.step(20_000);
    for (const [index, old] of held.entries()) {
      await expectOneRelist(old, `restored-${index}`);
      for (const query of [`continue=${old.continue}`, `resourceVersion=${old.resourceVersion}&resourceVersionMatch=Exact`])
        expect((await lab.fetch(`${MAPS}?${query}`)).status).toBe(410);
    }
  }
});

it('refuses an update of a version that was undone, although the same change was made again', async () => {
  await create('edited');
  const { id } = await lab.snapshots.take();
  const redo = async (): Promise<KubeObject> => {
    await lab.snapshots.restore(id);
    await lab.run('kubectl label configmap edited a=b -n kube-system');
    return (await (await lab.fetch(`${MAPS}/edited`)).json()) as KubeObject;
  };
  const [undone, current] = [await redo(), await redo()];
  expect(Number(current.metadata.resourceVersion)).toBeGreaterThan(Number(undone.metadata.resourceVersion) + 1_000);
  const update = { method: 'PUT', headers: { 'content-type': 'application/json' }, body: JSON.stringify(undone) };
  expect((await lab.fetch(`${MAPS}/edited`, update)).status).toBe(409);
});

it.each([
  ['load', async () => lab.load(await lab.save())],
  ['reset', () => lab.reset()],
])('expires the versions from before a %s', async (name, replace) => {
  const old = await list();
  await replace();
  await lab.ready;
  await expectOneRelist(old, name);
});

it("takes the bridge's floor from an earlier page, also for a client with a token of its own", async () => {
  const token = (await lab.run('kubectl create token generic-garbage-collector -n kube-system')).stdout.trim();
  const listed = await lab.fetch(MAPS, { headers: { 'x-revision-floor': '0' } });
  const { metadata } = (await listed.json()) as { metadata: ListMeta };
  const headers = { authorization: `Bearer ${token}`, 'x-revision-floor': listed.headers.get('x-next-revision-floor')! };
  const watched = await lab.fetch(`${MAPS}?watch=1&timeoutSeconds=1&resourceVersion=${metadata.resourceVersion}`, { headers });
  expect(await watched.text()).toContain('"code":410');
  await expectOneRelist(metadata, 'carried');
});

it("doesn't let an ordinary user move etcd's revision", async () => {
  const floor = 900_000_000_000;
  const token = '$(kubectl create token generic-garbage-collector -n kube-system)';
  const { stdout } = await lab.run(
    `curl -sk -H "Authorization: Bearer ${token}" -H 'X-Revision-Floor: ${floor}' https://control-plane:6443${MAPS}`,
  );
  expect(Number((JSON.parse(stdout) as { metadata: ListMeta }).metadata.resourceVersion)).toBeLessThan(floor);
});

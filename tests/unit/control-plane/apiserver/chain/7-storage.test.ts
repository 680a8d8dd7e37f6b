import { expect, it } from 'vitest';
import { storageKey } from '#api';
import { storeDecision, storeNew } from '../../../../../src/control-plane/apiserver/chain/7-storage.ts';
import { make, labWithObjects, kindNamed } from '../lab/objects.ts';

const kind = kindNamed('ConfigMap');
const [old, changed] = [make('ConfigMap', 'a'), make('ConfigMap', 'a', { data: { a: 'b' } })];

it.each([false, true])('stores a new object unless its name is taken (dry run: %s)', async (dryRun) => {
  const lab = await labWithObjects([old]);
  expect(await storeNew(lab.core, kind, make('ConfigMap', 'a'), dryRun)).toBeUndefined();
  expect(await storeNew(lab.core, kind, make('ConfigMap', 'b'), dryRun)).toMatchObject({ metadata: { name: 'b' } });
  expect((await lab.read(make('ConfigMap', 'b'))) === undefined).toBe(dryRun);
});

it.each([
  [{ put: changed }, false, { a: 'b' }, { a: 'b' }],
  [{ put: changed }, true, { a: 'b' }, undefined],
  [{ remove: true as const }, true, undefined, undefined],
])('carries out decision %# unless it is a dry run', async (decision, dryRun, returned, stored) => {
  const lab = await labWithObjects([old]);
  const result = await storeDecision(lab.core, kind, storageKey(kind, 'a', 'default'), async () => structuredClone(decision), { dryRun });
  expect([result, await lab.read(old)].map((object) => (object as { data?: object }).data)).toEqual([returned, stored]);
});

it("keeps a new Service's node port, and frees that of a Service whose name is taken", async () => {
  const lab = await labWithObjects([make('Service', 'taken')]);
  const create = async (name: string): Promise<number> => {
    const body = { metadata: { name }, spec: { type: 'NodePort', ports: [{ port: 80, nodePort: 30080 }] } };
    return (await lab.ask({ method: 'POST', path: '/api/v1/namespaces/default/services', body })).status;
  };
  expect([await create('taken'), await create('first'), await create('second')]).toEqual([409, 201, 422]);
});

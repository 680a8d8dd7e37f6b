/** The API reads that the kubelet makes for its pods. */
import { expect, it } from 'vitest';
import { apiReader } from '../../../../src/node/kubelet/api-reader.ts';
import { createNodeBench, podNamed } from './node-bench.ts';

const named = (name: string, fields: object = {}) => ({
  apiVersion: 'v1',
  kind: 'Object',
  metadata: { name, namespace: 'default' },
  ...fields,
});

it('waits for the first list of Services', async () => {
  const { process, client, api, settle } = await createNodeBench();
  api.put('services', named('web'));
  expect(await settle(apiReader(process, client).services())).toMatchObject([{ metadata: { name: 'web' } }]);
});

it('has no Services if it cannot list them within a second', async () => {
  const { process, client, failures, settle } = await createNodeBench();
  failures.set(/services/, 500);
  expect(await settle(apiReader(process, client).services())).toBeUndefined();
});

it.each([
  ['pv', 'Bound', 'pv'],
  ['pv', 'Pending', 'PVC is not bound'],
  [undefined, 'Bound', 'PVC is not bound'],
])('resolves a claim with the volume %s in the phase %s to: %s', async (volumeName, phase, expected) => {
  const { process, client, api, settle } = await createNodeBench();
  api.put('persistentvolumeclaims', named('data', { spec: { volumeName }, status: { phase } }));
  api.put('persistentvolumes', { ...named('pv'), metadata: { name: 'pv' } });
  const volume = apiReader(process, client).volumeOfClaim('default', 'data');
  expect(
    await settle(
      volume.then(
        ({ metadata }) => metadata.name,
        (error: Error) => error.message,
      ),
    ),
  ).toBe(expected);
});

it("forgets a removed pod's tokens, and the objects that no other pod references", async () => {
  const { process, client, api, settle, failures } = await createNodeBench();
  const reader = apiReader(process, client);
  for (const plural of ['configmaps', 'secrets']) for (const name of ['own', 'shared']) api.put(plural, named(name));
  const readAll = async () => {
    const objects = ['own', 'shared'].flatMap((name) => [reader.configMap('default', name), reader.secret('default', name)]);
    return (await settle(Promise.allSettled([reader.token(podNamed('web'), {}), ...objects]))).map(({ status }) => status === 'fulfilled');
  };
  expect(await readAll()).toEqual([true, true, true, true, true]);
  failures.set(/./, 500);
  reader.forget('uid-web', [podNamed('other', { volumes: [{ configMap: { name: 'shared' } }, { secret: { secretName: 'shared' } }] })]);
  expect(await readAll()).toEqual([false, false, false, true, true]);
});

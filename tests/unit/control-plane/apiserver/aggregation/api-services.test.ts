import { expect, it } from 'vitest';
import type { APIService, Kind } from '#api';
import { registerApiServices } from '../../../../../src/control-plane/apiserver/aggregation/api-services.ts';
import { settle } from '../lab/server.ts';
import { kindNamed, labWithObjects } from '../lab/objects.ts';

const builtIn = ['Pod', 'Deployment', 'ReplicaSet', 'APIService'].map(kindNamed);
const custom = { ...kindNamed('Pod'), group: 'example.com', ownSchema: {} } as Kind;

async function register() {
  const lab = await labWithObjects();
  const listeners: ((kinds: readonly Kind[]) => void)[] = [];
  const served = { all: builtIn, onChange: (listener: (typeof listeners)[number]) => listeners.push(listener) };
  await registerApiServices({ ...lab.core, served: served as unknown as typeof lab.core.served });
  return {
    lab,
    list: async (): Promise<APIService[]> => (await lab.ask({ path: '/apis/apiregistration.k8s.io/v1/apiservices' })).json.items,
    serve: (kinds: Kind[]): Promise<void> => {
      for (const listener of listeners) listener(kinds);
      return settle();
    },
  };
}
const managed = (name: string, value: string) => ({ name, labels: { 'kube-aggregator.kubernetes.io/automanaged': value } });

it("registers an available APIService for each group version but the aggregator's own", async () => {
  const status = { conditions: [{ type: 'Available', status: 'True', reason: 'Local' }] };
  expect(await (await register()).list()).toMatchObject([
    { metadata: managed('v1.', 'onstart'), spec: { version: 'v1', groupPriorityMinimum: 18000, versionPriority: 1 }, status },
    {
      metadata: managed('v1.apps', 'onstart'),
      spec: { group: 'apps', version: 'v1', groupPriorityMinimum: 17800, versionPriority: 15 },
      status,
    },
  ]);
});

it("adds and removes the APIService of a custom resource's group", async () => {
  const { list, serve } = await register();
  await serve([...builtIn, custom]);
  expect((await list())[2]).toMatchObject({
    metadata: managed('v1.example.com', 'true'),
    spec: { groupPriorityMinimum: 1000, versionPriority: 100 },
  });
  await serve(builtIn);
  expect(await list()).toHaveLength(2);
});

it('logs a failed removal, unless the APIService is already gone', async () => {
  const { lab, serve } = await register();
  await lab.ask({ method: 'DELETE', path: '/apis/apiregistration.k8s.io/v1/apiservices/v1.apps' });
  lab.etcd.txn = () => Promise.reject(new Error('disk full'));
  await serve([]);
  expect(lab.logs).toEqual([expect.stringMatching(/^warning apiservice: .*disk full/)]);
});

import { expect, it } from 'vitest';
import { replicasetController } from '../../../../src/control-plane/controllers/replicaset.ts';
import { Bench, objectOf, podOf } from './workloads/bench.ts';

it('selects pods by matchExpressions', async () => {
  const selector = { matchExpressions: [{ key: 'app', operator: 'In', values: ['web', 'api'] }] };
  const pods = ['web', 'api', 'db'].map((app) => podOf(app, 'Ready', { labels: { app } }));
  const bench = new Bench(replicasetController, [objectOf('replicasets', 'web', { spec: { replicas: 2, selector } }), ...pods]);
  expect((await bench.sync()).writes).toEqual(['patch Pod web', 'patch Pod api', 'status ReplicaSet web']);
});

import { expect, it } from 'vitest';
import type { ReplicationController } from '#api';
import { replicationControllerController } from '../../../../src/control-plane/controllers/replicationcontroller.ts';
import { Bench, labels, objectOf, podOf, templateOf } from './workloads/bench.ts';

it.each([
  [labels, 'patch Pod a'],
  [{ app: 'db' }, 'create Pod web-1'],
  [{}, 'create Pod web-1'],
])('with the selector %j and an orphan, it sends %s', async (selector, write) => {
  const owner = objectOf('replicationcontrollers', 'web', { spec: { replicas: 1, selector, template: templateOf() } });
  const bench = new Bench(replicationControllerController, [owner, podOf('a')]);
  expect((await bench.sync()).writes).toEqual([write, 'status ReplicationController web']);
  expect(bench.get<ReplicationController>('ReplicationController').status).not.toHaveProperty('terminatingReplicas');
});

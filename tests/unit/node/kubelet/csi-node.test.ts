/** The node's CSINode object. */
import { expect, it } from 'vitest';
import { provideCsiNode } from '../../../../src/node/kubelet/csi-node.ts';
import { createNodeBench } from './node-bench.ts';

it('is created once, with the Node as its owner', async () => {
  const { client, api, settle } = await createNodeBench();
  await settle(provideCsiNode(client, 'worker-1', 'first'));
  await settle(provideCsiNode(client, 'worker-1', 'second'));
  expect(api.list('csinodes')).toMatchObject([{ metadata: { name: 'worker-1', ownerReferences: [{ kind: 'Node', uid: 'first' }] } }]);
});

it('rejects on any other API error', async () => {
  const { client, failures } = await createNodeBench();
  failures.set(/csinodes/, 403);
  await expect(provideCsiNode(client, 'worker-1', 'uid')).rejects.toThrow('error 403');
});

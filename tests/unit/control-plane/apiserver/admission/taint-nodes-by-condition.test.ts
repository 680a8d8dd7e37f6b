import { expect, it } from 'vitest';
import { taintNodesByCondition } from '../../../../../src/control-plane/apiserver/admission/taint-nodes-by-condition.ts';
import { make } from '../lab/objects.ts';
import { runPlugin } from './bench.ts';

const notReady = { key: 'node.kubernetes.io/not-ready', effect: 'NoSchedule' };
const node = (taints: object[]) => make('Node', 'worker-1', { spec: { taints } });

it.each([[[]], [[{ ...notReady, effect: 'NoExecute' }]], [[{ ...notReady, key: 'gpu' }]]])(
  'adds the not-ready taint to a new Node with %j',
  async (taints) => {
    expect((await runPlugin(taintNodesByCondition, { object: node(taints) })).object).toEqual(node([...taints, notReady]));
  },
);

it.each([
  ['a Node that has the taint', { object: node([notReady]) }],
  ['an update', { object: node([]), old: node([]) }],
])("doesn't change %s", async (_, write) => {
  expect((await runPlugin(taintNodesByCondition, write)).object).toEqual(write.object);
});

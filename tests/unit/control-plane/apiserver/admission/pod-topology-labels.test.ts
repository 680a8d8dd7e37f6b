import { expect, it } from 'vitest';
import { podTopologyLabels } from '../../../../../src/control-plane/apiserver/admission/pod-topology-labels.ts';
import { make, pod, kindNamed } from '../lab/objects.ts';
import { runPlugin } from './bench.ts';

const zone = { 'topology.kubernetes.io/zone': 'a' };
const nodes = [make('Node', { name: 'worker-1', labels: { ...zone, disk: 'ssd' } })];
const object = pod({ nodeName: 'worker-1' });

it.each([
  ['a new pod on a node', { object }, zone],
  ['a binding', { object: make('Pod', 'web', { target: { name: 'worker-1' } }), subresource: 'binding' }, zone],
  ['a pod without a node', { object: pod() }, undefined],
  ['a pod on an unknown node', { object: pod({ nodeName: 'gone' }) }, undefined],
  ['an update', { object, old: object }, undefined],
  ['another resource', { object, kind: kindNamed('ConfigMap') }, undefined],
])("copies the node's topology labels only at placement: %s", async (_, write, labels) => {
  expect((await runPlugin(podTopologyLabels, write, nodes)).object?.metadata.labels).toStrictEqual(labels);
});

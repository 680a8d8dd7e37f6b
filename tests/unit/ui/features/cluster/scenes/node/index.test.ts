/** `tests/simulation/ui/features/cluster/scenes/node-scene.test.ts` reads a running node. */
import { expect, test } from 'vitest';
import { chooseNode } from '../../../../../../../src/ui/features/cluster/scenes/node/choices.ts';
import { nodeHeadline } from '../../../../../../../src/ui/features/cluster/scenes/node/node-headline.ts';
import { nodePods, toneOf, type ContainerView, type PodView } from '../../../../../../../src/ui/features/cluster/scenes/node/node-pods.ts';
import { machine, running } from '../../../../model/cluster-fixtures.ts';
import { podOf } from '../../fixtures.ts';

const WORKER = machine('worker-1', 'worker', [running('kubelet'), running('containerd')]);

test.each<[{ node?: string; pod?: string }, string]>([
  [{ node: 'worker-3', pod: 'web' }, 'worker-3'],
  [{ pod: 'web' }, 'worker-2'],
  [{ pod: 'shop/web' }, 'worker-3'],
  [{ pod: 'db' }, 'worker-2'],
  [{}, 'worker-1'],
])('the scene %j shows %s', (scene, name) => {
  const machines = [machine('cp', 'control-plane'), WORKER, machine('worker-2', 'worker'), machine('worker-3', 'worker')];
  const on = (nodeName: string, key: string, metadata = {}) => podOf(key, { spec: { nodeName }, metadata });
  const pods = [
    on('cp', 'kube-system/coredns'),
    on('worker-1', 'default/webhook'),
    on('worker-2', 'default/web'),
    on('worker-3', 'shop/web'),
    on('worker-3', 'default/db-old', { deletionTimestamp: 'now' }),
    on('worker-2', 'default/db-new'),
  ];
  expect(chooseNode({ show: 'node', ...scene }, machines, pods)?.name).toBe(name);
});

test('the learner’s pods come before static pods and add-ons', () => {
  const mirror = podOf('kube-system/etcd', { metadata: { annotations: { 'kubernetes.io/config.mirror': 'a' } } });
  const pods = [podOf('kube-system/coredns'), mirror, podOf('apps/cart'), podOf('default/web'), podOf('default/db')];
  const reading = { sandboxes: [], runtime: undefined, kubelet: undefined, lifecycles: [] };
  expect(nodePods(reading, pods, WORKER).map(({ name }) => name)).toEqual(['db', 'web', 'cart', 'etcd', 'coredns']);
});

const SETUP = { role: 'init', state: 'completed' } as const;

test.each<[Partial<ContainerView>[], string, string]>([
  [[SETUP, {}, {}], 'web is running 2 containers', 'ready'],
  [[{ probes: [{ kind: 'readiness', result: 'failing', failures: 2 }] }], "The app container's readiness probe is failing", 'waiting'],
  [[SETUP, { state: 'waiting' }], 'web has no running container yet', 'waiting'],
  [[{ state: 'completed' }], 'web has completed', 'done'],
  [[{}, { name: 'side', state: 'frozen' }], 'The container side is frozen', 'bad'],
  [[{}, { name: 'side', state: 'waiting', isFailing: true, reason: 'ErrImagePull' }], 'The container side is failing: ErrImagePull', 'bad'],
])('a pod with the containers %j has the headline "%s"', (given, headline, tone) => {
  const containers = given.map((each) => ({ name: 'app', role: 'app', state: 'running', isFailing: false, probes: [], ...each }));
  const pod = { name: 'web', sandbox: {}, containers } as unknown as PodView;
  expect([nodeHeadline(WORKER, [pod], pod), toneOf(pod)]).toEqual([headline, tone]);
});

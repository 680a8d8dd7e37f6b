import { expect, it } from 'vitest';
import { defaultTolerationSeconds } from '../../../../../src/control-plane/apiserver/admission/default-toleration-seconds.ts';
import { make, pod } from '../lab/objects.ts';
import { runPlugin } from './bench.ts';

const notReady = { key: 'node.kubernetes.io/not-ready', operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 10 };
const unreachable = { ...notReady, key: 'node.kubernetes.io/unreachable', tolerationSeconds: 20 };
const config = { notReadyTolerationSeconds: 10, unreachableTolerationSeconds: 20 };

it.each([
  [[], [notReady, unreachable]],
  [[{ key: notReady.key, effect: 'NoExecute' }], [unreachable]],
  [[{ key: unreachable.key }], [notReady]],
  [[{ key: notReady.key, effect: 'NoSchedule' }], [notReady, unreachable]],
  [[{ operator: 'Exists' }], []],
])('adds what the tolerations %j lack', async (tolerations, added) => {
  const { object } = await runPlugin(defaultTolerationSeconds, { object: pod({ tolerations }) }, [], { config });
  expect(object).toEqual(pod({ tolerations: [...tolerations, ...added] }));
});

it.each([
  ['a deletion', { old: pod(), object: undefined }],
  ['a status update', { object: pod(), old: pod(), subresource: 'status' }],
  ['a pod without a spec', { object: make('Pod', 'web') }],
])('ignores %s', async (_, write) => {
  expect((await runPlugin(defaultTolerationSeconds, write)).object).toEqual(write.object);
});

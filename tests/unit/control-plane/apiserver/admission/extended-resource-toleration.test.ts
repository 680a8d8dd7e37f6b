import { expect, it } from 'vitest';
import { extendedResourceToleration } from '../../../../../src/control-plane/apiserver/admission/extended-resource-toleration.ts';
import { make, pod } from '../lab/objects.ts';
import { runPlugin } from './bench.ts';

const requesting = (...names: string[]) => [{ name: 'app', resources: { requests: Object.fromEntries(names.map((name) => [name, '1'])) } }];
const toleration = (key: string, more = {}) => ({ key, operator: 'Exists', effect: 'NoSchedule', ...more });

it('adds a toleration for each extended resource, sorted by name', async () => {
  const spec = {
    containers: requesting('cpu', 'b.io/gpu', 'kubernetes.io/x', 'requests.c.io/x'),
    initContainers: requesting('a.io/fpga', 'b.io/gpu'),
  };
  const { object } = await runPlugin(extendedResourceToleration, { object: pod(spec) });
  expect(object).toEqual(pod({ ...spec, tolerations: [toleration('a.io/fpga'), toleration('b.io/gpu')] }));
});

it.each([
  [{}, 1],
  [{ key: 'other' }, 2],
  [{ operator: 'Equal' }, 2],
  [{ effect: 'NoExecute' }, 2],
])('with a toleration that differs by %j, ends up with %d', async (difference, count) => {
  const object = pod({ containers: requesting('b.io/gpu'), tolerations: [toleration('b.io/gpu', difference)] });
  expect((await runPlugin(extendedResourceToleration, { object })).object).toHaveProperty('spec.tolerations.length', count);
});

it.each([
  ['a deletion', { old: pod(), object: undefined }],
  ['a pod without a spec', { object: make('Pod', 'web') }],
])('ignores %s', async (_, write) => {
  expect((await runPlugin(extendedResourceToleration, write)).object).toEqual(write.object);
});

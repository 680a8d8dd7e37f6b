import { expect, it } from 'vitest';
import { runtimeClassAdmission } from '../../../../../src/control-plane/apiserver/admission/runtime-class.ts';
import { make, pod } from '../lab/objects.ts';
import { runPlugin } from './bench.ts';

const [first, second] = [{ key: 'first' }, { key: 'second' }];
const classes = [
  make('RuntimeClass', 'gvisor', {
    overhead: { podFixed: { cpu: '100m' } },
    scheduling: { nodeSelector: { sandbox: 'gvisor' }, tolerations: [first, second] },
  }),
  make('RuntimeClass', 'plain'),
];
const complete = {
  runtimeClassName: 'gvisor',
  overhead: { cpu: '100m' },
  nodeSelector: { sandbox: 'gvisor' },
  tolerations: [first, second],
};

it.each([
  [{ runtimeClassName: 'gvisor' }, complete],
  [
    { ...complete, nodeSelector: { sandbox: 'gvisor', disk: 'ssd' }, tolerations: [second] },
    { ...complete, nodeSelector: { sandbox: 'gvisor', disk: 'ssd' }, tolerations: [second, first] },
  ],
  [{ runtimeClassName: 'plain' }, { runtimeClassName: 'plain' }],
  [{}, {}],
])('completes a pod with %j from its class', async (spec, expected) => {
  const { object, refusal } = await runPlugin(runtimeClassAdmission, { object: pod(spec) }, classes);
  expect([object, refusal]).toEqual([pod(expected), undefined]);
});

it.each([
  [{ runtimeClassName: 'gone' }, 'pod rejected: RuntimeClass "gone" not found'],
  [
    { ...complete, nodeSelector: { sandbox: 'kata' } },
    'conflict: runtimeClass.scheduling.nodeSelector[sandbox] = gvisor; pod.spec.nodeSelector[sandbox] = kata',
  ],
  [{ ...complete, overhead: { cpu: '1' } }, "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead"],
  [{ overhead: { cpu: '1' } }, 'pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead'],
  [
    { runtimeClassName: 'plain', overhead: { cpu: '1' } },
    'pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead',
  ],
])('refuses a new pod with %j, but no update', async (spec, refusal) => {
  expect((await runPlugin(runtimeClassAdmission, { object: pod(spec) }, classes)).refusal).toBe(refusal);
  expect((await runPlugin(runtimeClassAdmission, { object: pod(spec), old: pod(spec) }, classes)).refusal).toBeUndefined();
});

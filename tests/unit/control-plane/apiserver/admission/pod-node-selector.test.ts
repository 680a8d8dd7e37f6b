import { expect, it } from 'vitest';
import { podNodeSelector } from '../../../../../src/control-plane/apiserver/admission/pod-node-selector.ts';
import { make, pod } from '../lab/objects.ts';
import { runPlugin } from './bench.ts';

const namespaceWith = (selector: string) => [
  make('Namespace', { name: 'default', annotations: { 'scheduler.alpha.kubernetes.io/node-selector': selector } }),
];

it.each([
  ['env = test, disk=ssd', { env: 'test', os: 'linux' }, { env: 'test', disk: 'ssd', os: 'linux' }],
  ['', undefined, undefined],
])('merges the selector "%s" with %j', async (selector, nodeSelector, merged) => {
  expect((await runPlugin(podNodeSelector, { object: pod({ nodeSelector }) }, namespaceWith(selector))).object).toEqual(
    pod({ nodeSelector: merged }),
  );
});

it.each([
  ['env=test', 'pod node label selector conflicts with its namespace node label selector'],
  ['env', 'invalid selector: env'],
  ['env=a=b', 'invalid selector: env=a=b'],
])('refuses a new pod for env=prod under the selector %s, but no update', async (selector, refusal) => {
  const object = pod({ nodeSelector: { env: 'prod' } });
  expect((await runPlugin(podNodeSelector, { object }, namespaceWith(selector))).refusal).toBe(refusal);
  expect((await runPlugin(podNodeSelector, { object, old: object }, namespaceWith(selector))).refusal).toBeUndefined();
});

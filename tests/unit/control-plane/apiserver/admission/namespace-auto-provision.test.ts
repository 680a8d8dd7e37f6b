import { expect, it } from 'vitest';
import { namespaceAutoProvision } from '../../../../../src/control-plane/apiserver/admission/namespace-auto-provision.ts';
import { make, pod, kindNamed } from '../lab/objects.ts';
import { runPlugin } from './bench.ts';

const object = pod({}, { namespace: 'blue' });

it.each([
  ['a new object', { object }, 'blue'],
  ['a dry run', { object, dryRun: true }, undefined],
  ['an update', { object, old: object }, undefined],
  ['a cluster-scoped object', { object, kind: kindNamed('Node') }, undefined],
])('creates a missing namespace only for a real creation: %s', async (_, write, name) => {
  const { lab } = await runPlugin(namespaceAutoProvision, write);
  expect((await lab.read(make('Namespace', 'blue')))?.metadata.name).toBe(name);
});

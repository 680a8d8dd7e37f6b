import { expect, it } from 'vitest';
import { namespaceExists } from '../../../../../src/control-plane/apiserver/admission/namespace-exists.ts';
import { pod, kindNamed } from '../lab/objects.ts';
import { runPlugin } from './bench.ts';

const object = pod({}, { namespace: 'blue' });

it.each([
  ['a missing namespace', { object }, 'namespaces "blue" not found'],
  ["a namespace that isn't cached yet", { object: pod() }, undefined],
  ['a connection', { object, operation: 'CONNECT' as const }, undefined],
  ['a cluster-scoped object', { object, kind: kindNamed('Node') }, undefined],
])('checks a write to %s', async (_, write, refusal) => {
  expect((await runPlugin(namespaceExists, write, [], { uncached: ['Namespace'] })).refusal).toBe(refusal);
});

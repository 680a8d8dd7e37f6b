import { expect, it } from 'vitest';
import { namespaceLifecycle } from '../../../../../src/control-plane/apiserver/admission/namespace-lifecycle.ts';
import { make, pod } from '../lab/objects.ts';
import { runPlugin } from './bench.ts';

const leaving = make('Namespace', 'leaving', { status: { phase: 'Terminating' } });
const [inLeaving, inMissing] = [pod({}, { namespace: 'leaving' }), pod({}, { namespace: 'missing' })];

it.each([
  ['deleting kube-system', { old: make('Namespace', 'kube-system') }, 'this namespace may not be deleted'],
  ['updating kube-system', { old: make('Namespace', 'kube-system'), object: make('Namespace', 'kube-system') }, undefined],
  ['deleting another namespace', { old: leaving }, undefined],
  ['deleting a ServiceAccount named default', { old: make('ServiceAccount', 'default') }, undefined],
  ['creating a namespace', { object: make('Namespace', 'new'), namespace: 'new' }, undefined],
  ['creating a Node', { object: make('Node', 'worker-1') }, undefined],
  ["creating in a namespace that isn't cached yet", { object: pod() }, undefined],
  ['creating in a missing namespace', { object: inMissing }, 'namespaces "missing" not found'],
  ['deleting in a missing namespace', { old: inMissing }, undefined],
  ['updating in a terminating namespace', { object: inLeaving, old: inLeaving }, undefined],
])('checks %s', async (_, write, refusal) => {
  expect((await runPlugin(namespaceLifecycle, write, [leaving], { uncached: ['Namespace'] })).refusal).toBe(refusal);
});

it.each([
  ['web', 'jobs.batch "web"', { name: 'web' }],
  ['', 'jobs.batch', {}],
])('refuses the new object "%s" in a terminating namespace, with a cause that clients recognize', async (name, about, details) => {
  const { status } = await runPlugin(namespaceLifecycle, { object: make('Job', { name, namespace: 'leaving' }) }, [leaving]);
  expect([status?.code, status?.message, status?.details]).toEqual([
    403,
    `${about} is forbidden: unable to create new content in namespace leaving because it is being terminated`,
    {
      ...details,
      group: 'batch',
      kind: 'jobs',
      causes: [{ reason: 'NamespaceTerminating', message: 'namespace leaving is being terminated', field: 'metadata.namespace' }],
    },
  ]);
});

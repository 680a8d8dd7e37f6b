import { expect, test } from 'vitest';
import type { ShownObject } from '../../../../../../src/ui/features/inspect/dashboard/context.ts';
import { resourceOf } from '../../../../../../src/ui/features/inspect/dashboard/resources.ts';
import { originsOf } from '../../../../../../src/ui/features/inspect/dashboard/why.ts';

const shown = (plural: string, object: object): ShownObject => ({
  resource: resourceOf(plural)!,
  namespace: 'default',
  name: 'it',
  object: { metadata: { name: 'it' }, ...object },
});

test('any object has its last writer', () => {
  const managedFields = [
    { manager: 'kubectl-create', time: '2026-01-05T09:00:00Z' },
    { manager: 'kube-controller-manager', time: '2026-01-05T09:09:00Z', subresource: 'status' },
    { manager: 'kubectl-scale', time: '2026-01-05T09:05:00Z' },
  ];
  const set = shown('replicasets', { metadata: { name: 'it', managedFields } });
  expect(originsOf(set).map(({ sentence }) => sentence(''))).toEqual(['kubectl-scale last changed it at 09:05:00.']);
});

test('a static pod names its kubelet, and only the probes that pass', () => {
  const containers = [{ name: 'up', readinessProbe: {} }, { name: 'down', readinessProbe: {} }, { name: 'plain' }];
  const pod = shown('pods', {
    metadata: { name: 'it', annotations: { 'kubernetes.io/config.mirror': '1' } },
    spec: { nodeName: 'worker-1', containers },
    status: { containerStatuses: containers.map(({ name }) => ({ name, ready: name !== 'down' })) },
  });
  expect(originsOf(pod).map(({ sentence, to }) => sentence(to?.name ?? ''))).toEqual([
    'This is a static pod. The kubelet on worker-1 runs it from a manifest file, without the scheduler.',
    'The container up is passing its readiness probe.',
  ]);
});

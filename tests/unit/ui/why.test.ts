import { expect, test } from 'vitest';
import type { ShownObject } from '../../../src/ui/features/inspect/dashboard/context.ts';
import { resourceOf } from '../../../src/ui/features/inspect/dashboard/resources.ts';
import { causesOf } from '../../../src/ui/features/inspect/dashboard/why.ts';

const shown = (plural: string, object: object): ShownObject => ({
  resource: resourceOf(plural)!,
  namespace: 'default',
  name: 'it',
  object: { metadata: { name: 'it' }, ...object },
});
const event = (reason: string, message: string, type = 'Warning') => ({ metadata: { name: reason }, reason, message, type });
const texts = (...args: Parameters<typeof causesOf>): string[] =>
  causesOf(...args).map(({ sentence, to }) => sentence(`${to?.kind} ${to?.name}`));

test('a pod’s problem comes before its owner', () => {
  const pod = shown('pods', {
    spec: { containers: [] },
    status: { conditions: [{ type: 'PodScheduled', status: 'False', message: '0/3 nodes are available: 3 Too many pods.' }] },
    metadata: { name: 'it', ownerReferences: [{ kind: 'ReplicaSet', name: 'web-1' }] },
  });
  expect(texts(pod, [])).toEqual([
    'The scheduler can’t find a node for this pod. The pod limit has been reached on 3 nodes. Delete pods, or add a node.',
    'It’s owned by ReplicaSet web-1.',
  ]);
});

test('a warning without an explanation is named, and its message is left to the events', () => {
  expect(texts(shown('ingresses', {}), [event('Odd', 'a long message')])).toEqual([
    'The latest warning is `Odd`. The events have the details.',
  ]);
});

test('any object has its last writer, and what was refused it', () => {
  const managedFields = [
    { manager: 'kubectl-create', time: '2026-01-05T09:00:00Z' },
    { manager: 'kube-controller-manager', time: '2026-01-05T09:09:00Z', subresource: 'status' },
    { manager: 'kubectl-scale', time: '2026-01-05T09:05:00Z' },
  ];
  const set = shown('replicasets', { metadata: { name: 'it', managedFields } });
  expect(
    texts(set, [event('SuccessfulCreate', 'Created pod', 'Normal'), event('FailedCreate', 'exceeded quota: small, used: pods=2')]),
  ).toEqual([expect.stringContaining('would exceed the ResourceQuota `small`'), 'kubectl-scale last changed it at 09:05:00.']);
});

import { expect, it } from 'vitest';
import type { Handle } from '../../../../../src/control-plane/scheduler/framework.ts';
import { defaultBinder } from '../../../../../src/control-plane/scheduler/plugins/default-binder.ts';
import { pod } from '../world.ts';

it('binds the pod with its UID, so that a successor of the same name stays unbound', async () => {
  const calls: unknown[] = [];
  const client = { create: async (_resource: unknown, ...args: unknown[]) => void calls.push(...args) };
  expect(await defaultBinder({ client } as unknown as Handle).bind!(new Map(), pod({}, { uid: 'u' }), 'a')).toBeUndefined();
  expect(calls).toEqual([
    { apiVersion: 'v1', kind: 'Binding', metadata: { name: 'p', namespace: 'default', uid: 'u' }, target: { kind: 'Node', name: 'a' } },
    { subresource: 'binding' },
  ]);
});

import { expect, it, vi } from 'vitest';
import type { Context } from '../../../../../src/tools/etcdctl/command.ts';
import { concurrencyCommands } from '../../../../../src/tools/etcdctl/commands/concurrency.ts';

it("lock revokes its lease if the command can't start", async () => {
  const header = { revision: 2 };
  const client = {
    leaseGrant: async () => ({ id: '7', ttl: 10 }),
    keepLease: () => ({ stop: vi.fn() }),
    txn: async () => ({ succeeded: true, header, responses: [] }),
    range: async ({ key }: { key: string }) => ({ header, kvs: key === 'x/7' ? [{ key }] : [] }),
    leaseRevoke: vi.fn(),
  };
  const context = {
    args: ['x', 'missing'],
    flags: { number: () => 10 },
    client: () => client,
    interrupted: new AbortController().signal,
    run: () => Promise.reject(new Error('not found')),
  } as unknown as Context;
  await expect(concurrencyCommands.find(({ name }) => name === 'lock')!.run(context)).rejects.toThrow('not found');
  expect(client.leaseRevoke).toHaveBeenCalledWith({ id: '7' }, expect.anything());
});

import { expect, test, vi } from 'vitest';
import { keyAt } from '../../../../../../src/ui/features/inspect/etcd/etcdctl.ts';

test('a key is read at a revision from one member’s copy, with every digit of its lease', async () => {
  const stdout = '{"kvs":[{"key":"L2E=","create_revision":2,"mod_revision":7,"version":3,"lease":1152921504606846975,"value":"b25l"}]}';
  const run = vi.fn(async (_line: string) => ({ stdout, stderr: '', exitCode: 0 }));
  const key = await keyAt({ lab: { run } as never, url: 'https://etcd-2:2379', isSerializable: true }, '/a', 8);
  expect(key).toEqual({ key: '/a', createRevision: 2, modRevision: 7, version: 3, lease: '0fffffffffffffff', value: 'one' });
  expect(run.mock.lastCall?.[0]).toBe(
    `source ~/etcdctl.env && ETCDCTL_ENDPOINTS=https://etcd-2:2379 etcdctl get --write-out=json --rev=8 --consistency=s '/a'`,
  );
});

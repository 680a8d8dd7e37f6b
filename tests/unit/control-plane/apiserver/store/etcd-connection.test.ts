import { expect, it } from 'vitest';
import type { etcd } from '#contracts';
import type { EtcdClient } from '#etcd/client';
import { RpcError } from '#host';
import { etcdConnection } from '../../../../../src/control-plane/apiserver/store/etcd-connection.ts';
import { settle } from '../lab/manual-clock.ts';

/** Opens a watch on a client whose next response the test supplies, and logs the calls in both directions. */
function openWatch(compactRevision?: number) {
  const log: string[] = [];
  let respond!: (response: Partial<etcd.WatchResponse> | Promise<never> | undefined) => void;
  const stream = {
    compactRevision,
    receive: () => new Promise((resolve) => (respond = resolve)),
    cancel: () => void log.push('cancel'),
    requestProgress: () => Promise.reject(new Error('broken')),
  };
  const client = { watch: async (_: unknown, options: object) => (log.push(JSON.stringify(options)), stream) };
  const watch = etcdConnection(client as unknown as EtcdClient).watch(
    { key: 'a' },
    {
      onResponse: ({ watchId, canceled, compactRevision }) =>
        log.push(canceled ? `compacted at ${compactRevision}` : `response ${watchId}`),
      onEnd: ({ message }) => log.push(message),
    },
  );
  async function send(response: Parameters<typeof respond>[0]): Promise<void> {
    respond(response);
    await settle();
  }
  return { log, watch, send };
}

it("forwards a watch's responses and its end, and requires a leader", async () => {
  const { log, send } = openWatch();
  await settle();
  await send({ watchId: 1 });
  await send(undefined);
  expect(log).toEqual(['{"requireLeader":true}', 'response 1', 'the watch was closed']);
});

it('reports a compaction before the error', async () => {
  const { log, send } = openWatch(7);
  await settle();
  await send(Promise.reject(new Error('gone')));
  expect(log.slice(1)).toEqual(['compacted at 7', 'gone']);
});

it.each([{ watchId: 1 }, undefined])("doesn't report %j after the watch was canceled", async (response) => {
  const { log, watch, send } = openWatch();
  await settle();
  watch.cancel();
  await send(response);
  expect(log.slice(1)).toEqual(['cancel']);
});

it('cancels a watch that was still opening, or whose progress request fails', async () => {
  const [opening, broken] = [openWatch(), openWatch()];
  opening.watch.cancel();
  await settle();
  broken.watch.requestProgress();
  await settle();
  expect([opening.log.slice(1), broken.log.slice(1)]).toEqual([['cancel'], ['cancel']]);
});

it.each([
  [new RpcError('Unavailable', 'connection refused'), 'rpc error: code = Unavailable desc = connection refused'],
  [new RpcError('Unavailable', 'etcdserver: no leader'), 'etcdserver: no leader'],
  [new RpcError('DeadlineExceeded', 'context deadline exceeded'), 'context deadline exceeded'],
  [new Error('other'), 'other'],
])("words %s as Go's client does", async (error, message) => {
  const connection = etcdConnection({ range: () => Promise.reject(error) } as unknown as EtcdClient);
  await expect(connection.range({ key: 'a' })).rejects.toMatchObject({ message });
});

import { describe, expect, it } from 'vitest';
import type { etcd } from '#contracts';
import { enableAuth, oneMember, threeMembers, type BenchMember } from '../member-bench.ts';

const open = (member: BenchMember, options?: Parameters<BenchMember['open']>[1]) =>
  member.open<etcd.WatchRequest, etcd.WatchResponse>('Watch/Watch', options);

async function setUp(flags: string[] = []) {
  const { clock, one } = await oneMember({ flags });
  const stream = open(one);
  /** Sends the requests, and returns a summary of the responses since the last call. */
  async function exchange(...requests: (etcd.WatchRequest | Error | undefined)[]): Promise<string[]> {
    stream.push(...requests);
    await clock.advance(0);
    return stream.sent.splice(0).map(({ watchId, header, created, canceled, cancelReason, compactRevision, fragment, events }) => {
      if (cancelReason) return created && canceled ? cancelReason : 'incomplete refusal';
      const marks = [created && 'created', canceled && 'canceled', compactRevision, fragment && 'fragment'].filter(Boolean);
      const changes = events.map(({ type, kv, prevKv }) => `${type} ${kv.key}${prevKv ? ` was ${prevKv.value}` : ''}`);
      return [`${watchId}@${header.revision}`, ...marks, ...changes].join(' ');
    });
  }
  return { clock, one, stream, exchange };
}

describe('a watch stream', () => {
  it('assigns unused IDs, and refuses a duplicate one', async () => {
    const { exchange } = await setUp();
    const create = (watchId?: number) => ({ create: { key: 'a', ...(watchId && { watchId }) } });
    expect(await exchange(create(1), create(), create(), create(2))).toEqual([
      '1@1 created',
      '0@1 created',
      '2@1 created',
      'mvcc: duplicate watch ID provided on the WatchStream',
    ]);
  });

  it.each([
    ['b', 'a', ['mvcc: watcher range is empty']],
    ['b', 'b', ['mvcc: watcher range is empty']],
    ['b', '', ['0@1 created', '0@2 PUT b']],
    ['a', '\0', ['0@1 created', '0@2 PUT b']],
    ['', '\0', ['0@1 created', '0@2 PUT b']],
    ['a', 'b', ['0@1 created']],
  ])('answers a watch from %j to %j with %j', async (key, rangeEnd, responses) => {
    const { one, exchange } = await setUp();
    const first = await exchange({ create: { key, rangeEnd } });
    await one.put('b');
    expect([...first, ...(await exchange())]).toEqual(responses);
  });

  it('applies the filters and the previous-value option of each watch, and counts the events', async () => {
    const { one, exchange } = await setUp();
    await one.put('a', 'old');
    await exchange({ create: { key: 'a', filters: ['NOPUT'] } }, { create: { key: 'a', filters: ['NODELETE'], prevKv: true } });
    await one.put('a', 'new');
    await one.call('KV/DeleteRange', { key: 'a' });
    expect(await exchange()).toEqual(['1@3 PUT a was old', '0@4 DELETE a']);
    expect(one.metric('debugging_mvcc_events_total')).toBe(2);
  });

  it('confirms a cancellation once, and sends no more events for that watch', async () => {
    const { one, exchange } = await setUp();
    await exchange({ create: { key: 'a' } });
    expect(await exchange({ cancel: { watchId: 0 } }, { cancel: { watchId: 0 } })).toEqual(['0@1 canceled']);
    await one.put('a');
    expect([await exchange(), one.watch.watchedKeys]).toEqual([[], []]);
  });

  it('replays history before it answers a progress request, and cancels a watch on compacted history', async () => {
    const { one, stream, exchange } = await setUp();
    for (const key of 'aaa') await one.put(key);
    await one.call('KV/Compact', { revision: 3 });
    stream.gate.close();
    await exchange({ create: { key: 'a', startRevision: 3 } }, { create: { key: 'a', startRevision: 2 } }, { progress: {} });
    stream.gate.open();
    expect(await exchange()).toEqual(['0@4 created', '1@4 created', '0@4 PUT a PUT a', '1@4 canceled 3', '-1@4']);
    expect(one.watch.watchedKeys).toEqual(['a']);
  });

  it('sends the events that arrive while it waits for a slow client before a progress response', async () => {
    const { one, stream, exchange } = await setUp();
    await exchange({ create: { key: 'a' } });
    stream.gate.close();
    await one.put('a');
    await one.put('a');
    await exchange({ progress: {} });
    stream.gate.open();
    expect(await exchange()).toEqual(['0@2 PUT a', '0@3 PUT a', '-1@3']);
  });

  it.each([
    [true, ['0@6 fragment PUT a PUT b', '0@6 fragment PUT c PUT d', '0@6 PUT e']],
    [false, ['0@6 PUT a PUT b PUT c PUT d PUT e']],
  ])('with fragment=%s, sends a response above --max-request-bytes as %j', async (fragment, responses) => {
    const { one, exchange } = await setUp(['--max-request-bytes=1000']);
    for (const key of 'abcde') await one.put(key, 'x'.repeat(435));
    expect((await exchange({ create: { key: 'a', rangeEnd: 'z', startRevision: 2, fragment } })).slice(1)).toEqual(responses);
  });

  it('notifies a watch of progress after a whole idle interval, if it asked for that', async () => {
    const { clock, one, exchange } = await setUp(['--watch-progress-notify-interval=100ms']);
    await exchange({ create: { key: 'a', progressNotify: true } }, { create: { key: 'b' } });
    const nextInterval = () => clock.advance(100).then(() => exchange());
    expect([await nextInterval(), await nextInterval()]).toEqual([[], ['0@1']]);
    await one.put('a');
    expect([await nextInterval(), await nextInterval()]).toEqual([['0@2 PUT a'], ['0@2']]);
  });

  it.each([
    ['the client closes it', undefined, undefined],
    ['the connection breaks', new Error('connection reset'), 'connection reset'],
  ])('removes its watches when %s', async (_name, end, outcome) => {
    const { one, stream, exchange } = await setUp();
    await exchange({ create: { key: 'a' } });
    await exchange(end);
    expect([stream.served.outcome, one.watch.watchedKeys]).toEqual([outcome, []]);
  });

  it('fails when the server stops, and accepts no more watches', async () => {
    const { one, stream, exchange } = await setUp();
    one.watch.stop();
    await exchange({ create: { key: 'a' } });
    expect([stream.served.outcome, one.watch.watchedKeys]).toEqual(['etcdserver: server stopped', []]);
  });

  it('fails after three election timeouts without a leader, if a watch requires one', async () => {
    const { bench, clock, two } = await threeMembers({ flags: ['--election-timeout=500'] });
    const streams = [true, false].map((requireLeader) => {
      const stream = open(two);
      stream.push({ create: { key: 'a', ...{ requireLeader } } });
      return stream;
    });
    await clock.advance(2_000);
    bench.isolated.add('2');
    two.member.raft.campaign();
    await clock.advance(1_499);
    expect(streams.map(({ served }) => served.outcome)).toEqual(['pending', 'pending']);
    await clock.advance(1);
    expect(streams.map(({ served }) => served.outcome)).toEqual(['etcdserver: no leader', 'pending']);
  });

  it("refuses a watch on keys that the user can't read", async () => {
    const { clock, one } = await oneMember();
    const stream = open(one, (await enableAuth(one)).alice);
    stream.push({ create: { key: 'a', rangeEnd: 'c' } }, { create: { key: 'a', rangeEnd: 'd' } });
    await clock.advance(0);
    expect(stream.sent.map(({ cancelReason }) => cancelReason)).toEqual([
      undefined,
      'rpc error: code = PermissionDenied desc = etcdserver: permission denied',
    ]);
  });
});

import { expect, test } from 'vitest';
import { ack, append, entries, heartbeatReply, Host, leader, refusal, sent, snapshot } from './cluster.ts';

/** What member 2 is sent. An append is written as the index before it, plus the number of its entries. */
const traffic = (host: Host) =>
  host.take(2).map((message) => (message.type === 'append' ? `${message.index}+${message.entries.length}` : message.type));
/** The leader has compacted its entries up to 3, and member 2 hasn't answered its first append. */
const compacted = () => new Host({ log: [1, 1] }).elect().replicateTo(3).compact(3);

test('one append is outstanding until the follower accepts it, and waiting entries then leave together', () => {
  const host = new Host({ log: [1] }).elect().flush();
  expect(traffic(host.propose().propose().receive(2, ack(1)))).toEqual([]);
  expect(host.receive(2, ack(2)).take()).toEqual([sent(2, 2, append(2, 2, [2, 2]))]);
  expect(traffic(host.propose())).toEqual(['4+1']);
});

test('appends keep to the size limit and the window, and an acknowledgment frees those that it covers', () => {
  const host = leader({ maxAppendLength: 2, maxAppendsInFlight: 2 });
  for (const data of ['a', 'b', 'long', 'cd', 'ef', 'gh', 'ij']) host.propose(data);
  expect(traffic(host)).toEqual(['1+2', '3+1']);
  expect([2, 3, 3, 5].map((index) => traffic(host.receive(2, ack(index))))).toEqual([[], ['4+1'], [], ['5+1', '6+1']]);
});

test('empty appends neither take nor make room in the window', () => {
  const host = leader({ maxAppendsInFlight: 2 }).propose().flush();
  expect(traffic(host.receive(2, heartbeatReply()))).toEqual(['2+0']);
  expect([traffic(host.propose()), traffic(host.propose())]).toEqual([['2+1'], []]);
  expect([traffic(host.receive(2, heartbeatReply())), traffic(host), traffic(host.tick())]).toEqual([['3+0'], [], ['heartbeat']]);
});

test('a new commit index costs one append, or none if entries carry it', () => {
  const host = leader().propose().flush().write().receive(3, ack(2));
  expect(host.take()).toEqual([2, 3].map((id) => sent(id, 2, append(2, 2, [], 2))));
  expect(host.receive(2, ack(2)).receive(3, ack(2)).take()).toEqual([]);
  expect(host.propose().flush().write().receive(3, ack(3)).propose().take(2)).toEqual([sent(2, 2, append(3, 2, [2], 3))]);
});

test('a follower with a full window hears of commits only for the entries that it was sent', () => {
  const host = leader({ maxAppendsInFlight: 1 }).propose().flush().write();
  expect(traffic(host.receive(3, ack(2)))).toEqual(['2+0']);
  expect(traffic(host.propose().write().receive(3, ack(3)))).toEqual([]);
});

test('a follower that accepts its first append after the commit hears of the commit then', () => {
  const host = new Host().elect().flush().write();
  expect(traffic(host.receive(3, ack(1)))).toEqual([]);
  expect(host.receive(2, ack(1)).take(2)).toEqual([sent(2, 2, append(1, 2, [], 1))]);
});

test('an acknowledgment counts whichever append it answers, but never moves back or beyond the log', () => {
  const host = leader().propose().propose().propose();
  expect([3, 2, 5].map((index) => host.receive(2, ack(index)).raft.matchIndex(2))).toEqual([3, 3, 3]);
  expect(traffic(host)).toEqual(['3+1']);
});

test.each([
  [4, 3, '4+3'],
  [5, 4, '4+3'],
  [5, 2, '2+5'],
  [1, 1, '1+6'],
  [0, 0, '0+7'],
])('a hint at %i in term %i leads to the append %s', (index, term, expected) => {
  expect(
    traffic(
      new Host({ log: [1, 1, 3, 3, 5, 5] })
        .elect()
        .flush()
        .receive(2, refusal(6, index, term)),
    ),
  ).toEqual([expected]);
});

test('several refusals cause one retransmission, which starts after the acknowledged entries and travels alone', () => {
  const host = leader().propose().flush().propose().flush().propose().flush();
  expect([2, 3, 2, 4].map((index) => traffic(host.receive(2, refusal(index, 0, 0))))).toEqual([['1+3'], [], [], []]);
  expect(traffic(host.receive(2, ack(1)).propose())).toEqual([]);
  expect(traffic(host.receive(2, ack(4)))).toEqual(['4+1']);
});

test('a refusal of acknowledged entries, or one without a whole hint, changes nothing', () => {
  const host = leader()
    .propose()
    .flush()
    .propose()
    .flush()
    .receive(2, refusal(1, 0, 0));
  for (const hint of [{}, { hintIndex: 1 }, { hintTerm: 2 }]) host.receive(2, { type: 'appendReply', success: false, index: 2, ...hint });
  expect([traffic(host.propose()), host.raft.matchIndex(2)]).toEqual([['3+1'], 1]);
});

test('a lost append is found by the check after a heartbeat', () => {
  for (const host of [leader().propose().flush(), new Host({ log: [1] }).elect().flush()]) {
    expect(host.receive(2, heartbeatReply()).take()).toEqual([sent(2, 2, append(2, 2, [], host.raft.commit))]);
    expect(traffic(host.receive(2, refusal(2, 1, host.terms[0]!)))).toEqual(['1+1']);
  }
});

test.each([
  [2, 1, '2+2'],
  [1, 1, 'snapshot'],
])('with entries up to 2 compacted, a follower that has %i of term %i gets %s', (index, term, expected) => {
  const host = new Host({ base: [2, 1], log: [1] })
    .elect()
    .flush()
    .receive(2, refusal(3, index, term));
  expect([host.snapshotsTaken, traffic(host)]).toEqual([0, [expected]]);
});

test('a snapshot is repeated only if the check after it is refused', () => {
  const host = compacted();
  expect(host.receive(2, refusal(2, 0, 0)).take()).toEqual([sent(2, 2, snapshot(3, 2))]);
  expect(
    traffic(
      host
        .receive(2, refusal(2, 0, 0))
        .receive(2, refusal(3, 0, 0))
        .propose(),
    ),
  ).toEqual([]);
  expect(traffic(host.receive(2, heartbeatReply()))).toEqual(['3+0']);
  expect(traffic(host.receive(2, refusal(3, 0, 0)))).toEqual(['snapshot']);
  expect([traffic(host.receive(2, ack(3))), host.snapshotsTaken]).toEqual([['3+1'], 2]);
});

test("a repeated refusal of the last append doesn't repeat the snapshot", () => {
  const host = new Host({ log: [1, 1, 1] })
    .elect()
    .replicateTo(3)
    .receive(2, refusal(3, 2, 1))
    .flush()
    .compact(4);
  host.receive(2, heartbeatReply()).flush();
  expect([traffic(host.receive(2, refusal(4, 2, 1))), traffic(host.receive(2, refusal(2, 1, 1)))]).toEqual([['snapshot'], []]);
});

test("more compaction doesn't cause a second snapshot while the first is being written", () => {
  const host = compacted()
    .receive(2, refusal(2, 0, 0))
    .propose()
    .replicateTo(3)
    .compact(4);
  expect(host.receive(2, heartbeatReply()).take()).toEqual([sent(2, 2, append(3, 2, [], 4))]);
  expect(host.receive(2, ack(3)).take()).toEqual([sent(2, 2, snapshot(4, 2))]);
  expect(traffic(host.propose())).toEqual([]);
});

test('a follower that acknowledges more than it was last sent still hears of the commit', () => {
  const host = compacted()
    .propose()
    .write()
    .receive(3, ack(4))
    .receive(2, refusal(2, 0, 0))
    .flush();
  expect(traffic(host.receive(2, ack(4)))).toEqual(['4+0']);
});

test('a silent member gets its snapshot only when it answers again', () => {
  const host = leader({ voters: [1], learners: [2] })
    .propose()
    .replicateTo(2)
    .tick(10)
    .flush()
    .propose()
    .write()
    .apply()
    .compact(3);
  expect([traffic(host), host.snapshotsTaken]).toEqual([[], 0]);
  expect([traffic(host.receive(2, heartbeatReply())), traffic(host)]).toEqual([['snapshot'], []]);
});

test('a silent member gets no empty append at a compacted position', () => {
  const host = leader().propose().flush().receive(2, ack(2)).tick(10).flush();
  expect(traffic(host.propose().write().receive(3, ack(3)).apply().compact(3))).toEqual([]);
});

test("a refusal that answers no outstanding append doesn't stop the pipeline", () => {
  const host = leader()
    .propose()
    .propose()
    .flush()
    .receive(2, refusal(2, 1, 2));
  expect(host.propose().take(2)).toEqual([sent(2, 2, append(3, 2, [2], 1))]);
});

test.each([
  { last: 'append', hint: refusal(4, 2, 1), check: append(3, 2, [], 5) },
  { last: 'snapshot', hint: refusal(4, 0, 0), check: append(2, 1, [], 5) },
])('a check names the older term that the last $last ended in, even after compaction', ({ hint, check }) => {
  const host = new Host({ base: [2, 1], term: 2, maxAppendLength: 1 });
  const stored = entries(2, [2, 2]).map((entry) => ({ ...entry, data: 'a' }));
  host.receive(3, { ...append(2, 1), entries: stored }).elect();
  host.flush().receive(2, hint).replicateTo(3).compact(5);
  const nextCheck = () => host.receive(2, heartbeatReply()).take(2);
  expect([nextCheck(), nextCheck()]).toEqual([[sent(2, 3, check)], [sent(2, 3, check)]]);
});

test("a follower that's behind also gets an empty append when it answers a read's heartbeat", () => {
  expect(traffic(leader().propose().read('a').flush().receive(2, heartbeatReply(1)))).toEqual(['2+0']);
});

test("an entry over the size limit doesn't share an append with an empty one", () => {
  expect(traffic(leader({ maxAppendLength: 2 }).propose().propose('long'))).toEqual(['1+1', '2+1']);
});

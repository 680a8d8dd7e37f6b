import { expect, test } from 'vitest';
import { ack, append, change, heartbeat, Host, leader, sent, snapshot } from './cluster.ts';

/** An append of a whole log, in which each entry with data is a change. */
function changes(commit: number, ...data: string[]) {
  const log = data.map((data, offset) => ({ index: offset + 1, term: 1, kind: data ? 'conf' : 'normal', data }) as const);
  return { ...append(0, 0, [], commit), entries: log };
}

test("a change takes effect when it's applied, and only the new member gets an append then", () => {
  const host = leader()
    .propose(change([1, 2, 3], [4]), 'conf')
    .write()
    .receive(2, ack(2));
  expect([host.take(4), host.raft.configuration.learners]).toEqual([[], []]);
  expect(host.apply().compact(2).take()).toEqual([sent(4, 2, append(2, 2, [], 2))]);
  expect([host.raft.matchIndex(2), host.raft.matchIndex(4), host.propose().take(4)]).toEqual([2, 0, []]);
});

test('a refused change leaves the configuration as it was', () => {
  expect(leader().propose('', 'conf').replicateTo(2).raft).toMatchObject({ applied: 2, configuration: { voters: [1, 2, 3] } });
});

test('a leader keeps sending to a member until it applies its removal', () => {
  const host = leader()
    .propose(change([1, 2]), 'conf')
    .flush()
    .write()
    .receive(2, ack(2));
  expect(host.take(3)).toEqual([sent(3, 2, append(2, 2, [], 2))]);
  expect([host.apply().propose().tick().take(3), host.raft.matchIndex(3)]).toEqual([[], 0]);
});

test('a removed leader keeps sending, but no longer counts itself', () => {
  const host = leader({ checkQuorum: true })
    .tick(10)
    .propose(change([2, 3]), 'conf')
    .propose()
    .write()
    .receive(2, ack(2))
    .apply()
    .flush();
  expect(host.receive(2, ack(3)).tick().take()).toEqual([sent(2, 2, heartbeat(2)), sent(3, 2, heartbeat(1))]);
  // Only one of the two voters has answered in this election period.
  expect([host.tick(8).raft.role, host.tick().raft.role]).toEqual(['leader', 'follower']);
  expect(host.tick(40).raft).toMatchObject({ role: 'follower', term: 2 });
});

test('a removed leader commits what a majority of the remaining voters has', () => {
  const host = leader().propose(change([2, 3]), 'conf');
  host.propose().write().receive(2, ack(2)).apply();
  expect([2, 3].map((id) => host.receive(id, ack(3)).raft.commit)).toEqual([2, 3]);
});

test('a new voter has until the end of the next election period to answer', () => {
  const host = leader({ voters: [1], checkQuorum: true })
    .tick(9)
    .propose(change([1, 2]), 'conf')
    .replicateTo();
  expect([host.tick(10).raft.role, host.tick().raft.role]).toEqual(['leader', 'follower']);
});

test.each([changes(1, change([1, 2])), changes(2, change([1, 2]), ''), changes(2, '', change([1, 2])), snapshot(5, 1)])(
  'a member campaigns only after applying a committed change or a snapshot (%#)',
  (body) => {
    const host = new Host().receive(2, body).tick(10).startWrite().campaign().receive(2, { type: 'timeoutNow' });
    expect([host.events, host.raft.ticksWaited]).toEqual([[], 0]);
    expect(host.write().apply().campaign().raft.role).toBe('candidate');
  },
);

test('a committed change still delays the campaign after a restart', () => {
  const host = new Host()
    .receive(2, changes(1, change([1, 2])))
    .write()
    .apply();
  host.restart();
  expect(host.campaign().raft.role).toBe('follower');
});

test("an uncommitted change or an unapplied command doesn't delay a campaign", () => {
  expect(new Host().receive(2, changes(1, '', change([1, 2]))).campaign().raft.role).toBe('candidate');
});

test('a joining member becomes a learner and then a follower', () => {
  const host = new Host({ voters: [] }).receive(2, changes(1, change([2]), change([2], [1]), change([1, 2]))).write();
  expect([1, 2, 2, 3, 3].map((commit) => host.receive(2, heartbeat(commit)).apply().raft.role)).toEqual([
    'follower',
    'learner',
    'learner',
    'follower',
    'follower',
  ]);
  expect([host.events, host.draws]).toEqual([['ADDED_AS_LEARNER 1', 'PROMOTED 1'], 3]);
});

test("applying a learner's addition and promotion in one call causes no event", () => {
  expect(
    new Host({ voters: [] })
      .receive(2, changes(2, change([2], [1]), change([1, 2])))
      .write()
      .apply().events,
  ).toEqual([]);
});

test("a removed learner isn't promoted", () => {
  expect(
    new Host({ voters: [2], learners: [1] })
      .receive(2, changes(1, change([2])))
      .write()
      .apply().raft.role,
  ).toBe('learner');
});

test('a snapshot can add and promote a learner', () => {
  const host = new Host({ voters: [] });
  expect([snapshot(3, 1, [2], [1]), snapshot(5, 1, [1, 2])].map((body) => host.receive(2, body).write().raft.role)).toEqual([
    'learner',
    'follower',
  ]);
});

test('a promoted learner keeps its leader, and still acknowledges the write', () => {
  const host = new Host({ voters: [2], learners: [1] })
    .receive(2, changes(1, change([1, 2])))
    .write()
    .apply();
  expect([host.raft.role, host.raft.leader, host.take()]).toEqual(['follower', 2, [sent(2, 1, ack(1))]]);
});

test("a new member's first append starts at the end of the log, even if that isn't written", () => {
  const host = leader()
    .propose(change([1, 2, 3, 4]), 'conf')
    .write()
    .propose()
    .receive(2, ack(2))
    .apply();
  expect(host.take(4)).toEqual([sent(4, 2, append(3, 2, [], 2))]);
});

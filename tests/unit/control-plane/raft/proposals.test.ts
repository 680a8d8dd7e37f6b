import { expect, test } from 'vitest';
import { ack, change, entries, heartbeat, Host, leader, sent } from './cluster.ts';

const forwarded = {
  type: 'propose',
  entries: [
    { kind: 'conf', data: 'a' },
    { kind: 'conf', data: 'b' },
    { kind: 'normal', data: 'c' },
  ],
} as const;

test('a leader appends a proposal in its term', () => {
  const { raft } = leader({ term: 4 });
  expect([raft.propose('normal', 'a'), raft.entryAt(2)]).toEqual(['accepted', { index: 2, term: 5, kind: 'normal', data: 'a' }]);
});

test.each([{}, { voters: [2, 3], learners: [1] }])(
  'a member forwards proposals once it knows a leader, and keeps their sender (%j)',
  (options) => {
    const host = new Host(options).receive(3, forwarded, 0);
    expect([host.raft.propose('normal', 'a'), host.take()]).toEqual(['no-leader', []]);
    expect(host.receive(2, heartbeat()).flush().raft.propose('conf', 'a')).toBe('accepted');
    expect(host.take()).toEqual([sent(2, 0, { type: 'propose', entries: [{ kind: 'conf', data: 'a' }] })]);
    expect(host.receive(3, forwarded, 0).take()).toEqual([{ ...sent(2, 0, forwarded), from: 3 }]);
    expect(host.raft.lastIndex).toBe(0);
  },
);

test('the second change in a forwarded batch becomes an empty entry', () => {
  const { raft } = leader().receive(2, forwarded, 0);
  expect([2, 3, 4].map((index) => raft.entryAt(index))).toMatchObject([forwarded.entries[0], ...entries(2, [2]), forwarded.entries[2]]);
});

test('a change becomes an empty entry unless the entries of earlier terms and the previous change are applied', () => {
  const attempt = (host: Host) => host.propose('', 'conf').raft.entryAt(host.raft.lastIndex)?.kind;
  const host = new Host({ log: [1], commit: 1 }).elect();
  expect([attempt(host), attempt(host.apply()), attempt(host)]).toEqual(['normal', 'conf', 'normal']);
  host.write().receive(2, ack(3)).apply().receive(2, ack(4));
  expect([attempt(host), attempt(host.apply())]).toEqual(['normal', 'conf']);
  expect(attempt(new Host({ log: [1, 1], commit: 1 }).apply().elect())).toBe('normal');
});

test('a transferring or removed leader refuses local and forwarded proposals', () => {
  const hosts = {
    transferring: leader().propose().transfer(2),
    removed: leader()
      .propose(change([2, 3]), 'conf')
      .replicateTo(2),
  };
  for (const [outcome, host] of Object.entries(hosts)) {
    expect([host.raft.propose('normal', 'a'), host.receive(2, forwarded, 0).raft.lastIndex]).toEqual([outcome, 2]);
  }
});

test('a leader that has applied entries of its own term accepts a change', () => {
  expect(leader().propose().replicateTo(2).propose('a', 'conf').raft.entryAt(3)?.kind).toBe('conf');
});

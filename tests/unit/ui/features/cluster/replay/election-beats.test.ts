import { expect, test } from 'vitest';
import type { ElectionBeat } from '../../../../../../src/ui/features/cluster/replay/election-beats.ts';
import { beatsOf, delivered, election, firstWrite, heard, sent, silence, victory } from './fixtures.ts';

const idsOf = (beats: readonly ElectionBeat[]): string => beats.map(({ id }) => id).join(' ');
const arrowsOf = ({ arrows }: ElectionBeat): string[] =>
  arrows.map(({ from, to, label, hasFailed }) => `${from}>${to} ${label}${hasFailed ? '!' : ''}`.replaceAll('/etcd', ''));

test('an ordinary election has four steps, from the silence to the first committed entry', () => {
  const beats = beatsOf([...silence(), ...victory()]);
  expect(beats.map(({ id, term, text }) => [id, term, text])).toEqual([
    ['silence', 2, 'The etcd leader, **a**, has lost power, so its heartbeats stop.'],
    ['asks', 3, 'Each follower waits a random time, and **b** is done first, so it becomes a candidate and asks for votes.'],
    ['wins', 3, '**b** has 2 of 3 votes, counting its own, and that majority makes it the new etcd leader.'],
    ['writes', 3, '**b** sends out its first log entry, which is committed once a majority has stored it: 2 of 3 members.'],
  ]);
  expect(beats.map(arrowsOf)).toEqual([
    ['a>b No heartbeat!', 'a>c No heartbeat!'],
    ['b>c Vote for me', 'b>a Doesn’t reach a!'],
    ['c>b Vote granted'],
    ['b>c Store this', 'c>b Stored'],
  ]);
  expect(beats.map(({ roles }) => `${roles['a']} ${roles['b']} ${roles['c']}`)).toEqual([
    'lost follower follower',
    'lost candidate follower',
    'lost leader follower',
    'lost leader follower',
  ]);
  expect(beats[2]).toMatchObject({
    actor: { target: 'b/etcd', note: 'leader: 2 of 3 votes' },
    others: [
      { target: 'a/etcd', note: 'was the leader' },
      { target: 'c/etcd', note: 'follower: has voted' },
    ],
  });
});

test.each([
  ['a', 2, 'links', 'The etcd leader, **a**, is cut off, so its heartbeats stop arriving.'],
  ['a', 2, 'process', 'The leader, etcd on **a**, has stopped running, so its heartbeats stop.'],
  ['a', 1, 'power', 'The heartbeats from the etcd leader, **a**, stop arriving.'],
  ['c', 2, 'power', 'The heartbeats from the etcd leader, **a**, stop arriving.'],
] as const)('the silence names a cause only for this leader and term: %s in term %i, %s', (machine, term, loss, text) => {
  expect(beatsOf(election(), { lost: { machine, term, held: [] }, loss })[0]!.text).toBe(text);
});

test('there is no step for a write until a majority has stored it', () => {
  expect(idsOf(beatsOf(election()))).toBe('silence asks wins');
  const write = firstWrite();
  const unconfirmed = beatsOf([...silence(), ...victory(), ...write.filter(({ machine }) => machine === 'b')]);
  expect(unconfirmed[3]!.text).toMatch(/^\*\*b\*\* sends out its first log entry,/);
  expect(beatsOf([...silence(), ...victory(), ...write])[3]!.text).toMatch(/^\*\*b\*\* sends out the next write,/);
});

test('a split vote gets its own step, and nobody is said to be first after it', () => {
  const split = [...delivered('vote b>c', 3, 1_400), ...delivered('vote c>b', 3, 1_400)];
  const beats = beatsOf([...silence(), ...split, ...victory({ term: 4, atMs: 1_800 })]);
  expect(idsOf(beats)).toBe('silence undecided asks wins writes');
  expect(beats[1]).toMatchObject({ term: 3, roles: { b: 'candidate', c: 'candidate' }, text: expect.stringMatching(/^No candidate gets/) });
  expect(arrowsOf(beats[1]!)).toEqual(['b>c Vote for me', 'c>b Vote for me']);
  expect(beats[2]).toMatchObject({ term: 4, roles: { c: 'follower' }, text: '**b** becomes a candidate and asks for votes.' });
});

test.each([
  ['b', true],
  ['c', false],
])('if the first pre-vote came from %s, the winner is said to be first: %s', (member, isFirst) => {
  const beats = beatsOf([...silence(), sent(`preVote ${member}>a`, 3, 1_400), ...victory({ atMs: 1_450 })]);
  expect([idsOf(beats), beats[1]!.text.includes('first')]).toEqual(['silence asks wins writes', isFirst]);
});

test('a handover has no silence, no timeout and no lost member', () => {
  const beats = beatsOf([...delivered('timeoutNow a>b', 2, 1_390), ...victory()]);
  expect(idsOf(beats)).toBe('handover asks wins writes');
  expect(beats.slice(0, 2).map(({ text }) => text)).toEqual([
    'The etcd leader, **a**, tells **b** to start an election right away.',
    '**b** becomes a candidate and asks for votes.',
  ]);
  expect(arrowsOf(beats[0]!)).toEqual(['a>b Take over']);
  expect(beats.map(({ roles }) => roles['a'])).toEqual(['leader', 'follower', 'follower', 'follower']);
});

test.each([
  ['preVote', 2, 'pre-candidate'],
  ['vote', 3, 'candidate'],
])('an election without a winner ends stuck, after a %s in term %i', (type, term, role) => {
  const beats = beatsOf([heard('b', 1_400), sent(`${type} b>a`, 3, 1_400), sent(`${type} b>c`, 3, 1_400)]);
  expect(idsOf(beats)).toBe('silence undecided');
  expect(beats[1]).toMatchObject({ halt: 'stuck', term, text: 'No member gets a majority of the votes, so etcd has no leader.' });
  expect([beats[1]!.roles, arrowsOf(beats[1]!)]).toEqual([{ a: 'lost', b: role }, ['b>a Doesn’t reach a!', 'b>c Doesn’t reach c!']]);
});

test('five members need three votes, and only the deciding ones are drawn', () => {
  const followers = ['c', 'd', 'e'];
  const [, , wins, writes] = beatsOf([...silence(followers), ...victory({ followers })]);
  expect([wins!.text, arrowsOf(wins!)]).toEqual([expect.stringContaining('has 3 of 5 votes'), ['c>b Vote granted', 'd>b Vote granted']]);
  expect(writes!.text).toContain('3 of 5 members');
});

test('an old leader that votes in the new term is a follower from then on', () => {
  const beats = beatsOf([...silence(), ...victory({ followers: ['a'] })]);
  expect(beats.map(({ roles }) => roles['a'])).toEqual(['lost', 'follower', 'follower', 'follower']);
});

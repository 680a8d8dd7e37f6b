import { expect, test } from 'vitest';
import type { etcdInside } from '#lab';
import {
  bestFirst,
  mergeConsistently,
  entryStateOn,
  indexesToShow,
  type MemberStates,
} from '../../../../../../src/ui/features/inspect/etcd/log-comparison.ts';

const insides = (...members: Partial<etcdInside.Member>[]): MemberStates =>
  new Map(members.map((member, at) => [String(at), { role: 'follower', term: 2, ...member } as etcdInside.Member]));

test('the rows reach back to where a member was left behind', () => {
  expect(indexesToShow(insides({ commit: 90, lastIndex: 90 }, { commit: 40, lastIndex: 45 }))).toEqual([90, 89, 45, 41, 40]);
  expect(indexesToShow(insides({ commit: 0, lastIndex: 2 }))).toEqual([2, 1]);
});

test('a leader that answered first is not behind its follower, nor ahead of the logs that are shown', () => {
  const shown = mergeConsistently(
    insides({ role: 'leader', commit: 7 }, { commit: 8 }),
    insides({ role: 'leader', commit: 12 }, { commit: 9 }),
  );
  expect([...shown.values()].map(({ commit }) => commit)).toEqual([8, 8]);
});

test('an entry is received, written, committed, and at last in the snapshot', () => {
  const entries = [5, 6, 7].map((index) => ({ index, term: 2, isOnDisk: index < 7, request: '' }));
  const member = insides({ firstIndex: 5, commit: 5, entries }).get('0')!;
  expect([8, 7, 6, 5, 4].map((index) => entryStateOn(member, index))).toEqual([
    'missing',
    'received',
    'written',
    'committed',
    'inSnapshot',
  ]);
});

test('the best informed member has the highest term, then leads, then has applied the most', () => {
  const members = insides({ term: 1, role: 'leader', applied: 9 }, { applied: 5 }, { applied: 7 }, { role: 'leader', applied: 6 });
  expect(bestFirst(members).map(({ applied }) => applied)).toEqual([6, 7, 5, 9]);
});

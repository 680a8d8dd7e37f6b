import { expect, test } from 'vitest';
import type { MachineInfo } from '#lab';
import { MachineList } from '../../../../../src/ui/state/lab/machine-list.svelte.ts';

function member(term: number, commit: number, version = '3.6.5'): MachineInfo {
  const raft = { role: 'follower', term, commit, applied: commit } as const;
  const components = [{ name: 'etcd', state: 'serving.follower', raft, facts: { raft, revision: commit, version } }];
  return { name: 'a', roles: ['etcd'], power: 'on', state: 'running', address: '10.0.0.1', zone: 'zone-a', components };
}

test('a write keeps the object of a machine and updates its figures, and a new term or version replaces it', () => {
  const list = new MachineList();
  const show = (machine: MachineInfo): MachineInfo | undefined => {
    list.buffer(machine);
    list.flush(0);
    return list.items.get('a');
  };
  const first = show(member(1, 10));
  const recorded = list.reports.get('a');
  expect(show(member(1, 11))).toBe(first);
  expect([first, recorded]).toEqual([member(1, 11), member(1, 10)]);
  const elected = show(member(2, 11));
  expect(elected).not.toBe(first);
  expect(show(member(2, 11, '3.6.6'))).not.toBe(elected);
});

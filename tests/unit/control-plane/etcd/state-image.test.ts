import { expect, it } from 'vitest';
import { ETCD } from '../../../current-release.ts';
import { decodeState, encodeState, encodeStateInChunks } from '../../../../src/control-plane/etcd/state-image.ts';
import { StateMachine } from '../../../../src/control-plane/etcd/state-machine.ts';
import { put } from './mvcc/fixtures.ts';
import { enableAuth, oneMember } from './member-bench.ts';

it('restores leases with their keys, removed members, alarms, users and the cluster version', async () => {
  const { one } = await oneMember();
  const { state } = one.member;
  await one.call('Lease/LeaseGrant', { id: 'a1', ttl: 60 });
  await one.put('a', '', 'a1');
  await enableAuth(one);
  state.membership.remove('9');
  state.setAlarm('1', 'NOSPACE', true);
  const restored = decodeState(encodeState(state));
  expect([encodeState(restored), restored.lessor.list()]).toEqual([encodeState(state), state.lessor.list()]);
  expect([restored.auth.isEnabled, restored.clusterVersion.stored, restored.membership.idOf(9)]).toEqual([true, `${ETCD.minor}.0`, '9']);
});

it('encodes a large state in chunks that later writes leave unchanged', async () => {
  const state = new StateMachine();
  for (const key of 'ab') put(state.store, key, 'x'.repeat(128 * 1024));
  const whole = encodeState(state);
  const text = await encodeStateInChunks(state, async () => put(state.store, 'b', 'later'));
  expect([text === whole, decodeState(text).store.revision, state.store.revision]).toEqual([true, 3, 5]);
});

it.each(['{"format":"other"}\n{"hash":1}', '{\n{"hash":1}'])('refuses %j even without the hash check', (text) => {
  expect(() => decodeState(text, false)).toThrow(expect.objectContaining({ name: 'SnapshotCorruptError' }));
});

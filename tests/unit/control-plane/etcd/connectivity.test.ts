import { expect, it } from 'vitest';
import { checkKeepsQuorum, timeoutCause, type ConnectivityState } from '../../../../src/control-plane/etcd/connectivity.ts';
import { etcdError } from '../../../../src/control-plane/etcd/errors.ts';
import { Membership } from '../../../../src/control-plane/etcd/membership.ts';

const NOW_MS = 10_000;
const CONNECTED_AT_MS: Record<string, number> = { up: 5_000, recent: 5_001, learner: 0 };
const peerOf = (state: string, id: number) => ({
  id: String(id),
  name: state === 'unstarted' ? '' : state,
  isLearner: state === 'learner',
  peerUrls: [],
  clientUrls: [],
});

/** The first member of a cluster whose members have these states and the IDs 1, 2 and so on. */
function memberOf(cluster: string, lead = 1): ConnectivityState {
  const states = cluster.split(' ');
  const membership = new Membership();
  states.forEach((state, at) => membership.put(peerOf(state, at + 1)));
  return {
    state: { membership },
    settings: { memberId: '1', electionMs: 1_000 },
    transport: { activeSinceMs: (id) => CONNECTED_AT_MS[states[id - 1]!] },
    raft: { leader: lead },
  };
}

it.each([
  ['self', 'add', 'unstarted', undefined],
  ['self up unstarted', 'add', 'unstarted', 'notEnoughStarted'],
  ['self up up', 'add', 'unstarted', undefined],
  ['self up recent', 'add', 'learner', 'unhealthy'],
  ['self', 'remove', 'self', 'notEnoughStarted'],
  ['self up down', 'remove', 'up', 'unhealthy'],
  ['self up up', 'remove', 'up', undefined],
  ['self up down', 'remove', 'down', undefined],
  ['self down learner', 'remove', 'learner', undefined],
  ['self down learner', 'promote', 'learner', undefined],
  ['self unstarted unstarted learner', 'promote', 'learner', 'notEnoughStarted'],
] as const)('in [%s], %s %s has the error %s', (cluster, change, state, error) => {
  const target = peerOf(state, change === 'add' ? 9 : cluster.split(' ').indexOf(state) + 1);
  const check = () => checkKeepsQuorum(memberOf(cluster), change, target, NOW_MS);
  if (error) expect(check).toThrow(etcdError(error).message);
  else expect(check).not.toThrow();
});

it.each([
  ['self down down', 1, 6_999, 'timeoutLeaderFail'],
  ['self recent down', 1, 7_000, 'timeoutConnectionLost'],
  ['self up down', 1, 5_000, 'timeout'],
  ['self up down', 2, 0, 'timeout'],
  ['self up down', 3, 0, 'timeoutConnectionLost'],
  ['self down down', 0, -Infinity, 'timeout'],
])('in [%s] with leader %d elected at %d, a proposal ends in %s', (cluster, lead, electedMs, cause) => {
  expect(timeoutCause(memberOf(cluster, lead), 5_000, electedMs)).toBe(cause);
});

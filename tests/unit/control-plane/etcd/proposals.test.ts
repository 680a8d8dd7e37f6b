import { expect, it } from 'vitest';
import type { ProposalOutcome } from '#raft';
import { Proposals } from '../../../../src/control-plane/etcd/proposals.ts';
import { settle } from '../apiserver/lab/manual-clock.ts';
import { track } from './fakes.ts';

it('fails the proposal of a removed member', async () => {
  const proposal = track(new Proposals(1_000).propose('a', 0, () => 'removed'));
  await settle();
  expect(proposal.outcome).toBe('etcdserver: server stopped');
});

it("submits a waiting proposal once, and doesn't submit one that has expired", async () => {
  const proposals = new Proposals(1_000);
  const submitted: string[] = [];
  let outcome: ProposalOutcome = 'no-leader';
  const controller = new AbortController();
  const propose = (id: string, nowMs: number) =>
    track(proposals.propose(id, nowMs, () => (submitted.push(id), outcome), controller.signal));
  const tracked = [propose('old', 0), propose('new', 1)];
  proposals.expire(1_000, () => 'timeoutConnectionLost');
  outcome = 'accepted';
  expect([proposals.submitWaiting(), proposals.submitWaiting(), submitted]).toEqual([true, false, ['old', 'new', 'new']]);
  controller.abort();
  proposals.settle('new', 'response');
  await settle();
  expect(tracked.map((each) => each.outcome)).toEqual(['context deadline exceeded', 'response']);
});

it('names the cause when a proposal that Raft has accepted times out', async () => {
  const proposals = new Proposals(1_000);
  const proposal = track(proposals.propose('a', 0, () => 'accepted'));
  proposals.expire(1_000, () => 'timeoutConnectionLost');
  await settle();
  expect(proposal.outcome).toBe('etcdserver: request timed out, possibly due to connection lost');
});

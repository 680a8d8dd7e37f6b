/** An election's recording is settled only once the members' reports have arrived, however late they are. */
import { expect, test } from 'vitest';
import { isElectionSettled, latestElection } from '../../../../../../src/ui/features/cluster/replay/election-spans.ts';
import type { Span } from '../../../../../../src/ui/model/trace/followed-request.ts';
import { firstWrite, received, sent, silence, victory } from './fixtures.ts';

/** Returns the first tenth of a second at which the recording is settled. */
function settledAtMs(spans: readonly Span[]): number | undefined {
  const times = Array.from({ length: 200 }, (_, at) => 1_500 + 100 * at);
  return times.find((nowMs) => isElectionSettled(latestElection(spans, nowMs)!, nowMs));
}

const won = [...silence(), ...victory({ atMs: 1_397 })];
const reportedBy = (name: string, spans: readonly Span[]): Span[] => spans.filter(({ machine }) => machine === name);

test('a whole recording ends soon after the first write, or without one, four seconds after the win', () => {
  expect(settledAtMs([...won, ...firstWrite(1_500)])).toBe(1_800);
  expect(settledAtMs(won)).toBe(5_400);
});

test.each([1_500, 5_300])('it waits for the follower that stored a write at %i ms, but not forever', (atMs) => {
  expect(settledAtMs([...won, ...reportedBy('b', firstWrite(atMs))])).toBe(atMs + 4_300);
});

test('it waits for the leader if a follower has responded to the client', () => {
  const [append, arrival, reply, , response] = firstWrite(1_500);
  expect(settledAtMs([...won, append!, arrival!, reply!, { ...response!, machine: 'c' }])).toBe(5_800);
});

test('it waits for a follower whose vote has arrived, although the majority is complete without it', () => {
  const request = sent('vote b>a', 3, 1_400);
  const vote = sent('voteReply a>b', 3, 1_401, { 'raft.granted': true }, request);
  const spans = [...won, request, received(vote), ...firstWrite(1_500)];
  expect(settledAtMs(spans)).toBe(5_800);
  expect(settledAtMs([...spans, vote])).toBe(1_800);
});

/** Quorum arithmetic. Raft's safety rests on one fact: any two majorities of the voters have a member in common. */
import type { Configuration, RaftId } from './types.ts';

export function isVoter({ voters }: Configuration, id: RaftId): boolean {
  return voters.includes(id);
}

/** Whether the ID belongs to a voter or a learner. */
export function isMember({ voters, learners }: Configuration, id: RaftId): boolean {
  return voters.includes(id) || learners.includes(id);
}

/** Whether more than half of the voters meet the condition. */
export function hasMajority({ voters }: Configuration, condition: (id: RaftId) => boolean): boolean {
  return voters.filter(condition).length > voters.length / 2;
}

/** Returns the highest value that more than half of the voters have reached, or 0 if there are no voters. */
export function reachedByMajority({ voters }: Configuration, valueOf: (id: RaftId) => number): number {
  const values = voters.map(valueOf);
  let highest = 0;
  for (const value of values) {
    let reachedBy = 0;
    for (const other of values) if (other >= value) reachedBy++;
    if (2 * reachedBy > values.length) highest = Math.max(highest, value);
  }
  return highest;
}

// A disk and membership entries for a Raft core that runs without etcd.

import type { Configuration, Entry, PersistentState, Snapshot, StoredState, Write } from '../../../../src/control-plane/raft/types.ts';
import type { ObservedDisk } from './raft-invariants.ts';

export class RaftDisk implements ObservedDisk {
  constructor(
    public snapshot: Snapshot,
    public state: PersistentState = { term: snapshot.term, vote: 0, commit: snapshot.index },
    public entries: readonly Entry[] = [],
  ) {}

  read(): StoredState {
    const { state, snapshot, entries } = this;
    return { ...state, commit: Math.max(state.commit, snapshot.index), snapshot, entries };
  }

  write({ state, snapshot, firstIndex, entries }: Write): void {
    if (snapshot) [this.snapshot, this.entries] = [snapshot, []];
    if (firstIndex < this.firstIndex() || firstIndex > this.lastIndex() + 1) throw new Error(`a write at ${firstIndex} is outside the log`);
    this.entries = [...this.entries.slice(0, firstIndex - this.firstIndex()), ...entries];
    this.state = state;
    if (state.commit > this.lastIndex()) throw new Error(`the stored commit index ${state.commit} is beyond the log`);
  }

  compact(snapshot: Snapshot): void {
    this.entries = this.entries.filter(({ index }) => index > snapshot.index);
    this.snapshot = snapshot;
  }

  firstIndex(): number {
    return this.snapshot.index + 1;
  }
  lastIndex(): number {
    return this.snapshot.index + this.entries.length;
  }
  term(index: number): number {
    return (this.entries[index - this.firstIndex()] ?? this.snapshot).term;
  }
}

/** Applies `v3` (a voter), `l3` (a learner) or `r3` (a removal). Like etcd, it refuses to demote a voter or to remove the last one. */
export function changedConfiguration({ voters, learners }: Configuration, change: string): Configuration | undefined {
  if (!/^[vlru]\d+$/.test(change)) throw new Error(`"${change}" isn't a change of one member`);
  const [kind, id] = [change[0], Number(change.slice(1))];
  if (kind === 'u' || (voters.includes(id) && (kind === 'l' || voters.length === 1))) return undefined;
  const list = (ids: readonly number[], own: string) =>
    [...ids.filter((other) => other !== id), ...(kind === own ? [id] : [])].sort((a, b) => a - b);
  return { voters: list(voters, 'v'), learners: list(learners, 'l') };
}

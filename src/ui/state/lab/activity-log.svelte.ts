/** The log of recent changes in the cluster, which the Details panel shows while nothing is selected. */
import type { Fact, Happening } from '../../model/happenings.ts';

const ENTRIES_MAX = 200;

export class ActivityLog {
  /** The newest entry comes first. IDs keep growing from one cluster to the next. */
  entries = $state.raw<readonly Happening[]>([]);
  #lastId = 0;

  add(facts: readonly Fact[], wallMs: number, isBoot: boolean): void {
    const added = facts.map((fact) => ({ ...fact, id: ++this.#lastId, wallMs, isBoot }));
    this.entries = [...added.reverse(), ...this.entries].slice(0, ENTRIES_MAX);
  }

  clear(): void {
    this.entries = [];
  }
}

/** The machines of the cluster as the page shows them. Their reports are buffered, so that a burst of them costs one update. */
import { SvelteMap } from 'svelte/reactivity';
import type { ComponentInfo, MachineInfo } from '#lab';
import { changedParts, componentOf, withRunningRole } from '#diagnoses';
import { happenings, type Fact } from '../../model/happenings.ts';
import { KeyedBuffer } from '../updates/keyed-buffer.ts';
import { SinceTimes } from '../../model/since-times.ts';

/** Serializes a machine without its etcd member's indexes and revision, which change with every write. */
const outlineOf = (machine: MachineInfo): string =>
  JSON.stringify({
    ...machine,
    components: machine.components.map((each) =>
      each.raft ? { ...each, raft: [each.raft.role, each.raft.term], facts: { ...each.facts, raft: 0, revision: 0 } } : each,
    ),
  });

export class MachineList {
  /**
   * The machines, by name. An entry isn't replaced when only etcd's indexes and counters change, which avoids redrawing everything that
   * shows the machine.
   */
  readonly items = new SvelteMap<string, MachineInfo>();
  /** The last applied report of each machine, as plain data. */
  readonly reports = new SvelteMap<string, MachineInfo>();
  /** When a machine (`name`) or a component (`name/component`) was first seen in its current state, on the lab's wall clock. */
  readonly since = new SvelteMap<string, number>();
  readonly times = new SinceTimes();
  readonly pending = new KeyedBuffer<MachineInfo>();

  /** Buffers a machine's report and returns its previous one. */
  buffer(machine: MachineInfo): MachineInfo | undefined {
    const previous = this.pending.get(machine.name) ?? this.reports.get(machine.name);
    this.pending.set(machine.name, withRunningRole(machine));
    return previous;
  }

  /** Applies the buffered reports and returns what has changed. */
  flush(nowMs: number, isResuming = false): Fact[] {
    this.times.advance(nowMs, isResuming);
    return [...this.pending.take()].flatMap(([name, machine]) => {
      const previous = this.reports.get(name);
      this.reports.set(name, machine);
      if (previous && outlineOf(previous) === outlineOf(machine)) return [];
      for (const part of changedParts(previous, machine)) {
        const { state } = componentOf(machine, part.slice(name.length + 1)) ?? machine;
        this.since.set(part, this.times.note(part, state, nowMs));
      }
      this.items.set(name, { ...machine, components: machine.components.map((each) => this.#withLiveCounters(name, each)) });
      return happenings(previous, machine);
    });
  }

  remove(name: string): void {
    this.items.delete(name);
    this.reports.delete(name);
  }

  clear(): void {
    this.reports.clear();
    this.items.clear();
    this.since.clear();
    this.pending.take();
  }

  #withLiveCounters(machine: string, component: ComponentInfo): ComponentInfo {
    const { name, raft } = component;
    if (!raft) return component;
    const latest = (): ComponentInfo => componentOf(this.reports.get(machine), name) ?? component;
    return {
      ...component,
      raft: {
        ...raft,
        get commit() {
          return (latest().raft ?? raft).commit;
        },
        get applied() {
          return (latest().raft ?? raft).applied;
        },
      },
      facts: {
        ...component.facts,
        get raft() {
          return latest().facts?.raft;
        },
        get revision() {
          return latest().facts?.revision;
        },
      },
    };
  }
}

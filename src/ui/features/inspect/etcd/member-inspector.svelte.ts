/** Reads the etcd members' internal state over the management channel, which works while paused and without a quorum. */
import type { etcdInside, Lab } from '#lab';
import { mergeConsistently, indexesToShow, type MemberStates } from './log-comparison.ts';

async function inspect(lab: Lab, machines: readonly string[], question: etcdInside.Question): Promise<MemberStates> {
  const answers = await Promise.all(machines.map((name) => lab.machines.inspect(name, 'etcd', question)));
  return new Map(machines.flatMap((name, at) => (answers[at] ? [[name, answers[at] as etcdInside.Member] as const] : [])));
}

const noMembers = (): MemberStates => new Map();

export class MemberInspector {
  members = $state.raw<MemberStates>(noMembers());
  /** The indexes of the fetched log entries, newest first. */
  indexes = $state.raw<readonly number[]>([]);
  failure = $state.raw<unknown>();
  #begun = 0;
  #shown = 0;

  /** Reads the members' state. Calls may overlap, because a machine that loses power may never respond. Outdated results are dropped. */
  async refresh(lab: Lab, machines: readonly string[]): Promise<void> {
    const refresh = ++this.#begun;
    try {
      const first = await inspect(lab, machines, {});
      const indexes = indexesToShow(first);
      const second = await inspect(lab, machines, { indexes });
      if (refresh < this.#shown) return;
      this.#shown = refresh;
      this.members = mergeConsistently(first, second);
      this.indexes = indexes;
      this.failure = undefined;
    } catch (error) {
      if (refresh === this.#begun) this.failure = error;
    }
  }
}

/** What the members tell of their insides, over the management channel: so also while time stands still, and without a quorum. */
import type { etcdInside, Lab } from '#lab';
import { asOneMoment, indexesToShow, type Insides } from './side-by-side.ts';

async function inspect(lab: Lab, machines: readonly string[], question: etcdInside.Question): Promise<Insides> {
  const answers = await Promise.all(machines.map((name) => lab.machines.inspect(name, 'etcd', question)));
  return new Map(machines.flatMap((name, at) => (answers[at] ? [[name, answers[at] as etcdInside.Member] as const] : [])));
}

const nobody = (): Insides => new Map();

/** The newest look at all members. */
export class MemberInsides {
  members = $state.raw<Insides>(nobody());
  /** Of the entries that they have told, newest first. */
  indexes = $state.raw<readonly number[]>([]);
  /** Why the last look failed. */
  failure = $state.raw<unknown>();
  #begun = 0;
  #shown = 0;

  /** Looks anew. No look waits for another: a machine that loses its power may never answer. */
  async refresh(lab: Lab, machines: readonly string[]): Promise<void> {
    const refresh = ++this.#begun;
    try {
      const first = await inspect(lab, machines, {});
      const indexes = indexesToShow(first);
      const second = await inspect(lab, machines, { indexes });
      if (refresh < this.#shown) return;
      this.#shown = refresh;
      this.members = asOneMoment(first, second);
      this.indexes = indexes;
      this.failure = undefined;
    } catch (error) {
      if (refresh === this.#begun) this.failure = error;
    }
  }
}

/** "Until next": time runs until the next election, fault or event, and then pauses. */
import type { LabEvents } from '#lab';
import type { Fact } from '../../model/happenings.ts';

/** Time can run until a new etcd term starts, a fault begins, or a Kubernetes Event is written. */
export const AWAITABLE = ['election', 'fault', 'event'] as const;
export type Awaitable = (typeof AWAITABLE)[number];

/** Watches the lab's events, and pauses once. */
export class UntilNext {
  awaited = $state<Awaitable | undefined>(undefined);
  /** The kind of event that paused time. It's cleared when time resumes. */
  reached = $state<Awaitable | undefined>(undefined);
  #termBefore = 0;
  readonly #pause: () => void;

  constructor(pause: () => void) {
    this.#pause = pause;
  }

  forgetReached(): void {
    this.reached = undefined;
  }

  /** Starts waiting, or cancels the wait with undefined. `term` is etcd's highest so far. */
  wait(awaited: Awaitable | undefined, term = 0): void {
    this.awaited = awaited;
    this.reached = undefined;
    this.#termBefore = term;
  }

  onTerm(term: number): void {
    if (term > this.#termBefore) this.#reach('election');
  }

  onFacts(facts: readonly Fact[]): void {
    if (facts.some(({ lane, isOver }) => lane === 'fault' && !isOver)) this.#reach('fault');
  }

  onSpan({ component, attributes }: Pick<LabEvents['span'], 'component' | 'attributes'>): void {
    if (component !== 'kube-apiserver' || attributes['k8s.resource'] !== 'events') return;
    // Count patches too, because a repeated Event is recorded by patching its count.
    const isWritten = ['create', 'patch'].includes(String(attributes['k8s.verb']));
    if (isWritten && Number(attributes['http.response.status_code']) < 300) this.#reach('event');
  }

  #reach(occurred: Awaitable): void {
    if (occurred !== this.awaited) return;
    this.awaited = undefined;
    this.reached = occurred;
    this.#pause();
  }
}

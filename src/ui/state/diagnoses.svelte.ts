/** Gives a component the diagnoses of the live cluster, unless the learner is supposed to predict or find the cause. */
import { diagnoseSubject, latestProblem, type Diagnosis, type Facts, type Kind, type Subject } from '#diagnoses';
import type { Views } from './context.ts';
import { LiveFacts } from './lab/live-facts.svelte.ts';
import { withholdsDiagnoses } from './neutral.ts';

interface Diagnoses {
  /** Calls `read` with the facts, unless diagnoses are withheld. */
  from<T>(read: (facts: Facts) => T): T | undefined;
  of(subject: Subject): Diagnosis[];
  latest(kinds?: readonly Kind[]): Diagnosis | undefined;
}

const factsByLab = new WeakMap<Views['lab'], LiveFacts>();

/** Returns reactive diagnoses of the live cluster. Call it during component initialization. */
export function followDiagnoses({ lab, learning }: Pick<Views, 'lab' | 'learning'>): Diagnoses {
  const facts = factsByLab.get(lab) ?? new LiveFacts(lab);
  factsByLab.set(lab, facts);
  $effect.pre(() => facts.retain());
  $effect(() => facts.sweep(lab.nowMs));
  const isWithheld = $derived(lab.isStarting || withholdsDiagnoses(learning));
  const from: Diagnoses['from'] = (read) => (isWithheld ? undefined : read(facts));
  return {
    from,
    of: (subject) => from(() => diagnoseSubject(subject, facts)) ?? [],
    latest: (kinds) => from(() => latestProblem(facts, kinds)),
  };
}

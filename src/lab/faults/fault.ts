/**
 * The definition of a fault: its labels, its action and its remedy. The page, scripts and randomized simulations all use it. Each fault has
 * its own file and an entry in index.ts.
 */
import type { ComponentInfo, FaultPlace, Lab, LabFault, MachineInfo } from '../api/lab.ts';
import type { FaultName } from '../api/names.ts';

/** The state of a fault's target, which `isPossible` checks. */
export interface FaultContext {
  readonly machine?: MachineInfo | undefined;
  readonly component?: ComponentInfo | undefined;
  /** The names of all machines. */
  readonly machines: readonly string[];
  readonly faults: readonly LabFault[];
}

/** A text in each of the page's languages. Adding a language here makes the compiler require it in every fault. */
export interface InEachLanguage<Words> {
  readonly en: Words;
  readonly de: Words;
}

interface ActionTexts {
  /** The button label. */
  readonly title: string;
  /** A short description of the effect. */
  readonly does: string;
}

/** An action that injects or clears a fault. */
export interface FaultAction {
  readonly texts: InEachLanguage<ActionTexts>;
  readonly isDestructive?: boolean;
  isPossible(context: FaultContext): boolean;
  act(lab: Lab, place: FaultPlace): Promise<void>;
}

/** A simulation's seeded random number generator. */
export interface SeededRandom {
  next(): number;
  below(limit: number): number;
}

export interface Fault extends FaultAction {
  /** The fault's name for `lab.faults.begin`. */
  readonly name: FaultName;
  /** The kind of target. `links` means all of a machine's links, or only the one to `other`. */
  readonly of: 'machine' | 'component' | 'links' | 'disk' | 'clock' | 'cluster';
  /** The largest `latencyMs` that the fault accepts. If unset, it doesn't accept that option. */
  readonly maxLatencyMs?: number;
  /** The labels for applying the fault to a single link, if that's possible. */
  readonly onLink?: InEachLanguage<ActionTexts>;
  /** Returns a status label for a matching entry in `lab.faults.list()`, such as `+300 ms` or `disk full`. */
  describe?(present: LabFault): InEachLanguage<string> | undefined;
  /** The action that clears the fault. It's undefined if the cluster recovers by itself. */
  readonly remedy?: FaultAction;
  /** Injects the fault in a randomized simulation, and returns a function that clears it. Simulations skip faults without it. */
  draw?(lab: Lab, place: Required<Pick<FaultPlace, 'machine' | 'other'>> & FaultPlace, rng: SeededRandom): Promise<() => Promise<void>>;
}

/**
 * The definition of a fault: its name, its action and its remedy. The page, scripts and randomized simulations all use it. Each fault has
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

type RemedyName =
  | 'power-on'
  | 'thaw-machine'
  | 'start'
  | 'thaw'
  | 'restore-network'
  | 'repair-disk'
  | 'correct-clock'
  | 'renew-certificates'
  | 'remove-noisy-client';

/** Names an action's label and description in `src/texts/en/fault-actions.ts`. */
type ActionName = FaultName | RemedyName | 'cut-link' | 'cut-link-one-way';

/** An action that injects or clears a fault. */
export interface FaultAction {
  readonly name: ActionName;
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
  /** The name of the action on a single link, if the fault can be applied to one. */
  readonly onLink?: ActionName;
  /** The action that clears the fault. It's undefined if the cluster recovers by itself. */
  readonly remedy?: FaultAction;
  /** Injects the fault in a randomized simulation, and returns a function that clears it. Simulations skip faults without it. */
  draw?(lab: Lab, place: Required<Pick<FaultPlace, 'machine' | 'other'>> & FaultPlace, rng: SeededRandom): Promise<() => Promise<void>>;
}

/** What the coach can say, as data. The page puts it into words. */
import type { Play } from '../file/lesson.ts';

/** The one thing that the coach offers to do. Steps count from 0. */
export type Fix =
  | { readonly do: 'reset'; readonly step: number }
  | { readonly do: 'power-on' | 'unfreeze' | 'start' | 'delete' | 'fast-forward'; readonly play: Play }
  /** Runs the command in the learner's shell. */
  | { readonly do: 'run'; readonly line: string }
  | { readonly do: 'act' | 'hint' | 'resume' | 'predict' };

/** A way in which the cluster has left the step's path. */
export type Departure = { readonly fix: Fix } & (
  | {
      readonly kind: 'machine';
      readonly machine: string;
      readonly state: 'off' | 'frozen' | 'removed';
      /** The machines that the step takes down. */
      readonly wanted: readonly string[];
      /** It's set if etcd has no quorum. */
      readonly etcd?: { readonly running: number; readonly members: number };
    }
  | { readonly kind: 'machine-back'; readonly machine: string }
  | { readonly kind: 'component'; readonly machine: string; readonly component: string; readonly state: 'frozen' | 'stopped' }
  | { readonly kind: 'fault'; readonly of: 'link' | 'disk' | 'clock' | 'certificates'; readonly machine: string }
  | { readonly kind: 'deleted'; readonly resource: string; readonly name: string }
  /** With `namespace`, the name is right, but the lesson doesn't use that namespace. */
  | { readonly kind: 'misnamed'; readonly resource: string; readonly name: string; readonly wanted: string; readonly namespace?: string }
);

export type FailureReason =
  'no-command' | 'usage' | 'not-found' | 'exists' | 'unreachable' | 'closed-port' | 'forbidden' | 'invalid' | 'silent' | 'other';

export type Advice =
  | Departure
  /** The check's Found and Expected name the mistake. `name` is the object that the fix deletes, and `pod` is `namespace/name`. */
  | { readonly kind: 'mismatch'; readonly check: string; readonly name: string; readonly pod?: string; readonly fix: Fix }
  /** A command has failed because it ran behind `login`, such as `ssh worker-1`. */
  | { readonly kind: 'elsewhere'; readonly login: string; readonly fix: Fix }
  /** A command such as `kubectl delete` has succeeded, but its selector matched no object. Without `-n`, `namespace` is empty. */
  | { readonly kind: 'no-match'; readonly verb: string; readonly selector: string; readonly namespace: string; readonly fix: Fix }
  | { readonly kind: 'spoiled'; readonly check: string; readonly fix: Fix }
  | {
      readonly kind: 'failed';
      readonly line: string;
      readonly exitCode: number;
      readonly reason: FailureReason;
      /** The command or object that the error names, or nothing. */
      readonly name: string;
      /** How the command that the fix runs relates to the one that failed. */
      readonly instead?: 'similar' | 'earlier';
      readonly fix: Fix;
    }
  /** `check` is the first one that is still open, or nothing. */
  | { readonly kind: 'idle'; readonly check: string; readonly fix: Fix };

/** A command that has ended in one of the learner's terminals. */
export interface FinishedCommand {
  readonly line: string;
  readonly exitCode: number;
  readonly output: string;
  /** This is the command that opened its shell, unless it ran on the workstation. */
  readonly login?: string | undefined;
}

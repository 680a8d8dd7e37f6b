/** The types that kubectl's commands share. */
import type { FlagSpec, Flags, Versioned } from './flags.ts';
import type { Session } from './session.ts';

/**
 * The kind of Tab completion for a command's arguments. `resources` completes types and names, and an array limits that to the listed
 * types. `pods` includes workloads that select pods. `files` and `none` leave completion to the shell.
 */
export type Completes =
  | readonly string[]
  | 'resources'
  | 'types'
  | 'pods'
  | 'pod-containers'
  | 'pod-ports'
  | 'nodes'
  | 'contexts'
  | 'clusters'
  | 'users'
  | 'shells'
  | 'files'
  | 'none';

/** A running command. */
export interface Invocation {
  readonly session: Session;
  readonly flags: Flags;
  readonly args: readonly string[];
  /** The number of `args` before `--`, or -1 if there's no `--`. */
  readonly dashAt: number;
  /** The full command name, such as `kubectl create deployment`. */
  readonly path: string;
  readonly command: Command;
}

export interface Command extends Versioned<Command> {
  readonly name: string;
  readonly aliases?: readonly string[];
  /** Unknown words for which kubectl suggests this command. */
  readonly suggestFor?: readonly string[];
  /** One line, as `kubectl --help` lists it. */
  readonly short: string;
  /** Longer help. Default: `short`. */
  readonly long?: string;
  /** The text after the command's name in the usage line, such as `-f FILENAME [options]`. */
  readonly usage?: string;
  readonly examples?: string;
  readonly group?: string;
  /** The behavior of a group that's run without a subcommand. By default, it prints its help to standard error and exits with 1. */
  readonly alone?: { readonly onStdout: boolean; readonly exitCode: number };
  readonly flags?: readonly FlagSpec[];
  readonly commands?: readonly Command[];
  readonly completes?: Completes;
  /** Returns the exit code, or nothing for 0. A command without `run` only prints its help. */
  run?(invocation: Invocation): Promise<number | void>;
}

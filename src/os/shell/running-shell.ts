/** The interfaces between the interpreter, word expansion and the builtins. interpreter.ts implements RunningShell. */
import type { ByteWriter, Child, Files, Process, Random, Terminal } from '#host';
import type {
  AndOr,
  CommandExpansionPart,
  CommandNode,
  CompoundCommand,
  CompoundList,
  PipelineNode,
  ProcessSubstitutionPart,
  Redirected,
  Redirection,
  Statement,
} from 'unbash';
import type { DialectMessage } from './dialect.ts';
import type { Descriptors } from './io.ts';
import type { Job } from './jobs.ts';
import type { Pace } from './pace.ts';
import type { Executable, LookupContext, Programs } from './program.ts';
import type { Stack } from './resume/stack.ts';
import type { Script, ShellState } from './state.ts';

/**
 * A piece of a word during expansion. `splits` marks the result of an unquoted expansion, which is subject to field splitting. `breakAfter`
 * marks where "$@" ends a field.
 */
export interface Piece {
  readonly text: string;
  readonly quoted: boolean;
  readonly splits: boolean;
  readonly breakAfter?: boolean;
  /** Replaces the field break in contexts that don't split fields. The default is a space. */
  readonly separator?: string;
}

export interface Expander extends Pick<ExecutionContext, 'state' | 'isRepeated'> {
  readonly host: Pick<ShellHost, 'process'>;
  readonly files: Files;
  readonly pid: number;
  readonly random: Random;
  /** The controlling terminal, /dev/tty. */
  readonly terminal: Terminal | undefined;
  /** Runs a command substitution and gives its output. */
  capture(part: CommandExpansionPart): Promise<string>;
  /** Runs a process substitution <(…) and gives the path its output can be read at. */
  captureToFile(part: ProcessSubstitutionPart): Promise<string>;
  /** Returns a dynamic variable, such as $SECONDS, $RANDOM or $LINENO, or undefined for any other name. */
  special(name: string): string | undefined;
  /** Prints an error with this dialect's prefix. `command` is the builtin that failed. */
  complain(message: DialectMessage, command?: string): Promise<void>;
}

/** The source of a script's text: the shell's own input, `eval`, a sourced file or a trap. `name` appears in error messages. */
export type Origin = { readonly kind: 'input' } | { readonly kind: 'eval' | 'source' | 'trap'; readonly name: string };

/** A background job that is running, and where its command is written. */
export interface BackgroundJob extends Pick<ExecutionContext, 'job' | 'stack'> {
  readonly script: Script;
  readonly offset: number;
}

/** The state that a session shares with all its subshells and jobs. */
export interface ShellHost {
  readonly process: Process;
  readonly programs: Programs;
  readonly builtins: ReadonlyMap<string, Builtin>;
  readonly startedMs: number;
  readonly pace: Pace;
  /** Counts of the running subshells and of all process substitutions so far, and when a fork last hit a limit. */
  readonly counts: { subshells: number; substitutions: number; refusedAtMs: number };
  readonly background: Set<BackgroundJob>;
  /** The signals that have arrived and whose traps haven't run yet. */
  readonly pendingTraps: Set<string>;
  /** Notifies blocked builtins when a trapped signal arrives. */
  readonly trapListeners: Set<() => void>;
}

/** The execution context that redirections, subshells and jobs override. */
export interface ExecutionContext {
  readonly state: ShellState;
  readonly io: Descriptors;
  readonly job: Job;
  /** Whether the command's status is tested by `if`, `while`, `&&` or `!`. If so, `set -e` doesn't end the shell. */
  readonly tested: boolean;
  readonly stack: Stack;
  /** Whether this stage of a pipeline runs for the second time because of a resume. It then doesn't empty its output files again. */
  readonly isRepeated?: boolean | undefined;
}

/** The interpreter, as builtins and the rest of the shell use it. */
export interface RunningShell extends Expander, ExecutionContext {
  readonly host: ShellHost;
  /** The depth of function calls. */
  readonly depth: number;
  /** The file system, working directory and PATH for looking up commands. */
  readonly place: LookupContext;
  /** Returns a copy with part of its context replaced. */
  with(change: Partial<ExecutionContext>, depth?: number): RunningShell;
  /** Looks up a program or a script. Returns undefined if it's missing or not executable. */
  find(name: string): Executable | undefined;
  writer(fd: number): ByteWriter;
  /** Runs a script's text in this shell. While the stack has a saved frame to enter, it continues that script instead. */
  runText(text: string, origin: Origin): Promise<number>;
  /** Runs statements in order, and returns the last one's status. */
  runStatements(statements: readonly Statement[]): Promise<number>;
  runNode(node: PipelineNode | AndOr): Promise<number>;
  runList(list: CompoundList): Promise<number>;
  runCommand(node: CommandNode): Promise<number>;
  /** Runs the body of a function, a group or a redirected compound. */
  runBody(body: CompoundCommand | Redirected | CompoundList): Promise<number>;
  /** Runs `work` on a copy of the state, so that `exit` and assignments affect only the copy. */
  subshell(work: (shell: RunningShell) => Promise<number>, change?: Partial<ExecutionContext>): Promise<number>;
  redirect(redirections: readonly Redirection[]): Promise<Descriptors>;
  /** Waits for the exit code of one of this job's processes. */
  waitFor(child: Child): Promise<number>;
}

/** A command that runs inside the shell, because it changes the shell or is too small for a process. */
export interface Builtin {
  readonly name: string;
  /** The builtin's options, in the format of `getopts`. A test checks that every option has been compared with the real shells. */
  readonly letters?: DialectMessage;
  /** Gets the arguments without the name and gives the exit status. */
  run(args: readonly string[], shell: RunningShell): Promise<number>;
}

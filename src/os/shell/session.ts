/** A shell session runs command lines that share one state (directory, variables, functions, aliases), as in one terminal tab. */
import { discardWriter, emptyReader, keptOpen, type ByteReader, type ByteWriter, type Process } from '#host';
import { ShellExit } from './control-flow.ts';
import type { Dialect } from './dialect.ts';
import { allBuiltins } from './builtins/index.ts';
import { Interpreter } from './interpreter.ts';
import { standardDescriptors, type Descriptors } from './io.ts';
import { createJob, JobSignalled, signalExitCode, type Job } from './jobs.ts';
import { createPace } from './pace.ts';
import type { Programs } from './program.ts';
import { Stack } from './resume/stack.ts';
import type { Builtin, RunningShell, ShellHost } from './running-shell.ts';
import { createShellState, type ShellState } from './state.ts';
import { runExitTrap, runUntilExit } from './subshell.ts';

/** A callback that a job runs instead of interpreting its command line. */
export type Work = (shell: RunningShell) => Promise<number>;

/** The streams for one command line. By default, input is empty and output is discarded. Aborting `signal` acts as Ctrl+C. */
export interface RunOptions {
  readonly stdin?: ByteReader;
  readonly stdout?: ByteWriter;
  readonly stderr?: ByteWriter;
  readonly signal?: AbortSignal;
}

export interface RunningLine {
  readonly job: Job;
  /** Resolves to the exit code, which is 130 after Ctrl+C. It rejects only for a bug in the lab. */
  readonly done: Promise<number>;
}

export interface SessionOptions {
  readonly programs: Programs;
  /** Default bash. */
  readonly dialect?: Dialect;
}

export interface ShellSession {
  readonly state: ShellState;
  readonly process: Process;
  readonly programs: Programs;
  /** Runs a line (or several) and gives its exit code. Never rejects for a failing command. */
  run(line: string, options?: RunOptions): Promise<number>;
  /** Starts a line and gives its job, for job control. */
  start(line: string, io: Descriptors, work?: Work): RunningLine;
  /** Runs the EXIT trap; call it once when the session ends. */
  end(io: Descriptors): Promise<number>;
  readonly hasExited: boolean;
  readonly host: ShellHost;
}

/** Only bash has the builtins in `OF_BASH`. Both bash and ash have those in `OF_ASH`. */
const OF_BASH =
  'builtin caller compgen complete compopt declare dirs disown enable logout mapfile popd pushd readarray shopt typeset'.split(' ');
const OF_ASH = ['help', 'history', 'let', 'source'];

function builtinsOf(dialect: Dialect): ReadonlyMap<string, Builtin> {
  const builtins = allBuiltins();
  const missing = dialect === 'bash' ? [] : dialect === 'ash' ? OF_BASH : [...OF_BASH, ...OF_ASH];
  return new Map([...builtins].filter(([name]) => !missing.includes(name)));
}

/** Opens a session on a process; its children are that process's children. */
export function createShellSession(process: Process, options: SessionOptions): ShellSession {
  const state = createShellState(process.env, process.cwd, options.dialect);
  const host: ShellHost = {
    process,
    programs: options.programs,
    builtins: builtinsOf(options.dialect ?? 'bash'),
    startedMs: process.clock.monotonicMs(),
    pace: createPace(process),
    counts: { subshells: 0, substitutions: 0, refusedAtMs: -Infinity },
    background: new Set(),
    pendingTraps: new Set(),
    trapListeners: new Set(),
  };
  let hasExited = false;
  const runIn = async (work: Work, io: Descriptors, job: Job): Promise<number> => {
    const shell = new Interpreter(host, { state, io, job, tested: false, stack: new Stack() });
    try {
      const code = await runUntilExit(shell, async () => {
        try {
          return await work(shell);
        } catch (error) {
          if (error instanceof ShellExit || state.mode !== 'prompt') hasExited = true;
          throw error;
        }
      });
      return (state.status = job.signal ? signalExitCode(job) : code);
    } catch (error) {
      if (error instanceof JobSignalled) return (state.status = signalExitCode(job));
      throw error;
    }
  };
  const start = (line: string, io: Descriptors, work: Work = (shell) => shell.runText(line, { kind: 'input' })): RunningLine => {
    const job = createJob(0, line.trim(), async (self) => {
      await Promise.resolve();
      return runIn(work, io, self);
    });
    return { job, done: job.done };
  };
  const session: ShellSession = {
    state,
    process,
    programs: options.programs,
    host,
    start,
    get hasExited() {
      return hasExited;
    },
    async run(line, { stdin = emptyReader, stdout = discardWriter, stderr = discardWriter, signal } = {}) {
      const running = start(line, standardDescriptors(stdin, keptOpen(stdout), keptOpen(stderr)));
      const interrupt = (): void => running.job.send('INT');
      if (signal?.aborted) interrupt();
      signal?.addEventListener('abort', interrupt, { once: true });
      const code = await running.done;
      signal?.removeEventListener('abort', interrupt);
      return code;
    },
    async end(io) {
      const job = createJob(0, 'exit', (self) =>
        runExitTrap(new Interpreter(host, { state, io, job: self, tested: false, stack: new Stack() }), state.status),
      );
      return (state.status = await job.done);
    },
  };
  return session;
}

/** Saves a running script in its process's progress, and continues it after a resume. Read stack.ts first. */
import { keptOpen, type Process, type Signal } from '#host';
import { runInBackground } from '../background.ts';
import { Interpreter } from '../interpreter.ts';
import { readerOf, standardDescriptors, type Descriptors, type SharedReader } from '../io.ts';
import { createJob, type Job } from '../jobs.ts';
import type { ShellHost } from '../running-shell.ts';
import type { ShellSession } from '../session.ts';
import { nestingOf, resumeShell, runExitTrap, type ShellFrame } from '../subshell.ts';
import { commandAt, decodeScript, encodeScript, type Encoded, type SavedJob } from './encoding.ts';
import { SavedStreams } from './saved-streams.ts';
import { Stack } from './stack.ts';

const POSITION = 'position';
const TOO_LARGE = 'too-large';

interface SavedScript extends Pick<ShellHost, 'background' | 'pendingTraps' | 'startedMs'> {
  readonly stack: Stack;
  readonly stdin: SharedReader;
  readonly signal: Signal | undefined;
  readonly substitutions: number;
}

/** Whether a shell continues a script, and so doesn't need its file. */
export const continuesScript = ({ progress }: Process): boolean => typeof progress?.get(POSITION) === 'object';

export class KeptScript {
  readonly stdin: SharedReader;
  readonly #frame: ShellFrame;
  readonly #stack: Stack;
  readonly #streams: SavedStreams;
  /** The function that ends each restored job. */
  readonly #finishers = new Map<Job, (code: Promise<number>) => void>();
  #saved: SavedScript | undefined;
  #job: Job | undefined;

  constructor(private readonly session: ShellSession) {
    const { process, state } = session;
    const { progress } = process;
    const standard: Descriptors = standardDescriptors(process.stdin, keptOpen(process.stdout), keptOpen(process.stderr));
    this.stdin = readerOf(standard, 0);
    this.#streams = new SavedStreams(process, standard);
    progress?.mark('continuous');
    progress?.mark('script');
    const encoded = progress?.keep(POSITION, () => this.#save());
    if (encoded === TOO_LARGE) progress!.report('a script had to start again, because its variables were too large to save');
    else if (encoded) this.#saved = decodeScript(encoded, this.#streams, progress!, (job) => this.#restoreJob(job)) as SavedScript;
    this.#stack = this.#saved?.stack ?? new Stack();
    this.#frame = this.#stack.enter<ShellFrame>('shell', () => ({ state, io: new Map(standard), nesting: nestingOf(state) }));
    this.#frame.state = Object.assign(state, this.#frame.state);
  }

  /** Whether the next call of `run` continues the saved commands instead of starting its own. */
  get isResuming(): boolean {
    return this.#saved !== undefined;
  }

  get hasEnded(): boolean {
    return this.session.hasExited || this.#frame.status !== undefined;
  }

  /** Sends a signal to the commands that are running. */
  send(signal: Signal): void {
    this.#job?.send(signal);
  }

  async run(text: string): Promise<void> {
    if (this.hasEnded) return;
    await this.session.start(text, this.#frame.io, ({ job }) => this.#shellFor(job).runText(text, { kind: 'input' })).done;
  }

  /** Runs the EXIT trap, and returns the shell's exit code. */
  end(): Promise<number> {
    this.#frame.status ??= this.session.state.status;
    const { status } = this.#frame;
    return createJob(0, 'exit', (job) => runExitTrap(this.#shellFor(job), status)).done;
  }

  #shellFor(job: Job): Interpreter {
    const { host, state } = this.session;
    const shell = new Interpreter(host, { state, io: this.#frame.io, job, tested: false, stack: this.#stack });
    this.#job = job;
    if (this.#saved) this.#resume(shell, this.#saved);
    this.#saved = undefined;
    return shell;
  }

  #resume(shell: Interpreter, { signal, background, pendingTraps, startedMs, substitutions }: SavedScript): void {
    resumeShell(shell, this.#frame);
    shell.job.signal = signal;
    Object.assign(shell.host, { pendingTraps, startedMs });
    shell.host.counts.substitutions = substitutions;
    for (const running of background)
      this.#finishers.get(running.job)!(runInBackground(shell, running, commandAt(running.script, running.offset)));
    this.#finishers.clear();
  }

  #restoreJob(saved: SavedJob): Job {
    const run = async (job: Job): Promise<number> => saved.exitCode ?? new Promise((finish) => this.#finishers.set(job, finish));
    return Object.assign(createJob(saved.id, saved.text, run), saved);
  }

  #save(): Encoded | typeof TOO_LARGE {
    const { background, pendingTraps, startedMs, counts } = this.session.host;
    const own = { stack: this.#stack, stdin: this.stdin, signal: this.#job?.signal, substitutions: counts.substitutions };
    const script: SavedScript = { ...own, background, pendingTraps, startedMs };
    return encodeScript(script, this.#streams) ?? TOO_LARGE;
  }
}

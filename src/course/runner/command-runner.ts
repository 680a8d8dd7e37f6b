/**
 * Runs blocks of commands in order, one command at each prompt. That may be the prompt of a login or of a database client. The runner has
 * no timer: its owner calls `tick` with the time that has passed, which is real in the page and simulated in `tabernetes check`.
 */
import { kindOfCommand, runsUntilStopped } from '#code-blocks';
import { PodWait } from './pod-wait.ts';
import { attachesToShell, endedByCtrlC, endsWithQuestion, isFailedLogin, isStrayExit, mayHaveMissedPrompt } from './rules.ts';
import type { RunnerShell, TrackedCommand } from './terminal.ts';

/** The interval at which the page calls `tick`. */
export const TICK_MS = 40;
/** A command that has printed nothing for this long may be waiting for a key. */
const QUIET_MS = 400;
/** After this long without output, Enter is pressed for a missed prompt even if the program isn't a shell. */
const MISSED_PROMPT_MS = 5_000;

export interface BlockEvent {
  readonly id: string;
  readonly state: 'queued' | 'running' | 'done' | 'failed' | 'stopped';
  readonly exitCode?: number;
}

export interface RunnerOptions<Shell extends RunnerShell> {
  /** Returns the shell that gets the next command. */
  front(): Shell | undefined;
  /** Enters a line at the shell's prompt, for the block with this ID. `isCd` marks a line from `CdFor`. */
  type(shell: Shell, line: string, id: string, isCd?: boolean): TrackedCommand;
  /** Returns the line for a queued command, or undefined to hold it back. By default, a command is its own line. */
  lineOf?(command: string): string | undefined;
  /** Without it, no command waits for pods. */
  arePodsStarting?(): boolean;
  /** Returns the line to type in place of an `exit` that would close the workstation's shell. Without it, that `exit` is typed. */
  inPlaceOfStrayExit?(): string;
  /** How long a prompt must stay before it counts. A prompt also shows briefly before a typed-ahead line, or in a container's log. */
  readonly promptSettledMs?: number;
  /** Makes a command wait for the previous one, even if that's running in another shell. */
  readonly keepsOrderAcrossShells?: boolean;
  /** Stops the waiting commands when a login fails. They're probably meant for the remote shell, and could do harm in this one. */
  readonly stopsAfterFailedLogin?: boolean;
  /** Says that no person is at the terminal, so Enter can't send a half-typed answer. */
  readonly isUnattended?: boolean;
  onBlock?(event: BlockEvent): void;
  /** Called with the first command of a block that failed, before that block ends. */
  onFailure?(command: TrackedCommand, shell: Shell): void;
  /** Called once for a command that needs the user: an editor, a question, or a login with no more commands queued for it. */
  onInteractive?(): void;
}

/** Accompanies one block that a person has started and is watching. */
export interface BlockGuide {
  /** Returns the line to type for the next command, or undefined to hold it back. It's called once the shell is free. */
  lineFor(command: string, previous: TrackedCommand | undefined): string | undefined;
  /** Whether a command has failed, whatever its exit code says. */
  hasFailed(command: TrackedCommand): boolean;
  /** Called with the block's first failed command, before the block ends. */
  onFailure(command: TrackedCommand): void;
}

/** Resolves to the `cd` to type before a line, if any. It isn't asked while the shell is on a node or in a container. */
export type CdFor = (line: string) => Promise<string | undefined>;

/** The progress of the change of directory before a block's next command. */
type Cd =
  | { readonly state: 'asking' | 'needless' }
  | { readonly state: 'due'; readonly line: string }
  | { readonly state: 'typed'; readonly command: TrackedCommand };

interface Sent<Shell> {
  readonly command: TrackedCommand;
  readonly shell: Shell;
  /** Its output at the last tick, and for how long that has been unchanged. */
  written: string;
  quietMs: number;
  isInterrupted?: boolean;
  isHandedOver?: boolean;
  hasGotEnter?: boolean;
}

interface Block<Shell> {
  readonly id: string;
  readonly waiting: string[];
  readonly sent: Sent<Shell>[];
  phase: 'queued' | 'preparing' | 'running';
  readonly prepare: (() => Promise<void>) | undefined;
  readonly guide: BlockGuide | undefined;
  readonly cdFor: CdFor | undefined;
  cd?: Cd | undefined;
  /** Whether the first waiting command is a line from the guide. */
  isCleared?: boolean;
  readonly resolve: (result: { exitCode: number | null }) => void;
  readonly reject: (error: unknown) => void;
}

const isOver = ({ command }: Sent<unknown>): boolean => !command.isRunning || command.hasLoggedIn === true;

const wasInterrupted = ({ command, isInterrupted }: Sent<unknown>): boolean => isInterrupted === true || endedByCtrlC(command);

const hasFailed = (sent: Sent<unknown>): boolean =>
  Boolean(sent.command.exitCode) && !sent.command.passesOnExitCode && !wasInterrupted(sent);

export class CommandRunner<Shell extends RunnerShell> {
  /** The shell whose running command keeps the next one waiting. */
  busyShell: Shell | undefined;
  /** For how long the next command has been waiting for pods that are starting, or 0. */
  podWaitMs = 0;
  /** For how long the front shell's status and command have been unchanged. */
  unchangedMs = 0;
  readonly #options: RunnerOptions<Shell>;
  readonly #podWait: PodWait | undefined;
  #blocks: Block<Shell>[] = [];
  #lastId = 0;
  #latest: Sent<Shell> | undefined;
  #seen: readonly unknown[] = [];

  constructor(options: RunnerOptions<Shell>) {
    this.#options = options;
    this.#podWait = options.arePodsStarting && new PodWait(options.arePodsStarting);
  }

  /** The commands that haven't been typed yet. */
  get waiting(): string[] {
    return this.#blocks.flatMap(({ waiting }) => waiting);
  }

  /** How many blocks haven't ended. Without any, `tick` has nothing to do. */
  get openBlocks(): number {
    return this.#blocks.length;
  }

  get hasStarted(): boolean {
    return this.#blocks.some(({ sent }) => sent.length > 0);
  }

  /** The ID of the block whose command is typed next. */
  get nextId(): string | undefined {
    return this.#next?.id;
  }

  get #next(): Block<Shell> | undefined {
    return this.#blocks.find(({ waiting }) => waiting.length > 0);
  }

  /** Queues a block, and resolves when it has ended. `prepare` runs before its first command, and if it rejects, so does the block. */
  add(
    commands: readonly string[],
    id = `run-${++this.#lastId}`,
    prepare?: () => Promise<void>,
    guide?: BlockGuide,
    cdFor?: CdFor,
  ): Promise<{ exitCode: number | null }> {
    this.#options.onBlock?.({ id, state: 'queued' });
    const phase = prepare ? 'queued' : 'running';
    return new Promise((resolve, reject) =>
      this.#blocks.push({ id, waiting: [...commands], sent: [], phase, prepare, guide, cdFor, resolve, reject }),
    );
  }

  /** Takes the blocks with this ID out of the queue, unless they have started. */
  cancel(id: string): void {
    for (const block of this.#blocks) if (block.id === id && block.sent.length === 0) this.#end(block, 'stopped');
  }

  /** Stops the blocks with this ID. Without one, it stops all blocks and whatever is running in the front shell. */
  interrupt(id?: string): void {
    const front = this.#options.front();
    const blocks = this.#blocks.filter((block) => id === undefined || block.id === id);
    const shells = new Set(blocks.flatMap(({ sent }) => sent.filter((each) => !isOver(each)).map(({ shell }) => shell)));
    if (id === undefined && front?.tracker?.status === 'running') shells.add(front);
    for (const shell of shells) if (!shell.tracker?.current?.isFullScreen) shell.interrupt();
    for (const block of blocks) this.#end(block, 'stopped');
  }

  /** Stops one command to make way for the next. Its block continues, and doesn't count it as a failure. */
  interruptCommand(command: TrackedCommand, shell: Shell): void {
    for (const sent of this.#blocks.flatMap((block) => block.sent)) if (sent.command === command) sent.isInterrupted = true;
    shell.interrupt();
  }

  /** Lets the next command start in another shell, while the previous one is still running. */
  leaveRunning(): void {
    this.#latest = undefined;
  }

  /** Ends all blocks without pressing a key, as when their cluster is gone. With an error, they fail. */
  clear(error?: Error): void {
    // A command that keeps running in the old cluster mustn't hold up the new one's.
    this.leaveRunning();
    for (const block of this.#blocks) {
      if (error) block.reject(error);
      this.#end(block, error ? 'failed' : 'stopped');
    }
  }

  /** Types the next command at once, whatever it's waiting for. `line` replaces the one that `lineOf` is holding back. */
  runNow(line = this.waiting[0]): void {
    const block = this.#next;
    const shell = this.#options.front();
    if (block && shell?.tracker && line !== undefined) this.#type(block, shell, line);
  }

  tick(elapsedMs: number): void {
    const front = this.#options.front();
    const seen = [front, front?.tracker?.status, front?.tracker?.current];
    this.unchangedMs = seen.every((each, at) => each === this.#seen[at]) ? this.unchangedMs + elapsedMs : 0;
    // The answer holds for one shell, and the reader may switch tabs while a command waits for pods.
    if (front !== this.#seen[0]) for (const block of this.#blocks) block.cd = undefined;
    this.#seen = seen;
    this.busyShell = undefined;
    this.podWaitMs = 0;
    if (this.#latest && this.#latest.shell === front) this.#attend(this.#latest, elapsedMs);
    for (const block of this.#blocks) this.#endIfOver(block);
    const next = this.#next;
    if (next && front) this.#advance(next, front, elapsedMs);
  }

  #advance(block: Block<Shell>, shell: Shell, elapsedMs: number): void {
    const { lineOf, promptSettledMs = 0 } = this.#options;
    const { status = 'starting', current } = shell.tracker ?? {};
    const line = lineOf ? lineOf(block.waiting[0]!) : block.waiting[0];
    if (status === 'starting' || line === undefined) return;
    // If the same server command, such as a port-forward, is still running from an earlier page, adopt it. A second one would find its port
    // in use.
    if (status === 'running' && current?.line === line && kindOfCommand(line) === 'server') return this.#record(block, current, shell);
    this.busyShell = status === 'running' ? shell : this.#otherBusyShell;
    if (this.busyShell) return;
    if (block.phase === 'queued') void this.#prepare(block);
    if (block.phase !== 'running' || shell.hasPendingLine || this.unchangedMs < promptSettledMs) return;
    if (block.guide && !block.isCleared) return this.#consult(block, block.guide);
    if (status !== 'login' && !this.#isInDirectory(block, shell, line)) return;
    if (this.#podWait?.holds(line, elapsedMs, block.sent.length === 0)) this.podWaitMs = this.#podWait.startingMs;
    else this.#type(block, shell, line);
  }

  /** Takes the next step of changing directory for a line, and returns whether the line can be typed. */
  #isInDirectory(block: Block<Shell>, shell: Shell, line: string): boolean {
    const { cd, cdFor } = block;
    if (!cdFor || cd?.state === 'needless') return true;
    if (!cd) void this.#askForCd(block, cdFor(line));
    else if (cd.state === 'due') block.cd = { state: 'typed', command: this.#options.type(shell, cd.line, block.id, true) };
    else if (cd.state === 'typed' && !cd.command.isRunning) {
      if (!cd.command.exitCode) return true;
      // In another directory, the line could use another chapter's files.
      this.#end(block, 'failed', cd.command.exitCode);
    }
    return false;
  }

  async #askForCd(block: Block<Shell>, answer: ReturnType<CdFor>): Promise<void> {
    const asking: Cd = { state: 'asking' };
    block.cd = asking;
    try {
      const line = await answer;
      if (block.cd === asking) block.cd = line === undefined ? { state: 'needless' } : { state: 'due', line };
    } catch (error) {
      block.reject(error);
      this.#end(block, 'failed');
    }
  }

  #consult(block: Block<Shell>, guide: BlockGuide): void {
    const line = guide.lineFor(block.waiting[0]!, block.sent.at(-1)?.command);
    if (line === undefined) return;
    block.waiting[0] = line;
    block.isCleared = true;
  }

  get #otherBusyShell(): Shell | undefined {
    const latest = this.#latest;
    if (!this.#options.keepsOrderAcrossShells || !latest) return undefined;
    return isOver(latest) || runsUntilStopped(latest.command.line) ? undefined : latest.shell;
  }

  async #prepare(block: Block<Shell>): Promise<void> {
    block.phase = 'preparing';
    try {
      await block.prepare?.();
      block.phase = 'running';
    } catch (error) {
      block.reject(error);
      this.#end(block, 'failed');
    }
  }

  #type(block: Block<Shell>, shell: Shell, line: string): void {
    const { type, inPlaceOfStrayExit } = this.#options;
    const isSkipped = inPlaceOfStrayExit && isStrayExit(line, shell.tracker?.status === 'login');
    this.podWaitMs = 0;
    this.#podWait?.noteTyped(line);
    this.#record(block, type(shell, isSkipped ? inPlaceOfStrayExit() : line, block.id), shell);
  }

  #record(block: Block<Shell>, command: TrackedCommand, shell: Shell): void {
    block.waiting.shift();
    block.isCleared = false;
    block.cd = undefined;
    if (block.sent.length === 0) this.#options.onBlock?.({ id: block.id, state: 'running' });
    this.#latest = { command, shell, written: '', quietMs: 0 };
    block.sent.push(this.#latest);
  }

  /** Presses Enter to get a new prompt if kubectl has missed one, and hands a command that needs the user over to them. */
  #attend(sent: Sent<Shell>, elapsedMs: number): void {
    const { command, shell } = sent;
    if (!command.isRunning || sent.isHandedOver) return;
    sent.quietMs = command.written === sent.written ? sent.quietMs + elapsedMs : 0;
    sent.written = command.written;
    const isQuiet = !command.hasLoggedIn && !command.isFullScreen && sent.quietMs >= QUIET_MS;
    if (isQuiet && this.#needsEnter(sent)) {
      sent.hasGotEnter = true;
      sent.quietMs = 0;
      shell.send('\r');
      return;
    }
    const needsUser = command.isFullScreen || (command.hasLoggedIn && !this.#next) || (isQuiet && endsWithQuestion(command));
    if (!needsUser || !this.#options.onInteractive) return;
    sent.isHandedOver = true;
    this.#options.onInteractive();
  }

  #needsEnter({ command, quietMs, hasGotEnter }: Sent<Shell>): boolean {
    if (hasGotEnter || !mayHaveMissedPrompt(command)) return false;
    if (attachesToShell(command)) return true;
    return quietMs >= MISSED_PROMPT_MS && (this.#options.isUnattended === true || command.written.endsWith('\n'));
  }

  /** Ends a block once its last command is over. Ctrl+C is the usual way to end a watch, so it doesn't count as a failure. */
  #endIfOver(block: Block<Shell>): void {
    const last = block.sent.at(-1);
    if (!last) return;
    if (this.#options.stopsAfterFailedLogin && isFailedLogin(last.command)) {
      block.guide?.onFailure(last.command);
      this.#end(block, 'failed', last.command.exitCode);
      for (const other of this.#blocks) if (other.sent.length === 0) this.#end(other, 'stopped');
      return;
    }
    const isShellGone = last.shell.tracker?.status === 'starting';
    if (!isShellGone && (block.waiting.length > 0 || !block.sent.every(isOver))) return;
    const failure = block.sent.find((sent) => hasFailed(sent) || block.guide?.hasFailed(sent.command));
    if (failure) {
      this.#options.onFailure?.(failure.command, last.shell);
      block.guide?.onFailure(failure.command);
      this.#end(block, 'failed', failure.command.exitCode || undefined);
    } else if (isShellGone || wasInterrupted(last)) this.#end(block, 'stopped');
    else this.#end(block, 'done', last.command.exitCode === undefined ? undefined : 0);
  }

  #end(block: Block<Shell>, state: BlockEvent['state'], exitCode?: number): void {
    if (!this.#blocks.includes(block)) return;
    if (block === this.#next) {
      this.podWaitMs = 0;
      this.#podWait?.restart();
    }
    this.#blocks = this.#blocks.filter((each) => each !== block);
    this.#options.onBlock?.({ id: block.id, state, ...(exitCode !== undefined && { exitCode }) });
    block.resolve({ exitCode: exitCode ?? null });
  }
}

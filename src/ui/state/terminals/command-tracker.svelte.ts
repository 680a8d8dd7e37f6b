/**
 * Tracks one shell's commands through the escape sequences that mark them in its output (src/os/shell/command-marks.ts).
 *
 * A nested shell's prompts are recognized by bracketed paste, and those of a client such as psql by terminal mode 1034. A shell behind ssh
 * marks all its commands, but one behind kubectl exec marks only the end of a host page's command.
 */
/* eslint-disable no-control-regex -- control characters are the language of a terminal */
import type { Batched, FrameBatch } from '../updates/frame-batch.ts';

/** How many characters of a command's output are kept. Older ones are dropped. */
const OUTPUT_MAX = 100_000;
/** How long an escape sequence may be while it waits for its end in the next chunk. */
const SEQUENCE_MAX = 100_000;
/** How many background jobs are tracked. Older ones are forgotten. */
const JOBS_MAX = 100;
const SIGNALS = /(\x1b\]133;[^\x07]*\x07|\x1b\[\?(?:2004|1034|1049)[hl])/;
const BOUNDARIES = /\x1b\]133;[CcDd][^\x07\x1b]*\x07|\x1b\[\?(?:2004|1034|1049)[hl]/g;
const UNFINISHED = /\x1b(?:\[[0-9;?]*|\][^\x07]*)?$/;
const OTHER_SEQUENCES = /\x1b(?:\[[0-9;?]*[ -/]*[@-~]|\][^\x07]*\x07|[=>78])/g;
const CLEAR_SCREEN = '\x1b[2J';
/** The cursor movement with which a full-screen program begins each row. */
const ROW_START = /\x1b\[(\d+);1H/g;
/** Matches a `watch` command. It's full-screen too, but a lesson shows its output and stops it like any other command. */
const WATCH = /(?:^|[;&|]|\s)watch\s/;

/** Matches the `&` that starts a background job, which keeps running after the prompt is back. */
export const STARTS_JOB = /(?<![&>|])&(?![&>])/;

/** Cuts output after each sequence that starts or ends a command or a prompt, so that the cursor can be read at those moments. */
export function splitAtBoundaries(chunk: string): string[] {
  const ends = [...chunk.matchAll(BOUNDARIES)].map((match) => match.index + match[0].length).filter((end) => end < chunk.length);
  return [0, ...ends].map((start, at) => chunk.slice(start, ends[at]));
}

export const clearsScreen = (written: string): boolean => written.includes(CLEAR_SCREEN) || written.includes('\x1b[1;1H');

/** Returns the lines that a terminal of unlimited width would show since it was last cleared. */
export function plainLines(written: string): string[] {
  const text = written.replace(ROW_START, (_, row: string) => (row === '1' ? CLEAR_SCREEN : '\n'));
  const shown = text.slice(Math.max(0, text.lastIndexOf(CLEAR_SCREEN))).replace(OTHER_SEQUENCES, '');
  const overwrite = (line: string): string => line.split('\r').reduce((below, above) => above + below.slice(above.length));
  return shown.split('\n').map((line) => overwrite(line).replace(/[^\P{Cc}\t]/gu, ''));
}

export const plainText = (written: string): string => plainLines(written).join('\n').trimEnd();

/** One command line, from when it's sent until the next prompt. */
export class ShellCommand {
  /** The raw output, including escape sequences. */
  written = $state('');
  /** The total output length, including the characters that `written` has dropped. */
  writtenLength = $state(0);
  isRunning = $state(true);
  /** The exit code. It's undefined if the command ran behind kubectl exec, never started, or was ended with its shell. */
  exitCode = $state<number>();
  /** Whether the command has opened another shell, as `ssh worker-1` does. */
  hasLoggedIn = $state(false);
  /** Whether the command has taken over the screen, as an editor or a pager does. */
  isFullScreen = $state(false);
  /** The command that opened the remote shell. It's undefined on the workstation. */
  login: string | undefined;
  /** Whether the command ended before the terminal was opened, so that only its output is left on the screen. */
  isRestored = false;
  readonly line: string;

  constructor(line: string) {
    this.line = line;
  }

  static restored({
    line,
    output,
    exitCode,
    hasLoggedIn,
  }: Pick<ShellCommand, 'line' | 'output' | 'exitCode' | 'hasLoggedIn'>): ShellCommand {
    const result = { written: output, writtenLength: output.length, exitCode, hasLoggedIn };
    return Object.assign(new ShellCommand(line), result, { isRunning: false, isRestored: true });
  }

  get output(): string {
    return plainText(this.written);
  }

  /** Whether the exit code is really another command's. That's so for a remote session such as ssh, a bare `exit`, and a comment line. */
  get passesOnExitCode(): boolean {
    return this.hasLoggedIn || this.line.split('\n').every((line) => /^(?:exit|logout)?\s*(?:#|$)/.test(line.trim()));
  }
}

/** A job that is running in the background, or is stopped. */
interface ShellJob {
  readonly line: string;
  /** The command line that started it. */
  readonly command: ShellCommand;
}

export interface CommandListener {
  onStart(command: ShellCommand): void;
  onEnd(command: ShellCommand): void;
}

interface TrackerListener extends CommandListener {
  /** Gets the raw output of commands, also in a nested shell, but no prompts and nothing from the alternate screen. */
  onOutput?(written: string): void;
}

/**
 * The shell's status. `ready` is an empty prompt, and `typed` a prompt with text. `login` is the prompt of a nested shell, as after ssh.
 */
export type ShellStatus = 'starting' | 'ready' | 'typed' | 'running' | 'login';

export class CommandTracker {
  status = $state<ShellStatus>('starting');
  /** The innermost running command. */
  current = $state.raw<ShellCommand>();
  jobs = $state.raw<readonly ShellJob[]>([]);
  /** Whether a command has started a background job since the last reset. */
  hasStartedJob = false;
  readonly #listener: TrackerListener;
  readonly #batch: FrameBatch;
  /** The command that this shell itself is running, such as `ssh`. `current` differs from it while a command runs in that nested shell. */
  #outer: ShellCommand | undefined;
  /** A command that has been sent, but that the shell hasn't started yet. */
  #expected: ShellCommand | undefined;
  /** Whether the prompt is at a command's first line. An empty continuation line doesn't count as an empty prompt. */
  #isFirstLine = false;
  /** The command that is on the alternate screen. */
  #screenOwner: ShellCommand | undefined;
  #unfinished = '';
  #unpublished = '';

  constructor(listener: TrackerListener, batched: Batched) {
    this.#listener = listener;
    this.#batch = batched(() => this.#publish());
  }

  /** Announces that this line is about to be sent. */
  expect(line: string): ShellCommand {
    this.status = 'running';
    return (this.current = this.#expected = new ShellCommand(line));
  }

  /** Takes the next chunk of the shell's output. */
  read(chunk: string): void {
    const text = this.#unfinished + chunk;
    const tail = UNFINISHED.exec(text)?.[0] ?? '';
    this.#unfinished = tail.length > SEQUENCE_MAX ? '' : tail;
    for (const [index, piece] of text
      .slice(0, text.length - tail.length)
      .split(SIGNALS)
      .entries()) {
      if (index % 2 === 0) this.#record(piece);
      else if (piece[1] === ']') this.#onMark(piece.slice('\x1b]133;'.length, -1));
      else this.#onMode(piece.slice('\x1b[?'.length));
    }
  }

  /** Ends every command without an exit code, because the shell is gone or has started over. */
  reset(): void {
    this.#finish();
    this.#unfinished = '';
    this.hasStartedJob = false;
    this.forgetJobs();
    this.status = 'starting';
  }

  /** Call it when a restore has ended the jobs, which then write no mark. */
  forgetJobs(): void {
    this.jobs = [];
  }

  #onMark(mark: string): void {
    const [kind, value] = [mark[0], mark.slice(2)];
    if (kind === 'A') {
      this.#finish();
      // The prompt isn't ready yet, because keys that were typed ahead come first. The line editor writes `typed=0` once it has read them
      // all.
      if (this.status !== 'starting') this.status = 'running';
      this.#isFirstLine = true;
    } else if (mark.startsWith('P;typed=') && !this.#outer && !this.#expected)
      this.status = this.#isFirstLine && value === 'typed=0' ? 'ready' : 'typed';
    else if (kind === 'C') {
      // End the previous command here if no prompt has ended it. A restored shell resumes its login or job without showing a prompt.
      if (this.#outer) this.#finish();
      this.#outer = this.#start(this.#expected ?? new ShellCommand(lineOf(value)));
    } else if (kind === 'D') this.#finish(Number(value));
    else if (kind === 'c' && this.#outer && this.current === this.#outer) this.#start(new ShellCommand(lineOf(value)));
    else if (kind === 'd' && this.#outer && !this.#expected) this.#returnToLogin(Number(value));
    else if (kind === 'J' && this.current) this.jobs = [...this.jobs, { line: lineOf(value), command: this.current }].slice(-JOBS_MAX);
    else if (kind === 'j') this.#endJob(lineOf(value));
  }

  #endJob(line: string): void {
    const ended = this.jobs.find((job) => job.line === line);
    this.jobs = this.jobs.filter((job) => job !== ended);
  }

  /** Ends the command that's running in a nested shell, such as one opened by ssh, if there is one. */
  #returnToLogin(exitCode?: number): void {
    this.#publish();
    if (this.current && this.current !== this.#outer) {
      this.current.exitCode = exitCode;
      this.#end(this.current);
    }
    this.current = this.#outer;
  }

  #onMode(mode: string): void {
    if (mode.startsWith('1049')) {
      this.#screenOwner = mode === '1049h' ? this.current : undefined;
      if (this.current) this.current.isFullScreen = mode === '1049h' && !WATCH.test(this.current.line);
    }
    // Ignore bracketed paste from a full-screen program, because it isn't a prompt.
    else if (this.#screenOwner?.isRunning) return;
    else if (mode.endsWith('l')) {
      this.#isFirstLine = false;
      if (!this.#outer) return;
      if (this.#expected) this.#start(this.#expected);
      this.status = 'running';
    } else if (this.#outer && !this.#expected) {
      this.#returnToLogin();
      this.#outer.hasLoggedIn = true;
      this.status = 'login';
    }
  }

  #start(command: ShellCommand): ShellCommand {
    this.#expected = undefined;
    this.hasStartedJob ||= STARTS_JOB.test(command.line.replace(/'[^']*'|"[^"]*"/g, ''));
    command.login = this.#outer?.line;
    this.current = command;
    this.status = 'running';
    this.#listener.onStart(command);
    return command;
  }

  #record(text: string): void {
    const { current } = this;
    if (text === '' || !current || this.#expected) return;
    if (this.status === 'running' && !this.#screenOwner?.isRunning) this.#listener.onOutput?.(text);
    if (current.hasLoggedIn || current.isFullScreen) return;
    this.#unpublished = (this.#unpublished + text).slice(-OUTPUT_MAX);
    this.#batch.request();
  }

  #publish(): void {
    this.#batch.cancel();
    if (this.current && this.#unpublished !== '') {
      this.current.written = (this.current.written + this.#unpublished).slice(-OUTPUT_MAX);
      this.current.writtenLength += this.#unpublished.length;
    }
    this.#unpublished = '';
  }

  #finish(exitCode?: number): void {
    this.#publish();
    if (this.#outer) this.#outer.exitCode = exitCode;
    if (this.current !== this.#outer) this.#end(this.current);
    this.#end(this.#outer);
    // Forget the jobs of a remote shell, which can no longer report their end.
    if (this.#outer?.hasLoggedIn) this.jobs = this.jobs.filter(({ command }) => !command.login);
    this.current = this.#outer = this.#expected = undefined;
  }

  #end(command: ShellCommand | undefined): void {
    if (!command) return;
    command.isRunning = command.isFullScreen = false;
    this.#listener.onEnd(command);
  }
}

/**
 * Decodes the command line in a mark. It tolerates invalid JSON, because a file that is printed to the terminal may contain something that
 * looks like a mark.
 */
function lineOf(json: string): string {
  try {
    return String(JSON.parse(json));
  } catch {
    return json;
  }
}

/**
 * A pseudo-terminal connects a keyboard and a screen to programs. The workstation, sshd and containerd's shim each hold its master side,
 * and the programs get a `Terminal`.
 *
 * Each job has its own mode, and the foreground job's mode is in effect. So a job that is stopped or killed can't leave the terminal in
 * raw mode. A reader first waits and only then takes its input, so no keystroke is lost if a process dies while it's waiting.
 */
import type { Stop } from '../machine/clock.ts';
import type { ProcessScope } from '../machine/process-scope.ts';
import type { ByteWriter, Terminal, TerminalAbilities, TerminalSignal, TerminalSize } from '../machine/streams.ts';
import { Cursor } from './cursor.ts';
import { LineDiscipline } from './line-discipline.ts';
import { DEFAULT_TERMINAL_MODE, type TerminalMode } from './mode.ts';

const DEFAULT_SIZE: TerminalSize = { columns: 80, rows: 24 };
const SIDE_MAX = 2_000;
/** The escape sequences that turn off bracketed paste, show the cursor and leave the alternate screen. */
const LEAVE_FULL_SCREEN = '\x1b[?2004l\x1b[?25h\x1b[?1049l';
const [LF, CR] = [10, 13];

interface Job {
  mode: TerminalMode;
  isTyped: boolean;
  commandLine: Terminal['commandLine'];
  readonly onSignal: (signal: TerminalSignal) => void;
  /** The shell that created the job, and that shell's own job. */
  readonly creator?: { readonly scope: ProcessScope | undefined; readonly job: Job };
}

function withCarriageReturns(chunk: Uint8Array | string): Uint8Array | string {
  if (typeof chunk === 'string') return chunk.replaceAll('\n', '\r\n');
  const result = new Uint8Array(chunk.length * 2);
  let length = 0;
  for (const byte of chunk) {
    if (byte === LF) result[length++] = CR;
    result[length++] = byte;
  }
  return result.slice(0, length);
}

/** The terminal state that the master side and the programs share. */
class Device {
  size = DEFAULT_SIZE;
  isInputEnded = false;
  /** Whether all pending input came from the learner's keyboard. */
  isInputTyped = false;
  wasReadTyped = false;
  onStarved: (() => void) | undefined;
  readonly cursor = new Cursor();
  readonly resizeListeners = new Set<() => void>();
  readonly discipline = new LineDiscipline({
    mode: () => this.foreground.mode,
    column: () => this.cursor.column,
    echo: (text) => this.echo(text),
    signal: (signal) => this.foreground.onSignal(signal),
  });
  readonly #decoder = new TextDecoder();
  readonly #waiting: (() => void)[] = [];
  #echoed = '';

  constructor(
    private readonly screen: ByteWriter,
    readonly abilities: TerminalAbilities,
    private job: Job,
  ) {}

  /**
   * The foreground job. If the shell that created it was killed before it could take the terminal back, that shell's own job takes over.
   */
  get foreground(): Job {
    while (this.job.creator?.scope?.state === 'dead') this.job = this.job.creator.job;
    return this.job;
  }

  set foreground(job: Job) {
    this.job = job;
  }

  #process(chunk: Uint8Array | string): Uint8Array | string {
    const { opost, onlcr } = this.foreground.mode;
    const output = opost && onlcr ? withCarriageReturns(chunk) : chunk;
    this.cursor.follow(typeof output === 'string' ? output : this.#decoder.decode(output, { stream: true }), this.size.columns);
    return output;
  }

  write(chunk: Uint8Array | string): Promise<void> {
    this.flushEcho();
    return this.screen.write(this.#process(chunk));
  }

  /** Buffers echoed text, so that a batch of keys, such as a paste, is echoed in one write. */
  echo(text: string): void {
    this.#echoed += this.#process(text) as string;
  }

  flushEcho(): void {
    const text = this.#echoed;
    this.#echoed = '';
    if (text) this.screen.write(text).catch(() => this.hangUp());
  }

  nextChange(): Promise<void> {
    return new Promise((resolve) => this.#waiting.push(resolve));
  }

  notify(): void {
    this.flushEcho();
    for (const resolve of this.#waiting.splice(0)) resolve();
  }

  resize(size: TerminalSize): void {
    const side = (name: keyof TerminalSize): number => (size[name] >= 1 ? Math.min(SIDE_MAX, Math.floor(size[name])) : this.size[name]);
    if (side('columns') === this.size.columns && side('rows') === this.size.rows) return;
    this.size = { columns: side('columns'), rows: side('rows') };
    for (const listener of [...this.resizeListeners]) listener();
  }

  endInput(): void {
    this.isInputEnded = true;
    this.notify();
  }

  hangUp(): void {
    this.discipline.discard();
    this.foreground.onSignal('HUP');
    this.endInput();
  }
}

/** The terminal as one process in one job sees it. */
class OpenTerminal implements Terminal {
  readonly input: Terminal['input'] = {
    terminal: this,
    read: (signal?: AbortSignal) => this.read(signal).then((text) => (text === undefined ? undefined : new TextEncoder().encode(text))),
    unread: (bytes) => this.unread(new TextDecoder().decode(bytes)),
    cancel: () => undefined,
  };
  readonly output: ByteWriter = { terminal: this, write: (chunk) => this.#guard(this.device.write(chunk)), close: () => undefined };
  readonly wantsMarks: Terminal['wantsMarks'];
  readonly requestPage: Terminal['requestPage'];

  constructor(
    private readonly device: Device,
    private readonly job: Job,
    private readonly scope?: ProcessScope,
  ) {
    this.wantsMarks = device.abilities.wantsMarks;
    this.requestPage = device.abilities.requestPage;
  }

  get columns(): number {
    return this.device.size.columns;
  }

  get rows(): number {
    return this.device.size.rows;
  }

  get hasInput(): boolean {
    return this.device.discipline.hasInput;
  }

  get isTyped(): boolean {
    return this.job.isTyped;
  }

  set isTyped(isTyped: boolean) {
    this.job.isTyped = isTyped;
  }

  get commandLine(): Terminal['commandLine'] {
    return this.job.commandLine;
  }

  set commandLine(line: Terminal['commandLine']) {
    this.job.commandLine = line;
  }

  get wasReadTyped(): boolean {
    return this.device.wasReadTyped;
  }

  get cursorColumn(): number {
    return this.device.cursor.column;
  }

  get mode(): TerminalMode {
    return this.job.mode;
  }

  get isForeground(): boolean {
    return this.device.foreground === this.job;
  }

  #guard<T>(promise: Promise<T>): Promise<T> {
    return this.scope?.guard(promise) ?? promise;
  }

  /** Registers `release` to run when the process ends. The returned function runs it early instead. */
  #hold(release: () => void): Stop {
    const letGo = this.scope?.hold('terminal', release);
    return () => {
      letGo?.();
      release();
    };
  }

  resize(size: TerminalSize): void {
    this.device.resize(size);
  }

  onResize(listener: () => void): Stop {
    const deliver = (): void => (this.scope ? this.scope.deliver(listener) : listener());
    this.device.resizeListeners.add(deliver);
    return this.#hold(() => this.device.resizeListeners.delete(deliver));
  }

  print(text: string): void {
    this.device.echo(text);
    this.device.flushEcho();
  }

  setMode(changes: Partial<TerminalMode>): void {
    this.job.mode = { ...this.job.mode, ...changes };
    this.device.notify();
  }

  borrow(changes: Partial<TerminalMode>): Stop {
    const { mode, device } = this;
    const wasFullScreen = device.cursor.isOnAlternateScreen;
    // Remember only the settings that this call changes, because two programs in a pipeline can change the mode at the same time.
    const replaced = Object.entries(mode).filter(([name, value]) => (changes[name as keyof TerminalMode] ?? value) !== value);
    this.setMode(changes);
    return this.#hold(() => {
      if (this.isForeground && device.cursor.isOnAlternateScreen && !wasFullScreen && replaced.length > 0) device.echo(LEAVE_FULL_SCREEN);
      this.setMode(Object.fromEntries(replaced));
    });
  }

  async read(signal?: AbortSignal): Promise<string | undefined> {
    const { device } = this;
    for (await this.#guard(Promise.resolve()); !signal?.aborted; await this.#guard(device.nextChange())) {
      const text = this.isForeground ? device.discipline.take() : undefined;
      device.flushEcho();
      if (text !== undefined) {
        device.wasReadTyped = device.isInputTyped;
        this.job.isTyped &&= device.isInputTyped;
      }
      if (text !== undefined || device.isInputEnded) return text || undefined;
      if (this.isForeground) device.onStarved?.();
      else this.job.onSignal('TTIN');
    }
    return undefined;
  }

  unread(text: string): void {
    if (text !== '') this.device.isInputTyped &&= this.job.isTyped;
    this.device.discipline.unread(text);
  }

  async untilForeground(): Promise<void> {
    while (!this.isForeground && !this.device.isInputEnded) {
      this.job.onSignal('TTIN');
      await this.#guard(this.device.nextChange());
    }
  }

  toForeground(): void {
    this.device.foreground = this.job;
    this.device.discipline.signalEarlyInterrupt();
    this.device.notify();
  }

  stopJob(): void {
    this.job.onSignal('STOP');
  }

  forJob(onSignal: Job['onSignal']): Terminal {
    return new OpenTerminal(
      this.device,
      { mode: this.mode, isTyped: this.isTyped, commandLine: this.commandLine, onSignal, creator: { scope: this.scope, job: this.job } },
      this.scope,
    );
  }

  forProcess(scope: ProcessScope): Terminal {
    return new OpenTerminal(this.device, this.job, scope);
  }
}

/** The master side of a pseudo-terminal. */
export interface PseudoTerminal {
  /** The first process's streams, to pass to `spawn`. */
  readonly stdio: {
    readonly terminal: Terminal;
    readonly stdin: Terminal['input'];
    readonly stdout: ByteWriter;
    readonly stderr: ByteWriter;
  };
  /** Receives keystrokes. After it's closed, programs read end-of-file. */
  readonly keyboard: { write(keys: Uint8Array | string, isTyped?: boolean): Promise<void>; close(): void };
  /** Resolves when a program next waits for input. */
  untilStarved(): Promise<void>;
  resize(size: TerminalSize): void;
  /** Ends the input and sends SIGHUP, because the window or the connection has closed. */
  hangUp(): void;
}

export interface PseudoTerminalOptions extends TerminalAbilities {
  readonly size?: TerminalSize;
  /** Whether the learner typed the first job's command. */
  readonly isTyped?: boolean | undefined;
  readonly commandLine?: Terminal['commandLine'];
  /** Delivers a signal to the first process and its children. It isn't called while a shell has put another job in the foreground. */
  readonly onSignal?: (signal: 'INT' | 'QUIT' | 'HUP') => void;
}

export function createPseudoTerminal(
  screen: ByteWriter,
  { size, onSignal, isTyped = false, commandLine, ...abilities }: PseudoTerminalOptions = {},
): PseudoTerminal {
  // As on Linux, the first job can't be stopped, because no shell could continue it.
  const job: Job = {
    mode: DEFAULT_TERMINAL_MODE,
    isTyped,
    commandLine,
    onSignal: (signal) => void (signal !== 'STOP' && signal !== 'TTIN' && onSignal?.(signal)),
  };
  const device = new Device(screen, abilities, job);
  const terminal = new OpenTerminal(device, job);
  const decoder = new TextDecoder();
  if (size) device.resize(size);
  return {
    stdio: { terminal, stdin: terminal.input, stdout: terminal.output, stderr: terminal.output },
    keyboard: {
      write(keys, areTyped = false) {
        device.isInputTyped = areTyped && (device.isInputTyped || !device.discipline.hasInput);
        device.discipline.receive(typeof keys === 'string' ? keys : decoder.decode(keys, { stream: true }));
        device.notify();
        return Promise.resolve();
      },
      close: () => device.endInput(),
    },
    untilStarved: () => new Promise((resolve) => (device.onStarved = resolve)),
    resize: (next) => device.resize(next),
    hangUp: () => device.hangUp(),
  };
}

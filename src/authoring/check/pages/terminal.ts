/** A terminal of the simulated workstation for the command runner. It tells from the output when a command has ended. Every wait has a limit. */
/* eslint-disable no-control-regex -- terminals use control characters */
import { stripVTControlCharacters } from 'node:util';
import { kindOfCommand } from '#code-blocks';
import type { TerminalSession } from '#lab';
import type { SimulatedLab } from '#lab/simulated';
import { CommandRunner, isForWorkstation, type RunnerShell, type TrackedCommand } from '#runner';
import { homeDirectory } from '#spec';
import { waitFor } from '../cluster.ts';

const SIZE = { columns: 200, rows: 50 };
const KEY_LIMIT_MS = 5_000;
/** A program that has shown a prompt for this long is assumed to be waiting for input. */
const PROMPT_MS = 35_000;
const OUTPUT_LENGTH_MAX = 2 * 1024 ** 2;
const TAIL_LENGTH = 1_000;

/**
 * Maps the terminal mode that a program turns on to the kind of program: a shell turns on bracketed paste (2004), a client such as psql the
 * Meta key (1034), and a full-screen program the alternate screen (1049).
 */
const MODES: Readonly<Record<string, 'shell' | 'client' | 'full-screen'>> = { 2004: 'shell', 1034: 'client', 1049: 'full-screen' };
/**
 * Matches a terminal mode change or an OSC 133 mark. The marks `C` and `D` are the start and end of a command on the workstation, and `d`
 * is the end of a command in a nested shell.
 */
const SIGNALS = /\x1b\[\?(2004|1034|1049)([hl])|\x1b\]133;([CDd]);(\d*)/g;
const PROMPT_END = /\x1b\[\?(?:2004|1034)l/;
/** The key sequence that a Run button sends before its command. */
const HOST_COMMAND = '\x1b[202~';
const [CTRL_C, CTRL_D] = ['\x03', '\x04'];
const NESTING_MAX = 5;
/** The keys to try, in order, to stop a program: interrupt, end of input, and the quit keys of less, vim and nano. */
const STOP_KEYS = [CTRL_C, CTRL_D, 'q', '\x1b:q!\r', '\x18n'];

export interface Outcome {
  /** In the states `waiting` (for input) and `running`, the command is still in the foreground. */
  readonly state: 'ended' | 'waiting' | 'running';
  readonly exitCode?: number;
  readonly output: string;
}

export class Terminal implements RunnerShell {
  readonly hasPendingLine = false;
  #session: TerminalSession | undefined;
  #received = '';
  #tail = '';
  #receivedAtMs = 0;
  #mode: (typeof MODES)[string] | undefined;
  #isCommandOpen = false;
  #exitCode = 0;

  constructor(private readonly cluster: SimulatedLab) {}

  /** Whether the prompt isn't the workstation's, as after `kubectl exec -it` or `ssh`. */
  get isNested(): boolean {
    return this.#session !== undefined && this.#isCommandOpen;
  }

  get tracker(): RunnerShell['tracker'] {
    if (!this.#isIdle) return { status: 'running' };
    return { status: this.isNested ? 'login' : 'ready' };
  }

  get #isIdle(): boolean {
    return this.#mode === 'shell' || this.#mode === 'client' || !this.#session;
  }

  #receive(data: string): void {
    if (this.#received.length < OUTPUT_LENGTH_MAX) this.#received += data;
    this.#tail = (this.#tail + data).slice(-TAIL_LENGTH);
    this.#receivedAtMs = this.cluster.simulation.nowMs;
    for (const [, number = '', change, mark, exitCode] of data.matchAll(SIGNALS)) {
      // Don't take bracketed paste for a shell prompt while a full-screen program runs, because those programs turn it on too.
      if (this.#mode !== 'full-screen' || MODES[number] !== 'shell') this.#mode = change === 'h' ? MODES[number] : undefined;
      if (mark === 'C' || mark === 'D') this.#isCommandOpen = mark === 'C';
      if (exitCode) this.#exitCode = Number(exitCode);
    }
  }

  async #open(): Promise<void> {
    const { lab, settle } = this.cluster;
    let session: TerminalSession | undefined = undefined;
    const onOutput = async (data: string): Promise<void> => {
      if (session === this.#session) this.#receive(data);
    };
    const onExit = (exitCode: number): void => {
      if (session === this.#session) [this.#session, this.#exitCode] = [undefined, exitCode];
    };
    [this.#mode, this.#isCommandOpen] = [undefined, false];
    this.#session = session = await settle(lab.terminal(SIZE, onOutput, onExit, { marks: true }));
    if (!(await waitFor(this.cluster, PROMPT_MS, () => this.#mode === 'shell'))) throw new Error("the workstation's shell shows no prompt");
  }

  /** The last command's output, without its echo and the next prompt. */
  get #output(): string {
    const afterEcho = this.#received.slice(Math.max(0, this.#received.search(PROMPT_END)));
    const promptAt = afterEcho.lastIndexOf(this.#mode === 'client' ? '\x1b[?1034h' : '\x1b[?2004h');
    const printed = this.#isIdle && promptAt >= 0 ? afterEcho.slice(0, promptAt) : afterEcho;
    const plain = stripVTControlCharacters(printed.replace(/\x1b\][^\x07\x1b]*\x07/g, '').replace(/\x1b\[\d+;1H/g, '\n'));
    return plain
      .split('\n')
      .map((line) => line.trimEnd().split('\r').at(-1))
      .join('\n')
      .trimEnd();
  }

  send(keys: string): void {
    this.#session?.write(keys);
  }

  interrupt(): void {
    this.send(CTRL_C);
  }

  #paste(line: string): TrackedCommand {
    this.#received = '';
    this.#tail = '';
    this.#mode = undefined;
    this.#exitCode = 0;
    this.send(`${HOST_COMMAND}\x1b[200~${line.replace(/[^\P{Cc}\n\t]/gu, '')}\x1b[201~\r`);
    const tail = (): string => this.#tail;
    const isIdle = (): boolean => this.#isIdle;
    return {
      line,
      get written() {
        return tail();
      },
      get output() {
        return stripVTControlCharacters(tail()).trimEnd();
      },
      get isRunning() {
        return !isIdle();
      },
    };
  }

  get #isWaitingForInput(): boolean {
    if (this.cluster.simulation.nowMs - this.#receivedAtMs <= PROMPT_MS) return false;
    return this.#mode === 'full-screen' || /[>#$:?\])] ?$/.test(stripVTControlCharacters(this.#tail.split('\x07').at(-1)!));
  }

  /** Runs a command. It doesn't wait for pods, because the reader has already paused for them (pause.ts). */
  async run(command: string, limitMs: number): Promise<Outcome> {
    const { simulation } = this.cluster;
    if (!this.#session) await this.#open();
    const runner = new CommandRunner({ front: () => this, type: (_shell, line) => this.#paste(line), isUnattended: true });
    void runner.add([command]);
    let tickedAtMs = simulation.nowMs;
    await waitFor(this.cluster, limitMs, () => {
      runner.tick(simulation.nowMs - tickedAtMs);
      tickedAtMs = simulation.nowMs;
      return runner.openBlocks === 0 || this.#isWaitingForInput || this.#received.length >= OUTPUT_LENGTH_MAX;
    });
    if (this.#isIdle) return { state: 'ended', exitCode: this.#exitCode, output: this.#output };
    return { state: this.#isWaitingForInput ? 'waiting' : 'running', output: this.#output };
  }

  /** The directory of the workstation's shell. */
  async directory(): Promise<string> {
    const current = this.#session && (await this.cluster.settle(this.#session.directory()));
    return current ?? homeDirectory(this.cluster.lab.spec);
  }

  /**
   * Runs a helper command such as `command -v` and returns the one line that it prints. Preserves `$?`, and ignores the output of background jobs.
   */
  async query(command: string): Promise<string> {
    const { output } = await this.run(`(status=$?; echo "<<<$(${command})>>>"; exit $status) && :`, KEY_LIMIT_MS);
    await this.stop();
    return /<<<(.*)>>>$/m.exec(output)?.[1] ?? '';
  }

  /** Stops the running command with `STOP_KEYS`. If none of them works, it closes the session, so the next command gets a new shell. */
  async stop(): Promise<void> {
    for (const keys of STOP_KEYS) {
      if (this.#isIdle) return;
      this.send(keys);
      await waitFor(this.cluster, keys === CTRL_C || keys === CTRL_D ? PROMPT_MS : KEY_LIMIT_MS, () => this.#isIdle);
    }
    if (!this.#isIdle) this.close();
  }

  /**
   * Returns to the workstation if a command is meant for it, and can't run in the open session. Pages often have no `exit` for that. Returns
   * a message for the author if it did.
   */
  async leaveSessionFor(command: string): Promise<string | undefined> {
    if (!this.isNested) return undefined;
    const program = command.split(' ', 1)[0]!;
    const isMisplaced =
      this.#mode === 'client'
        ? isForWorkstation(command) || kindOfCommand(command) === 'query'
        : isForWorkstation(command) && !(await this.query(`command -v ${program}`));
    if (!isMisplaced) return undefined;
    await this.returnToWorkstation();
    return `the open session has no ${program}, so readers have to exit it first`;
  }

  async returnToWorkstation(): Promise<void> {
    for (let depth = 0; this.isNested && depth < NESTING_MAX; depth++) {
      this.#mode = undefined;
      this.send(CTRL_D);
      if (!(await waitFor(this.cluster, PROMPT_MS, () => this.#isIdle))) await this.stop();
    }
    if (this.isNested) this.close();
  }

  close(): void {
    this.#session?.close();
    this.#session = undefined;
  }
}

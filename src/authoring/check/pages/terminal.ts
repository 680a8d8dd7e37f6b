/** Pastes commands into a terminal of the workstation, and tells from its output when they have ended. Every wait has a limit. */
/* eslint-disable no-control-regex -- terminals use control characters */
import { stripVTControlCharacters } from 'node:util';
import type { TerminalSession } from '#lab';
import type { SimulatedLab } from '#lab/simulated';
import { waitFor } from '../cluster.ts';

const SIZE = { columns: 200, rows: 50 };
const KEY_LIMIT_MS = 5_000;
/** A program that has shown a prompt for this long waits for input. */
const PROMPT_MS = 35_000;
const OUTPUT_LENGTH_MAX = 4 * 1024 ** 2;
const TAIL_LENGTH = 1_000;

/** Every shell turns on bracketed paste at its prompt, and so does a full-screen program. */
const [PASTE_ON, PASTE_OFF] = ['\x1b[?2004h', '\x1b[?2004l'];
const [FULL_SCREEN_ON, FULL_SCREEN_OFF] = ['\x1b[?1049h', '\x1b[?1049l'];
const SIGNALS = /\x1b\[\?(?:2004|1049)[hl]|\x1b\]133;(?:C|D;(\d+))/g;
/** These end a command, a client such as psql, less, vim and nano. */
const STOP_KEYS = ['\x03', '\x04', 'q', '\x1b:q!\r', '\x18n'];

export interface Outcome {
  /** In the states `waiting` (for input) and `running`, the command still has the terminal. */
  readonly state: 'ended' | 'waiting' | 'running';
  readonly exitCode?: number;
  readonly output: string;
}

export class Terminal {
  #session: TerminalSession | undefined;
  #received = '';
  #tail = '';
  #receivedAtMs = 0;
  #isAtPrompt = false;
  #isFullScreen = false;
  /** It's undefined while a command of the workstation's shell is running. */
  #exitCode: number | undefined = 0;

  constructor(private readonly cluster: SimulatedLab) {}

  /** Whether the prompt is that of another shell, as after `kubectl exec -it` or `ssh`. */
  get isNested(): boolean {
    return this.#session !== undefined && this.#exitCode === undefined;
  }

  get #isFree(): boolean {
    return this.#isAtPrompt || !this.#session;
  }

  #receive(data: string): void {
    if (this.#received.length < OUTPUT_LENGTH_MAX) this.#received += data;
    this.#tail = (this.#tail + data).slice(-TAIL_LENGTH);
    this.#receivedAtMs = this.cluster.simulation.nowMs;
    for (const [signal, exitCode] of data.matchAll(SIGNALS)) {
      if (signal === FULL_SCREEN_ON || signal === FULL_SCREEN_OFF) this.#isFullScreen = signal === FULL_SCREEN_ON;
      else if (signal === PASTE_ON || signal === PASTE_OFF) this.#isAtPrompt = signal === PASTE_ON && !this.#isFullScreen;
      else [this.#exitCode, this.#isFullScreen] = [exitCode === undefined ? undefined : Number(exitCode), false];
    }
  }

  async #open(): Promise<TerminalSession> {
    const { lab, settle } = this.cluster;
    let session: TerminalSession | undefined = undefined;
    const onOutput = async (data: string): Promise<void> => {
      if (session === this.#session) this.#receive(data);
    };
    const onExit = (exitCode: number): void => {
      if (session === this.#session) [this.#session, this.#exitCode] = [undefined, exitCode];
    };
    [this.#isAtPrompt, this.#isFullScreen, this.#exitCode] = [false, false, 0];
    this.#session = session = await settle(lab.terminal(SIZE, onOutput, onExit, { marks: true }));
    if (!(await waitFor(this.cluster, PROMPT_MS, () => this.#isAtPrompt))) throw new Error("the workstation's shell shows no prompt");
    return session;
  }

  /** What the last command has printed, without its echo and the next prompt. */
  get #output(): string {
    const afterEcho = this.#received.slice(Math.max(0, this.#received.indexOf(PASTE_OFF)));
    const printed = this.#isAtPrompt ? afterEcho.slice(0, afterEcho.lastIndexOf(PASTE_ON)) : afterEcho;
    const plain = stripVTControlCharacters(printed.replace(/\x1b\][^\x07\x1b]*\x07/g, '').replace(/\x1b\[\d+;1H/g, '\n'));
    return plain.split('\n').map((line) => line.trimEnd().split('\r').at(-1)).join('\n').trimEnd();
  }

  async #type(command: string, limitMs: number): Promise<Outcome> {
    const session = this.#session ?? (await this.#open());
    [this.#received, this.#tail, this.#isAtPrompt] = ['', '', false];
    session.write(`\x1b[200~${command}\x1b[201~\r`);
    const isWaiting = (): boolean =>
      this.cluster.simulation.nowMs - this.#receivedAtMs > PROMPT_MS &&
      (this.#isFullScreen || /[>#$:?\])] ?$/.test(stripVTControlCharacters(this.#tail.split('\x07').at(-1)!)));
    await waitFor(this.cluster, limitMs, () => this.#isFree || isWaiting() || this.#received.length >= OUTPUT_LENGTH_MAX);
    if (this.#isFree) return { state: 'ended', exitCode: this.#exitCode, output: this.#output };
    return { state: isWaiting() ? 'waiting' : 'running', output: this.#output };
  }

  async run(command: string, limitMs: number): Promise<Outcome> {
    const outcome = await this.#type(command, limitMs);
    // A container's shell doesn't report exit codes to the terminal.
    return outcome.state === 'ended' && this.isNested ? { ...outcome, exitCode: Number(await this.query('echo $status')) } : outcome;
  }

  /** Returns the one line that a command of our own prints. It keeps `$?`, and ignores what background jobs print meanwhile. */
  async query(command: string): Promise<string> {
    const { output } = await this.#type(`(status=$?; echo "<<<$(${command})>>>"; exit $status) && :`, KEY_LIMIT_MS);
    await this.stop();
    return /<<<(.*)>>>$/m.exec(output)?.[1] ?? '';
  }

  /** Ends the running command. If no key does that, the next command gets a new shell. */
  async stop(): Promise<void> {
    for (const keys of STOP_KEYS) {
      if (this.#isFree) return;
      this.#session?.write(keys);
      await waitFor(this.cluster, keys === '\x03' || keys === '\x04' ? PROMPT_MS : KEY_LIMIT_MS, () => this.#isFree);
    }
    if (!this.#isFree) this.close();
  }

  close(): void {
    this.#session?.close();
    this.#session = undefined;
  }
}

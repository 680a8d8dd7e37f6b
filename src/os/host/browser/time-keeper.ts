/**
 * The time keeper gives all machines of a lab one clock, although each machine runs in its own worker.
 *
 * At rates up to 1, time runs *free*: each machine follows the browser's timers. That doesn't work at higher rates. At 60×, a worker
 * that is busy for 20 real milliseconds would miss more than a second of lab time, and its peers would time out and start an election.
 *
 * So at higher rates, during a step and during a boot, time is *granted*, as in a discrete-event simulation. A grant allows the machines
 * to run their timers up to a given lab time and no further. When a machine has finished, it reports that it is idle, when its next
 * timer has to run, and how many network frames it has sent and received. The keeper issues the next grant only when every machine is idle
 * and the counts match, which means that no frame is in flight. Lab time therefore waits for the slowest machine. The rate is an upper
 * limit, and speeding up never causes a timeout.
 *
 * A slow device can't keep up even at 1×. So when a machine reports that it's late, time is granted at the same rate until all have kept
 * up for a while. A stuck machine would then stop time for good, so time runs free while the watchdog reports one.
 *
 * The keeper doesn't wake a machine that has no timer due. Incoming frames carry the sender's time, and BEHIND_MAX limits how far an
 * idle machine's clock can lag. machine-clocks.ts keeps the reports, time-protocol.ts defines the messages, and time-driver.ts is the
 * machine's side.
 */
import { invariant } from '#stdlib';
import { ForcedGc } from './forced-gc.ts';
import { MachineClocks, type MachineClock } from './machine-clocks.ts';
import { openPort, type PortEnd } from './relayed-port.ts';
import {
  FREE_RUN_MAX_MS,
  FREE_STATUS_INTERVAL_MS,
  GRANT_AHEAD_MS,
  LATE_MS,
  realNowMs,
  SLEEP_GAP_MS,
  type MachineTimeMessage,
  type TimeMode,
} from './time-protocol.ts';

/**
 * How far an idle machine's clock may lag behind lab time: at most `labMs`, and at most `realMs` times the rate. The second limit doesn't
 * apply while stepping or fast-forwarding.
 */
const BEHIND_MAX = { labMs: 500, realMs: 25 } as const;
/**
 * The real time after which a stalled keeper asks for reports. That's before a machine counts as stuck, so that one that only waits
 * for a stuck one isn't named too.
 */
const ASK_AFTER_MS = 1_100;
const ASKS_UNTIL_LOST = 3;

/** For how long, in real time, the machines have to keep up before time runs free again. It doubles each time, up to `most`. */
const KEEP_UP_MS = { first: 2_000, most: 64_000 } as const;

/** The longest gap between status reports: in real time for free mode, and in lab time for granted mode. */
const STATUS_INTERVAL = { freeMs: FREE_STATUS_INTERVAL_MS, grantedMs: 10_000 } as const;
/** The real time over which the true rate is measured. */
const MEASURED_OVER_MS = 1_000;

export interface TimeStatus {
  readonly labMs: number;
  /** When this status was taken, on the real clock that all of a page's workers share. */
  readonly realMs: number;
  readonly rate: number;
  readonly mode: 'free' | 'paused' | 'granted';
  /** Lab milliseconds per real millisecond. In granted mode, it's measured over the last second. */
  readonly trueRate: number;
  /** The machines that haven't answered their latest grant in time. */
  readonly stuck: readonly string[];
}

/** What the page has asked for. The settings are independent of each other, and outlast the states. */
interface Settings {
  readonly rate: number;
  readonly isFastForwarding: boolean;
  readonly isHeld: boolean;
}

type State =
  | { readonly name: 'paused' }
  /** The machines follow real time, at a rate of up to 1. */
  | { readonly name: 'free' }
  /** Time would be free, but it's granted at the same rate because a machine was late. */
  | { readonly name: 'waiting' }
  /** Time is granted at a rate above 1. */
  | { readonly name: 'fast' }
  /** Time is granted as fast as the machines can go. */
  | { readonly name: 'fast-forwarding' }
  /** The same, up to `endMs`. */
  | { readonly name: 'stepping'; readonly endMs: number; readonly resolve: (status: TimeStatus) => void };

const MODES: Readonly<Record<State['name'], TimeStatus['mode']>> = {
  paused: 'paused',
  free: 'free',
  waiting: 'granted',
  fast: 'granted',
  'fast-forwarding': 'granted',
  stepping: 'granted',
};

/** Returns the state that the settings call for while no step is in progress and no machine is late. */
function stateFor({ rate, isFastForwarding, isHeld }: Settings): 'paused' | 'free' | 'fast' | 'fast-forwarding' {
  if (isHeld) return 'paused';
  if (isFastForwarding) return 'fast-forwarding';
  if (rate > 1) return 'fast';
  return rate === 0 ? 'paused' : 'free';
}

/**
 * The keeper starts at lab time 0, following real time at rate 1. Only `#enter` changes its state, and tells every machine. Each grant
 * checks these invariants:
 *
 * - The state is the one that `stateFor` returns, with two exceptions: `waiting` can stand in for `free`, and `stepping` lasts until the
 *   step has ended, whatever the settings become.
 * - Time is granted only in a state whose mode is `granted`.
 * - A grant never takes lab time back, and never past the end of a step, rounded up to a millisecond.
 * - No machine is booting, and every machine has answered its last grant. So none has two grants open.
 *
 * What a machine reports is never asserted, because a report can cross a change of state on its way.
 */
export class TimeKeeper {
  readonly #machines = new MachineClocks();
  readonly #forcedGc = new ForcedGc();
  #settings: Settings = { rate: 1, isFastForwarding: false, isHeld: false };
  #state: State = { name: 'free' };
  /** The lab time, except in `free`, where it follows from `#anchor`. */
  #labMs = 0;
  /** A lab time and the real time that corresponds to it. Elapsed time is measured from here. */
  #anchor = { labMs: 0, realMs: realNowMs() };
  #lastReadRealMs = realNowMs();
  #lastGrantRealMs = 0;
  /** When a machine was last late, in real time, and for how long time waits after that. */
  readonly #late = { realMs: -Infinity, waitsMs: 0 };
  /** The true rate, and when it was measured. */
  #measured = { labMs: 0, realMs: realNowMs(), rate: 1 };
  #lastStatusLabMs = 0;
  #listener: ((status: TimeStatus) => void) | undefined;
  /** Delays a grant that would exceed the rate. */
  #paceTimer: ReturnType<typeof setTimeout> | undefined;
  #watchTimer: ReturnType<typeof setTimeout> | undefined;

  constructor() {
    this.#watch();
  }

  /** Makes granted time wait until a booting machine is attached or detached, so that machines powered on together start together. */
  expect(name: string): void {
    this.#machines.expect(name);
  }

  attach(name: string, end: PortEnd): void {
    const port = openPort(end);
    const machine = this.#machines.add(name, port);
    port.onmessage = ({ data }: MessageEvent<MachineTimeMessage>) => this.#receive(machine, data);
    this.#leaveOutSleep();
    port.postMessage(this.#modeMessage());
  }

  detach(name: string): void {
    this.#machines.remove(name);
    this.#grantIfReady();
  }

  setSilent(name: string, isSilent: boolean): void {
    this.#machines.setSilent(name, isSilent);
    this.#followLateness();
  }

  /** Sets the maximum speed, in lab milliseconds per real millisecond. 0 pauses, up to 1 uses free mode, and above 1 uses granted mode. */
  setRate(rate: number): void {
    this.#change({ rate });
  }

  /** Grants time as fast as possible, ignoring the rate. */
  setFastForward(isFastForwarding: boolean): void {
    this.#change({ isFastForwarding });
  }

  /** Stops time whatever the rate is, once a step in progress has ended. */
  setHeld(isHeld: boolean): void {
    this.#change({ isHeld });
  }

  /** Advances a paused lab by exactly `ms`. Resolves when every machine has reached that time and is idle. */
  step(ms: number): Promise<TimeStatus> {
    if (this.#settings.rate !== 0 || this.#state.name === 'stepping') return Promise.reject(new Error('time must be paused to step'));
    return new Promise((resolve) => {
      this.#enter({ name: 'stepping', endMs: this.#nowMs() + ms, resolve });
      if (this.#machines.isEmpty) this.#grantIfReady();
    });
  }

  status(): TimeStatus {
    const { rate } = this.#settings;
    const mode = this.#mode;
    const trueRate = mode === 'granted' ? this.#measured.rate : rate;
    return { labMs: this.#nowMs(), realMs: realNowMs(), rate, mode, trueRate, stuck: this.#machines.stuck() };
  }

  onStatus(listener: (status: TimeStatus) => void): void {
    this.#listener = listener;
  }

  close(): void {
    clearTimeout(this.#paceTimer);
    clearTimeout(this.#watchTimer);
    this.#machines.close();
  }

  get #mode(): TimeStatus['mode'] {
    return MODES[this.#state.name];
  }

  /** Whether grants keep to the rate. */
  get #isPaced(): boolean {
    return this.#state.name === 'fast' || this.#state.name === 'waiting';
  }

  #receive(machine: MachineClock, message: MachineTimeMessage): void {
    this.#forcedGc.add();
    switch (message.kind) {
      case 'idle':
        machine.report = message;
        return this.#grantIfReady();
      case 'late':
        return this.#noteLate();
      case 'slept':
        machine.slept = message;
        return this.#followSleep();
    }
  }

  #change(settings: Partial<Settings>): void {
    // Read the time first, because it has passed at the old rate.
    const labMs = this.#nowMs();
    this.#settings = { ...this.#settings, ...settings };
    this.#enter(this.#state.name === 'stepping' ? this.#state : { name: this.#wantedState() }, labMs);
  }

  /** Returns the state to be in unless a step is in progress. */
  #wantedState(): Exclude<State['name'], 'stepping'> {
    const name = stateFor(this.#settings);
    if (name !== 'free') return name;
    const wasLateRecently = realNowMs() < this.#late.realMs + this.#late.waitsMs;
    return wasLateRecently && !this.#machines.isAnySilent ? 'waiting' : 'free';
  }

  #enter(state: State, nowMs = this.#nowMs()): void {
    // Round to whole milliseconds, which add up exactly, so that a step never falls short of a timer by a rounding error.
    const labMs = Math.ceil(nowMs);
    this.#state = state;
    this.#labMs = labMs;
    this.#anchor = { labMs, realMs: realNowMs() };
    this.#measured = { ...this.#measured, ...this.#anchor };
    clearTimeout(this.#paceTimer);
    this.#machines.restartAt(labMs);
    this.#machines.broadcast(this.#modeMessage());
    this.#watch();
    this.#emitStatus();
  }

  #modeMessage(): TimeMode {
    const { rate } = this.#settings;
    const kind = this.#mode;
    if (kind === 'free') return { kind, rate, ...this.#anchor };
    return { kind, labMs: this.#labMs, isRealTime: this.#state.name === 'waiting' && rate === 1 };
  }

  #noteLate(): void {
    if (this.#state.name !== 'free') return;
    const late = this.#late;
    const isRepeated = realNowMs() < late.realMs + late.waitsMs + KEEP_UP_MS.most;
    late.realMs = realNowMs();
    late.waitsMs = isRepeated ? Math.min(2 * late.waitsMs, KEEP_UP_MS.most) : KEEP_UP_MS.first;
    this.#followLateness();
  }

  /** Switches between `free` and `waiting` if necessary, and returns whether it did. */
  #followLateness(): boolean {
    if (this.#state.name === 'stepping') return false;
    const name = this.#wantedState();
    if (name === this.#state.name) return false;
    this.#enter({ name });
    return true;
  }

  #nowMs(): number {
    const realMs = this.#leaveOutSleep();
    if (this.#state.name !== 'free') return this.#labMs;
    return this.#anchor.labMs + (realMs - this.#anchor.realMs) * this.#settings.rate;
  }

  /** Like the machines, leaves out a sleep of the device, or the next change of state would make them jump. Returns the real time. */
  #leaveOutSleep(): number {
    const realMs = realNowMs();
    const sleptMs = realMs - this.#lastReadRealMs - FREE_RUN_MAX_MS;
    this.#lastReadRealMs = realMs;
    if (this.#state.name === 'free' && sleptMs > 0) this.#anchor.realMs += sleptMs;
    return realMs;
  }

  /** The keeper reads the time only every few seconds, so it can't tell when a sleep began. It follows the machine that lost least. */
  #followSleep(): void {
    this.#leaveOutSleep();
    const realMs = this.#machines.realMsAfterSleep(this.#anchor.labMs);
    if (this.#state.name === 'free' && realMs !== undefined) this.#anchor.realMs = Math.max(this.#anchor.realMs, realMs);
    this.#listener?.(this.status());
  }

  /** Issues the next grant, or ends the step, if every machine is idle and no frame is in flight. */
  readonly #grantIfReady = (): void => {
    if (this.#mode !== 'granted') return;
    const deadlineMs = this.#machines.deadlineIfReady();
    if (deadlineMs === undefined) return;
    const state = this.#state;
    if (state.name === 'stepping') this.#continueStep(state, deadlineMs);
    else if (this.#isPaced) this.#grantAtRate();
    else this.#grant(this.#labMs + GRANT_AHEAD_MS);
  };

  #continueStep({ endMs, resolve }: Extract<State, { name: 'stepping' }>, deadlineMs: number): void {
    if (this.#labMs < endMs) return this.#grant(Math.min(this.#labMs + GRANT_AHEAD_MS, endMs));
    const isTimerOverdue = deadlineMs <= this.#labMs - 1;
    if (isTimerOverdue) return this.#grant(this.#labMs);
    this.#enter({ name: this.#wantedState() });
    resolve(this.status());
  }

  #grantAtRate(): void {
    const { rate } = this.#settings;
    const untilMs = this.#labMs + GRANT_AHEAD_MS;
    const dueRealMs = this.#anchor.realMs + (untilMs - this.#anchor.labMs) / rate;
    const overdueMs = realNowMs() - dueRealMs;
    if (this.#state.name === 'waiting') {
      if (overdueMs * rate > LATE_MS) this.#late.realMs = realNowMs();
      if (this.#followLateness()) return;
    }
    clearTimeout(this.#paceTimer);
    if (overdueMs < -1) {
      this.#paceTimer = setTimeout(this.#grantIfReady, -overdueMs);
      return;
    }
    // If lab time is far behind the target rate, don't catch up, or a slow period would be followed by a burst of speed.
    if (overdueMs > SLEEP_GAP_MS) this.#anchor = { labMs: this.#labMs, realMs: realNowMs() };
    this.#grant(untilMs);
  }

  #grant(untilMs: number): void {
    this.#checkGrant(untilMs);
    this.#labMs = untilMs;
    this.#lastGrantRealMs = realNowMs();
    const behindMaxMs = this.#isPaced ? Math.min(BEHIND_MAX.labMs, BEHIND_MAX.realMs * this.#settings.rate) : BEHIND_MAX.labMs;
    const endsStep = this.#state.name === 'stepping' && untilMs === this.#state.endMs;
    const hasGranted = this.#machines.grant(untilMs, behindMaxMs, endsStep, this.#lastGrantRealMs);
    this.#measure();
    if (!hasGranted && !this.#machines.isEmpty) this.#grantIfReady();
  }

  /** `MachineClocks.grant` checks the invariant about the machines. */
  #checkGrant(untilMs: number): void {
    const state = this.#state;
    invariant(this.#mode === 'granted', 'time is granted only in granted mode');
    invariant(untilMs >= this.#labMs, 'a grant never takes time back');
    if (state.name === 'stepping') invariant(untilMs <= Math.ceil(state.endMs), 'a grant never passes the end of a step');
    else invariant(stateFor(this.#settings) === (state.name === 'waiting' ? 'free' : state.name), 'the state follows the settings');
  }

  /** In free mode, emits the status periodically. In granted mode, watches for a stall. */
  #watch(): void {
    clearTimeout(this.#watchTimer);
    if (this.#mode === 'granted') this.#watchForStall(0, ASK_AFTER_MS);
    if (this.#mode !== 'free') return;
    this.#watchTimer = setTimeout(() => {
      this.#emitStatus();
      this.#watch();
    }, STATUS_INTERVAL.freeMs);
  }

  /**
   * Keeps granted time from stalling on a lost report or frame. After a timeout, it asks the idle machines to report again. Frames that are
   * still missing after several timeouts count as lost. One timer serves all grants.
   */
  #watchForStall(asks: number, waitMs: number): void {
    this.#watchTimer = setTimeout(() => {
      const stalledMs = realNowMs() - this.#lastGrantRealMs;
      if (stalledMs < ASK_AFTER_MS) return this.#watchForStall(0, ASK_AFTER_MS - stalledMs);
      if (asks >= ASKS_UNTIL_LOST) this.#machines.countFramesAsLost();
      // Report which machine is holding up lab time.
      this.#measure();
      this.#machines.broadcast({ kind: 'ask' });
      this.#watchForStall(asks + 1, ASK_AFTER_MS);
    }, waitMs);
  }

  /** Updates the true rate in granted mode, and emits the status when it's due. */
  #measure(): void {
    const labMs = this.#nowMs();
    const realMs = realNowMs();
    const elapsedMs = realMs - this.#measured.realMs;
    const hasNewRate = elapsedMs >= MEASURED_OVER_MS;
    if (hasNewRate) this.#measured = { labMs, realMs, rate: (labMs - this.#measured.labMs) / elapsedMs };
    if (hasNewRate || labMs >= this.#lastStatusLabMs + STATUS_INTERVAL.grantedMs) this.#emitStatus();
  }

  #emitStatus(): void {
    this.#lastStatusLabMs = this.#nowMs();
    this.#listener?.(this.status());
  }
}

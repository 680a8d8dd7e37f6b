/** The time keeper's record of the machines: which grant each has received, what it has reported, and how many frames are in flight. */
import { invariant } from '#stdlib';
import type { Port } from './relayed-port.ts';
import { realNowMs, type KeeperMessage, type MachineTimeMessage } from './time-protocol.ts';

/** The real time after which a machine that hasn't answered a grant is reported as stuck. */
const STUCK_AFTER_MS = 2_000;

export interface MachineClock {
  readonly port: Port;
  /** Whether the watchdog reports its worker as stuck. */
  isSilent: boolean;
  /** Its last idle report since the keeper entered its state. */
  report: Extract<MachineTimeMessage, { kind: 'idle' }> | undefined;
  /** The round of its last grant, or 0 before the first. */
  round: number;
  grantedAtRealMs: number;
  untilMs: number;
  /** The last round in which it was asked for its report. */
  askedRound: number | undefined;
  /** Its last report of a sleep. */
  slept: Extract<MachineTimeMessage, { kind: 'slept' }> | undefined;
}

const hasAnswered = ({ report, round }: MachineClock): boolean => report?.round === round;

export class MachineClocks {
  readonly #clocks = new Map<string, MachineClock>();
  /** The machines that are booting. */
  readonly #expected = new Set<string>();
  /** The sequence number of the last grant. */
  #round = 0;
  #roundAtRestart = 0;
  /** The number of network frames that were sent but will never be received. */
  #lostFrames = 0;

  get isEmpty(): boolean {
    return this.#clocks.size === 0;
  }

  get isAnySilent(): boolean {
    for (const { isSilent } of this.#clocks.values()) if (isSilent) return true;
    return false;
  }

  expect(name: string): void {
    this.#expected.add(name);
  }

  add(name: string, port: Port): MachineClock {
    const clock: MachineClock = {
      port,
      isSilent: false,
      report: undefined,
      round: 0,
      grantedAtRealMs: realNowMs(),
      untilMs: 0,
      askedRound: undefined,
      slept: undefined,
    };
    this.#expected.delete(name);
    this.#clocks.set(name, clock);
    return clock;
  }

  remove(name: string): void {
    this.#expected.delete(name);
    this.#clocks.get(name)?.port.close();
    this.#clocks.delete(name);
  }

  close(): void {
    for (const name of this.#clocks.keys()) this.remove(name);
  }

  setSilent(name: string, isSilent: boolean): void {
    const clock = this.#clocks.get(name);
    if (clock) clock.isSilent = isSilent;
  }

  broadcast(message: KeeperMessage): void {
    for (const { port } of this.#clocks.values()) port.postMessage(message);
  }

  /** Forgets all reports, because every machine is about to be told that the time is `labMs`. */
  restartAt(labMs: number): void {
    this.#roundAtRestart = this.#round;
    for (const clock of this.#clocks.values()) {
      clock.report = undefined;
      clock.untilMs = labMs;
    }
  }

  /** Returns the earliest deadline if a grant may be issued: no machine is booting, each has answered, and no frame is in flight. */
  deadlineIfReady(): number | undefined {
    if (this.#expected.size > 0) return undefined;
    if (this.#framesInFlight() !== this.#lostFrames) return undefined;
    let earliestMs = Infinity;
    for (const { report } of this.#clocks.values()) earliestMs = Math.min(earliestMs, report!.deadlineMs);
    return earliestMs;
  }

  /** Stops waiting for the frames that are in flight. */
  countFramesAsLost(): void {
    this.#lostFrames = this.#framesInFlight() ?? this.#lostFrames;
  }

  /** Grants time to the machines that have a timer due or would lag by `behindMaxMs`, and returns whether there were any. */
  grant(untilMs: number, behindMaxMs: number, endsStep: boolean, realMs: number): boolean {
    invariant(this.#expected.size === 0, 'no time is granted while a machine boots');
    const round = ++this.#round;
    let hasGranted = false;
    for (const clock of this.#clocks.values()) {
      invariant(hasAnswered(clock), 'every machine has answered its last grant before the next one');
      const isDue = clock.report!.deadlineMs <= untilMs;
      const isFarBehind = untilMs - clock.untilMs >= behindMaxMs;
      // A step ends with no timer left that is due, even one with slack.
      const missesEndOfStep = endsStep && clock.untilMs < untilMs;
      if (!isDue && !isFarBehind && !missesEndOfStep) continue;
      clock.round = round;
      clock.grantedAtRealMs = realMs;
      clock.untilMs = untilMs;
      clock.port.postMessage({ kind: 'grant', labMs: untilMs, round } satisfies KeeperMessage);
      hasGranted = true;
    }
    return hasGranted;
  }

  /** Returns the machines that haven't answered in time. There are none before the first grant since the restart. */
  stuck(): string[] {
    if (this.#round === this.#roundAtRestart) return [];
    const isStuck = (clock: MachineClock): boolean => !hasAnswered(clock) && realNowMs() - clock.grantedAtRealMs > STUCK_AFTER_MS;
    return [...this.#clocks].filter(([, clock]) => isStuck(clock)).map(([name]) => name);
  }

  /** If every machine has slept since free time began at `labMs`, returns the real time that corresponds to it for the one that lost least. */
  realMsAfterSleep(labMs: number): number | undefined {
    const reports = [...this.#clocks.values()].map(({ slept }) => slept);
    if (this.isEmpty || reports.some((slept) => slept?.labMs !== labMs)) return undefined;
    return Math.min(...reports.map((slept) => slept!.realMs));
  }

  /** Returns the frames sent minus those received, or undefined until every machine has answered its latest grant. */
  #framesInFlight(): number | undefined {
    let frames = 0;
    let haveAllAnswered = true;
    for (const clock of this.#clocks.values()) {
      if (!clock.report) return undefined;
      haveAllAnswered &&= hasAnswered(clock);
      frames += clock.report.balance;
    }
    if (haveAllAnswered) return frames;
    // More frames have arrived than were reported as sent, so a machine may be waiting for a reply that won't come.
    if (frames < this.#lostFrames) this.#askUnanswered();
    return undefined;
  }

  #askUnanswered(): void {
    for (const clock of this.#clocks.values()) {
      if (hasAnswered(clock) || clock.askedRound === clock.round) continue;
      clock.askedRound = clock.round;
      clock.port.postMessage({ kind: 'no-reply' } satisfies KeeperMessage);
    }
  }
}

/**
 * Advances a simulated lab's time while API calls are pending: as fast as possible, or in real time while `lab.listen()` has a port open.
 */
import type { SimulatedLab } from '#lab/simulated';

interface PendingCall {
  /** Names the call in errors. */
  readonly what: string;
  /** Whether the call reads the next chunk of a response body. For a watch, that chunk may never come. */
  readonly isRead: boolean;
  deadlineMs: number;
  fail(error: unknown): void;
}

export class CallDriver {
  readonly #pending = new Set<PendingCall>();
  #isClosed = false;

  constructor(
    private readonly simulated: Pick<SimulatedLab, 'simulation' | 'time'>,
    private readonly limitMs: number,
  ) {}

  /**
   * Runs the simulation until `promise` settles, and returns its result. Rejects if that takes too much lab time, or if the lab is closed.
   */
  drive<T>(promise: Promise<T>, what: string, isRead = false): Promise<T> {
    const { simulation, time } = this.simulated;
    return new Promise((resolve, reject) => {
      const fail = (error: unknown): void => {
        this.#pending.delete(call);
        reject(error as Error);
      };
      const call: PendingCall = { what, isRead, deadlineMs: simulation.nowMs + this.limitMs, fail };
      this.#pending.add(call);
      // Advance time for this call even if the lab is paused, or the call would wait forever.
      const ignoresPause = (): boolean => !isRead && time.status().rate === 0;
      const running = !time.isPaced ? this.#run(call) : ignoresPause() ? this.#run(call, ignoresPause) : undefined;
      // Return to the caller only after the simulation has stopped running, so that the same seed always gives the same run.
      const finish = async (): Promise<void> => {
        this.#pending.delete(call);
        await running;
      };
      promise.finally(finish).then(resolve, reject);
    });
  }

  /** Runs the simulation at full speed until the call has ended, or until lab time starts to follow real time. */
  async #run(call: PendingCall, overridesPace = (): boolean => false): Promise<void> {
    const { simulation, time } = this.simulated;
    const isOver = (): boolean => !this.#pending.has(call) || this.#isClosed || (time.isPaced && !overridesPace());
    call.deadlineMs = simulation.nowMs + this.limitMs;
    await simulation.until(isOver, this.limitMs, call.what).catch(call.fail);
    if (this.#isClosed && this.#pending.has(call)) call.fail(new Error(`${call.what}: the lab was closed`));
  }

  /** Makes lab time follow real time. If the simulation fails later, no caller is waiting, so the error becomes an unhandled rejection. */
  followRealTime(): void {
    const { simulation, time } = this.simulated;
    if (time.isPaced) return;
    void time.pace(() => {
      for (const { what, isRead, deadlineMs, fail } of this.#pending)
        if (!isRead && simulation.nowMs >= deadlineMs) fail(new Error(`${what}: not within ${this.limitMs} ms of lab time`));
    });
  }

  async leaveRealTime(): Promise<void> {
    const { time } = this.simulated;
    if (!time.isPaced) return;
    const stopped = time.stopPacing();
    for (const call of this.#pending) void this.#run(call);
    await stopped;
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  close(): void {
    this.#isClosed = true;
    void this.leaveRealTime();
  }
}

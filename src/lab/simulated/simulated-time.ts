/**
 * Controls a simulated lab's time. Normally, time passes only while a caller runs the simulation. While real clients are connected, this
 * code runs the simulation for the elapsed real time multiplied by the rate, then sleeps until the next timer.
 */
import type { management } from '#contracts';
import type { Simulation } from '#host/simulated';

/** The longest real sleep, which limits how far an idle cluster's clock can lag. */
const SLEEP_MAX_MS = 50;
/** The most lab time to simulate in one go, which limits how long a rate change waits. */
const SLICE_MS = 100;
/**
 * The most real time that the simulation catches up on. Longer gaps are skipped, so that a debugger pause or busy CPU expires no leases.
 */
const BACKLOG_MAX_MS = 2_000;
const STATUS_PERIOD_MS = 1_000;

type TimeKeeper = management.DataCentre['time'];

export class SimulatedTime implements TimeKeeper {
  #rate = 1;
  #trueRate = 1;
  #isFastForwarding = false;
  #pacing: object | undefined;
  /** How far lab time is behind schedule (`labMs`), as of the real time `atMs`. */
  #backlog = { labMs: 0, atMs: 0 };
  #lastStatus = { labMs: 0, atMs: 0 };
  #slice: Promise<void> = Promise.resolve();
  #wake: (() => void) | undefined;
  #onStatus: ((status: management.TimeStatus) => void) | undefined;

  constructor(private readonly simulation: Pick<Simulation, 'nowMs' | 'run' | 'nextWorkAtMs' | 'onWork'>) {}

  get isPaced(): boolean {
    return this.#pacing !== undefined;
  }

  /** Follows real time until `stopPacing`, and calls `onTick` whenever time may have passed. Rejects if the simulation fails. */
  async pace(onTick: () => void): Promise<void> {
    const pacing = (this.#pacing = {});
    this.simulation.onWork(() => this.#wake?.());
    this.#startOver();
    while (this.#pacing === pacing) {
      await (this.#slice = this.simulation.run(this.#takeSliceMs()));
      if (this.#pacing !== pacing) return;
      this.#measure();
      onTick();
      await this.#sleep();
    }
  }

  /** Stops following real time, and resolves when the simulation has stopped. */
  stopPacing(): Promise<void> {
    this.#pacing = undefined;
    this.#wake?.();
    return this.#slice;
  }

  #startOver(): void {
    const atMs = performance.now();
    this.#backlog = { labMs: 0, atMs };
    this.#lastStatus = { labMs: this.simulation.nowMs, atMs };
    this.#trueRate = this.#rate;
    this.#wake?.();
  }

  #updateBacklog(): number {
    const atMs = performance.now();
    const labMs = Math.min(this.#backlog.labMs + (atMs - this.#backlog.atMs) * this.#rate, BACKLOG_MAX_MS * this.#rate);
    this.#backlog = { labMs, atMs };
    return labMs;
  }

  #takeSliceMs(): number {
    const dueMs = Math.min(this.#updateBacklog(), SLICE_MS);
    this.#backlog.labMs -= dueMs;
    return this.#isFastForwarding ? SLICE_MS : dueMs;
  }

  async #sleep(): Promise<void> {
    const untilWorkMs = (this.simulation.nextWorkAtMs() ?? Infinity) - this.simulation.nowMs;
    const aheadMs = Math.min(untilWorkMs, SLICE_MS) - this.#updateBacklog();
    if (aheadMs <= 0 || this.#isFastForwarding) return;
    await new Promise<void>((resolve) => {
      this.#wake = () => {
        this.#wake = undefined;
        clearTimeout(timer);
        resolve();
      };
      const timer = setTimeout(this.#wake, Math.min(Math.ceil(aheadMs / this.#rate), SLEEP_MAX_MS));
    });
  }

  #measure(): void {
    const [last, now] = [this.#lastStatus, { labMs: this.simulation.nowMs, atMs: performance.now() }];
    if (now.atMs - last.atMs < STATUS_PERIOD_MS) return;
    this.#trueRate = (now.labMs - last.labMs) / (now.atMs - last.atMs);
    this.#lastStatus = now;
    this.emitStatus();
  }

  emitStatus(): void {
    this.#onStatus?.(this.status());
  }

  status(): management.TimeStatus {
    const [rate, trueRate] = this.isPaced ? [this.#rate, this.#trueRate] : [1, 1];
    return { labMs: this.simulation.nowMs, rate, mode: rate === 0 ? 'paused' : 'granted', trueRate, stuck: [] };
  }

  onStatus(listener: (status: management.TimeStatus) => void): void {
    this.#onStatus = listener;
  }

  setRate(rate: number): Promise<void> {
    const isChange = rate !== this.#rate;
    this.#rate = rate;
    if (!isChange || !this.isPaced) return Promise.resolve();
    this.#startOver();
    return this.#slice.then(() => this.emitStatus());
  }

  setFastForward(isOn: boolean): Promise<void> {
    this.#isFastForwarding = isOn;
    this.#wake?.();
    return this.#slice;
  }

  /**
   * Does nothing, so time isn't paused for a snapshot. Simulated disk operations need lab time to pass, and on one thread all machines are
   * copied at the same instant anyway.
   */
  setHeld(): Promise<void> {
    return Promise.resolve();
  }

  step(ms: number): Promise<void> {
    return this.simulation.run(ms);
  }
}

/**
 * The lab's time: its rate, fast-forwarding during a boot, and its wall clock. The clock must not go backward after a reload or crash, so
 * the lab stores an upper bound on it, and raises that bound before the clock reaches it.
 */
import type { management } from '#contracts';
import { ignoreFailure } from '#stdlib';
import type { Events } from '../api/events.ts';
import type { Lab } from '../api/lab.ts';
import type { ClockMark, LabState } from './lab-state.ts';
import type { StoredLab } from '../storage/lab-store.ts';

/**
 * How far the stored upper bound on the clock is ahead of the clock itself, at rates up to 1. The bound is raised on time reports, which
 * arrive every few seconds at those rates.
 */
const LEAD_MS = 15_000;
/**
 * Determines how far the stored upper bound on the clock is ahead at rates above 1. The time is reported every `labMs` of lab time, and a
 * report may take `realMs` to reach the page.
 */
const FAST_LEAD = { labMs: 10_000, realMs: 1_000 } as const;
/** The assumed top rate during a boot, when the machines' CPU load limits the speed. */
const FAST_FORWARD_RATE = 20;
/** The stored upper bound on the clock is raised when its lead over the clock has shrunk to this fraction. */
const RAISE_AT_FRACTION = 0.5;
/** A boot that takes more lab time than this is probably stuck, so fast-forwarding ends. */
const FAST_FORWARD_MAX_MS = 2 * 60 * 1_000;
/** A safety margin for adjustments of the real clock, and for workers that keep running briefly after their page closes. */
const PACE_SLACK_MS = 1_000;

/** Returns how far ahead of the lab's clock its stored upper bound must be. */
function aheadMs(rate: number): number {
  if (rate === 0) return 0;
  return rate <= 1 ? LEAD_MS : FAST_LEAD.labMs + rate * FAST_LEAD.realMs;
}

/** Returns the latest time that a stored lab's clock could have reached before its page closed. */
export function latestWallMs({ lastWallMs, pace }: StoredLab, realWallMs: number): number {
  if (!pace || realWallMs < pace.realMs) return lastWallMs;
  return Math.min(lastWallMs, pace.wallMs + (realWallMs - pace.realMs) + PACE_SLACK_MS);
}

/** The lab's internal time controls. */
export interface LabTime {
  /** The public `lab.time` object. */
  readonly api: Lab['time'];
  readonly nowMs: number;
  /** The lab's wall clock time at lab time 0, which is when the data center's clock started counting. */
  readonly baseMs: number;
  /** Runs time as fast as possible, for a boot. It switches itself off after `FAST_FORWARD_MAX_MS`. */
  fastForward(isOn: boolean): Promise<void>;
  /** Sends the lab's rate to the data center's clock. Call it once the machines have started. */
  begin(): Promise<void>;
  /** Sets the wall clock. Going backward is safe only when the whole cluster is replaced. */
  setWallClock(wallMs: number): void;
  /** Pauses time during `work`. Rate changes and steps requested meanwhile take effect afterward. */
  hold<T>(work: () => Promise<T>): Promise<T>;
}

export interface LabTimeOptions {
  readonly keeper: management.DataCentre['time'];
  readonly events: Events;
  readonly state: LabState;
  readonly wallMs: number;
  readonly realWallMs: () => number;
  readonly rate: number;
  /** Ends the wait for a step early when a stuck machine keeps it from finishing. */
  readonly untilAnyStuck: (step: Promise<unknown>) => Promise<unknown>;
}

/** Creates the lab's time controls. `options.wallMs` is the lab's wall clock time at lab time 0. */
export function createLabTime(options: LabTimeOptions): LabTime {
  const { keeper, events, state, wallMs, realWallMs, rate: firstRate, untilAnyStuck } = options;
  let baseMs = wallMs;
  let rate = firstRate;
  /** During a rate change, the higher of the old and new rates. */
  let fastest = firstRate;
  /** The lab time at which fast-forwarding ends, or undefined while it's off. */
  let fastForwardUntilMs: number | undefined;
  let stepsUntilMs = 0;
  let holds = 0;
  let released: Promise<unknown> = Promise.resolve();
  let stepping: Promise<unknown> = Promise.resolve();
  const syncRate = (): Promise<void> => keeper.setRate(rate);
  const syncFastForward = (): Promise<void> => keeper.setFastForward(fastForwardUntilMs !== undefined);
  const hold = async <T>(work: () => Promise<T>): Promise<T> => {
    holds++;
    try {
      // Pause the clock, and wait for any `time.step` in progress. New steps wait until `work` is done.
      await Promise.all([keeper.setHeld(true), untilAnyStuck(stepping)]);
      return await work();
    } finally {
      if (--holds === 0) await keeper.setHeld(false);
    }
  };
  const nowMs = (): number => baseMs + keeper.status().labMs;
  const pace = (): number => Math.max(fastest, fastForwardUntilMs === undefined ? 0 : FAST_FORWARD_RATE);
  state.useClock((): ClockMark => {
    const now = Math.ceil(nowMs());
    const lastWallMs = Math.max(now + aheadMs(pace()), stepsUntilMs);
    return pace() > 1 || stepsUntilMs > now ? { lastWallMs } : { lastWallMs, pace: { wallMs: now, realMs: realWallMs() } };
  });
  /** Stores a new upper bound on the clock. */
  const store = (): Promise<unknown> => ignoreFailure(state.save({}), 'the lab reports a failed save');
  const fastForward = async (isOn: boolean): Promise<void> => {
    if (isOn === (fastForwardUntilMs !== undefined)) return;
    fastForwardUntilMs = isOn ? keeper.status().labMs + FAST_FORWARD_MAX_MS : undefined;
    if (isOn) await store();
    // Send the current setting rather than `isOn`, because the boot may have ended during the save.
    await syncFastForward();
    if (!isOn) void store();
  };
  const changeRate = async (wanted: number): Promise<void> => {
    const isFaster = wanted > fastest;
    rate = wanted;
    fastest = Math.max(fastest, wanted);
    if (isFaster) await store();
    // Send the latest rate, which another call may have changed during the save.
    await syncRate();
    fastest = rate;
    if (!isFaster) void store();
  };
  keeper.onRate?.((shared) => void (rate = fastest = shared));
  keeper.onStatus((status) => {
    // Emit no `time` event during a brief internal pause, which the page would show as the lab being paused.
    if (holds === 0) events.emit('time', { ...status, wallMs: baseMs + status.labMs });
    if (fastForwardUntilMs !== undefined && status.labMs > fastForwardUntilMs) void fastForward(false);
    else if (baseMs + status.labMs > state.stored.lastWallMs - aheadMs(pace()) * RAISE_AT_FRACTION) void store();
  });
  return {
    get nowMs() {
      return nowMs();
    },
    get baseMs() {
      return baseMs;
    },
    fastForward,
    begin: syncRate,
    hold(work) {
      const held = hold(work);
      released = Promise.allSettled([released, held]).then(() => undefined);
      return held;
    },
    setWallClock: (newWallMs) => void (baseMs = newWallMs - keeper.status().labMs),
    api: {
      get now() {
        return nowMs();
      },
      get rate() {
        return rate;
      },
      get trueRate() {
        return keeper.status().trueRate;
      },
      async setRate(wanted) {
        if (!(wanted === 0 || (wanted >= 0.05 && wanted <= 60)))
          throw new RangeError(`the rate is 0 (paused) or from 0.05 to 60, not ${wanted}`);
        await changeRate(wanted);
      },
      async step(ms) {
        if (!(ms > 0)) throw new RangeError(`a step is a positive number of milliseconds, not ${ms}`);
        stepsUntilMs = Math.ceil(nowMs() + ms);
        await store();
        while (holds > 0) await released;
        const step = keeper.step(ms);
        stepping = Promise.allSettled([stepping, step]).then(() => undefined);
        await step;
      },
    },
  };
}

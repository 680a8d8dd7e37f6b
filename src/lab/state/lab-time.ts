/**
 * The lab's time: its rate, the fast-forward of a boot, and its wall clock. That never goes back, not even over a reload or a crash: what is stored
 * is a moment that the clock has not passed, told anew before it gets there.
 */
import type { management } from '#contracts';
import { ignoreFailure } from '#stdlib';
import type { Events } from '../api/events.ts';
import type { Lab } from '../api/lab.ts';
import type { ClockMark, LabState } from './lab-state.ts';
import type { StoredLab } from '../storage/lab-store.ts';

/** How far the clock may come between two saves at a rate of up to 1. The keeper of time tells where it is every few seconds. */
const FREE_AHEAD_MS = 15_000;
/** Faster, it tells so every ten seconds of lab time, and the page may take this real time to hear it. */
const GRANTED_AHEAD = { labMs: 10_000, realMs: 1_000 } as const;
/** A boot goes as fast as the machines can, which have much to do. */
const FAST_FORWARD_RATE = 20;
/** What is left of the way when the next save is due. */
const SAVE_AT = 0.5;
/** Lab time after which a boot that has not come to its end goes on at the lab's own rate: something keeps it, and fast-forward does not help. */
const FAST_FORWARD_MAX_MS = 2 * 60 * 1_000;
/** Real clocks are set right now and then, and machines run on for a moment when their page ends. */
const PACE_SLACK_MS = 1_000;

/** How far the clock may come until the next save. */
function aheadMs(rate: number): number {
  if (rate === 0) return 0;
  return rate <= 1 ? FREE_AHEAD_MS : GRANTED_AHEAD.labMs + rate * GRANTED_AHEAD.realMs;
}

/** The latest wall clock that a stored lab may have shown. */
export function latestWallMs({ lastWallMs, pace }: StoredLab, realWallMs: number): number {
  if (!pace || realWallMs < pace.realMs) return lastWallMs;
  return Math.min(lastWallMs, pace.wallMs + (realWallMs - pace.realMs) + PACE_SLACK_MS);
}

/** Time as the parts of a lab handle it. */
export interface LabTime {
  /** What `lab.time` offers. */
  readonly open: Lab['time'];
  readonly nowMs: number;
  /** Wall clock at the keeper's lab time 0. */
  readonly baseMs: number;
  /** Time as fast as it goes, for a boot. Ends when told so, and by itself when the boot takes too long. */
  fastForward(isOn: boolean): Promise<void>;
  /** Tells the keeper of time the lab's rate, once its machines are there. */
  begin(): Promise<void>;
  /** Sets the clock to another wall time: nothing is left that could remember a later one. */
  setWallClock(wallMs: number): void;
  /** Time stands still during `work`; what is wished of it meanwhile counts afterwards. */
  hold<T>(work: () => Promise<T>): Promise<T>;
  markClock(): ClockMark;
}

/** What time needs of the lab. */
export interface LabTimeOptions {
  readonly keeper: management.DataCentre['time'];
  readonly events: Events;
  readonly state: () => LabState;
  readonly wallMs: number;
  readonly realWallMs: () => number;
  readonly rate: number;
  /** Ends the wait for a step early when a stuck machine keeps it from finishing. */
  readonly untilAnyStuck: (step: Promise<unknown>) => Promise<unknown>;
}

/** Time of a lab whose wall clock shows `wallMs` when the keeper begins. */
export function createLabTime(options: LabTimeOptions): LabTime {
  const { keeper, events, state, wallMs, realWallMs, rate: firstRate, untilAnyStuck } = options;
  let baseMs = wallMs;
  let rate = firstRate;
  /** The fastest that time may go while a change is under way. */
  let fastest = firstRate;
  /** Lab time at which the present fast-forward ends by itself; undefined: there is none. */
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
      // A step in progress has to end before the hold begins, and no step can start during it.
      await Promise.all([keeper.setHeld(true), untilAnyStuck(stepping)]);
      return await work();
    } finally {
      if (--holds === 0) await keeper.setHeld(false);
    }
  };
  const nowMs = (): number => baseMs + keeper.status().labMs;
  const pace = (): number => Math.max(fastest, fastForwardUntilMs === undefined ? 0 : FAST_FORWARD_RATE);
  const markClock = (): ClockMark => {
    const now = Math.ceil(nowMs());
    const lastWallMs = Math.max(now + aheadMs(pace()), stepsUntilMs);
    return pace() > 1 || stepsUntilMs > now ? { lastWallMs } : { lastWallMs, pace: { wallMs: now, realMs: realWallMs() } };
  };
  /** Stores how far time may come. */
  const store = (): Promise<unknown> => ignoreFailure(state().save({}), 'the lab reports a failed save');
  const fastForward = async (isOn: boolean): Promise<void> => {
    if (isOn === (fastForwardUntilMs !== undefined)) return;
    fastForwardUntilMs = isOn ? keeper.status().labMs + FAST_FORWARD_MAX_MS : undefined;
    if (isOn) await store();
    // The boot may have ended meanwhile.
    await syncFastForward();
    if (!isOn) void store();
  };
  const changeRate = async (wanted: number): Promise<void> => {
    const isFaster = wanted > fastest;
    rate = wanted;
    fastest = Math.max(fastest, wanted);
    if (isFaster) await store();
    // Another may have been wished for meanwhile.
    await syncRate();
    fastest = rate;
    if (!isFaster) void store();
  };
  keeper.onRate?.((shared) => void (rate = fastest = shared));
  keeper.onStatus((status) => {
    // A hold is too short to be shown as a pause.
    if (holds === 0) events.emit('time', { ...status, wallMs: baseMs + status.labMs });
    if (fastForwardUntilMs !== undefined && status.labMs > fastForwardUntilMs) void fastForward(false);
    else if (baseMs + status.labMs > state().stored.lastWallMs - aheadMs(pace()) * SAVE_AT) void store();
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
    markClock,
    open: {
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

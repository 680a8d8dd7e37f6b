/** A process's clock. Its timers are canceled when the process ends. */
import { untilWholeSecondMs, type Clock, type Stop } from './clock.ts';
import { createRateLimit, type RateLimit } from './rate-limit.ts';
import type { RunQueue } from './run-queue.ts';
import type { TimerHeap } from './timers.ts';

/**
 * The rate limit for very short timers. Work takes no lab time, so a loop with almost no delay, such as a controller with a period of `0s`,
 * would otherwise stop the lab's clock.
 */
const SHORT_TIMERS = { belowMs: 0.1, burst: 1_000, perSecond: 100 } as const;

/**
 * How long a periodic timer may be delayed by default, so that it can share a wake-up with another timer. `maxMs` exceeds etcd's heartbeat
 * interval, so on a control plane node a timer with that much slack can always run together with a heartbeat.
 */
const SLACK = { shareOfPeriod: 0.25, maxMs: 125 } as const;

/**
 * Creates a process's clock. Callbacks go through the process's scope, so they wait while the process is stopped and are dropped once it
 * has ended.
 */
export function processClock(
  timers: TimerHeap,
  queue: RunQueue,
  scope: { deliver(callback: () => void): void; hold(kind: 'timer', release: () => void): Stop; guard<T>(promise: Promise<T>): Promise<T> },
  wallMs: () => number,
): Clock {
  let shortTimers: RateLimit | undefined;
  const shortDelayMs = (ms: number): number =>
    (shortTimers ??= createRateLimit(SHORT_TIMERS.burst, SHORT_TIMERS.perSecond))(1, timers.nowMs) || ms;
  const after = (ms: number, callback: () => void, slackMs = 0): Stop => {
    const run = (): void =>
      queue.enqueue(() => {
        unregister();
        scope.deliver(callback);
      });
    const stopTimer = timers.set(ms >= SHORT_TIMERS.belowMs ? ms : shortDelayMs(ms), run, slackMs);
    const unregister = scope.hold('timer', stopTimer);
    return () => {
      unregister();
      stopTimer();
    };
  };
  const every: Clock['every'] = (ms, tick, options) => {
    let stop: Stop;
    let isStopped = false;
    let dueMs = 0;
    let slackMs = 0;
    const wait = (restMs: number): void => {
      const isAligned = options?.isAligned?.() ?? false;
      const delayMs = isAligned ? restMs + untilWholeSecondMs(wallMs() + restMs) : restMs;
      dueMs = timers.nowMs + delayMs;
      slackMs = isAligned ? 0 : (options?.slackMs?.() ?? Math.min(ms * SLACK.shareOfPeriod, SLACK.maxMs));
      stop = after(delayMs, onDue, slackMs);
    };
    const onDue = (): void => {
      if (isStopped) return;
      const lateMs = Math.max(0, timers.nowMs - dueMs);
      // Ticks delayed by slack are all delivered. Any other delay of a whole period or more collapses into one tick.
      const ticks = slackMs > 0 ? 1 + Math.floor(Math.min(lateMs, slackMs) / ms) : 1;
      const isGap = lateMs >= ticks * ms;
      wait(isGap ? ms : ticks * ms - lateMs);
      for (let left = isGap ? 1 : ticks; left > 0 && !isStopped; left--) tick();
    };
    wait(ms);
    return () => {
      isStopped = true;
      stop();
    };
  };
  return {
    monotonicMs: () => timers.nowMs,
    wallMs,
    after,
    every,
    sleep: (ms, signal) =>
      scope.guard(
        new Promise((resolve, reject) => {
          if (signal?.aborted) return reject(signal.reason as Error);
          const onAbort = (): void => {
            stop();
            reject(signal?.reason as Error);
          };
          const stop = after(ms, () => {
            signal?.removeEventListener('abort', onAbort);
            resolve();
          });
          signal?.addEventListener('abort', onAbort, { once: true });
        }),
      ),
  };
}

/**
 * Detects a worker whose thread has stopped responding. It counts rounds instead of reading a clock, so the time lost to a sleeping laptop,
 * a throttled tab or a blocked page counts as only one round. A silent worker is reported only after another thread has finished a fixed
 * amount of work, so the timeout scales with the device's speed.
 */

/** The minimum interval between the watchdog's checks ("rounds"), in real milliseconds. */
const ROUND_MS = 1_000;
/**
 * The number of watchdog rounds without a message after which a worker is pinged, becomes suspect (which starts the CPU benchmark), and may
 * be reported.
 */
const ROUNDS = { ping: 2, suspect: 3, report: 6 } as const;
/**
 * How many runs of the CPU benchmark (reference-work.ts) must finish before a suspect worker is reported. They take about a second on a
 * laptop.
 */
const BENCHMARK_RUNS = 20;

export interface WatchdogOptions {
  /** Calls back once, after `ms` or any time later. */
  readonly after: (ms: number, callback: () => void) => void;
  /** Runs the CPU benchmark once, on a thread that isn't watched. */
  readonly work: () => Promise<void>;
  /** Reports a silent worker in every round, and once more when it responds again. The machine's lifecycle decides what follows. */
  readonly report: (name: string, isSilent: boolean) => void;
}

export interface Watchdog {
  /** Records that a worker has sent a message. A worker is watched only from its first message, so a slow download is never reported. */
  recordActivity(name: string, ping: () => void): void;
  forget(name: string): void;
}

interface Watched {
  readonly ping: () => void;
  silentRounds: number;
  benchmarkRuns: number;
}

const isSilent = ({ silentRounds, benchmarkRuns }: Watched): boolean => silentRounds >= ROUNDS.report && benchmarkRuns >= BENCHMARK_RUNS;

const needsWork = ({ silentRounds, benchmarkRuns }: Watched): boolean => silentRounds >= ROUNDS.suspect && benchmarkRuns < BENCHMARK_RUNS;

/** Creates the watchdog. Its timer runs only while it has workers to watch. */
export function createWatchdog({ after, work, report }: WatchdogOptions): Watchdog {
  const workers = new Map<string, Watched>();
  let isScheduled = false;
  let isWorking = false;
  const suspects = (): Watched[] => [...workers.values()].filter(needsWork);
  const workWhileSuspected = async (): Promise<void> => {
    isWorking = true;
    try {
      for (let waiting = suspects(); waiting.length > 0; waiting = suspects()) {
        await work();
        for (const worker of waiting) worker.benchmarkRuns++;
      }
    } finally {
      isWorking = false;
    }
  };
  const round = (): void => {
    isScheduled = false;
    schedule();
    for (const [name, worker] of workers) {
      // One ping is enough: it waits in the worker's queue.
      if (++worker.silentRounds === ROUNDS.ping) worker.ping();
      if (isSilent(worker)) report(name, true);
    }
    if (!isWorking) void workWhileSuspected();
  };
  const schedule = (): void => {
    if (isScheduled || workers.size === 0) return;
    isScheduled = true;
    after(ROUND_MS, round);
  };
  return {
    recordActivity(name, ping) {
      const before = workers.get(name);
      workers.set(name, { ping, silentRounds: 0, benchmarkRuns: 0 });
      schedule();
      if (before && isSilent(before)) report(name, false);
    },
    forget: (name) => void workers.delete(name),
  };
}

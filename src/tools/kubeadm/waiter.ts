/**
 * The one loop behind all of kubeadm's waits, and the log that `--v` turns on. A wait repeats an attempt until it succeeds or its timeout
 * passes, and then fails with the last reason.
 */
import { StatusError } from '#apimachinery';
import { klogLine, RequestError } from '#client';
import { NetworkError, RpcError, type Process } from '#host';
import { CommandError } from './command-error.ts';
import { DEFAULT_TIMEOUTS, type Timeouts } from './timeouts.ts';

const INTERVAL_MS = 500;
const RETRY_LEVEL = 5;

/** Go's text for a timeout. It replaces the reason where the real kubeadm keeps none. */
export const DEADLINE_EXCEEDED = 'context deadline exceeded';

/** An attempt throws this when it got an answer, but not yet the one that it waits for. */
export class NotYet extends CommandError {}

export interface Wait {
  /** The configuration's timeout that ends the wait, or a fixed number of attempts. */
  readonly limit: keyof Timeouts | { readonly attempts: number };
  readonly intervalMs?: number;
  /** The text before the last reason in the final error. */
  readonly failure?: string;
  /** The text before each reason in the log, and the `--v` level from which it's printed. */
  readonly note?: string;
  readonly level?: number;
}

/** Whether another attempt could end differently. Any other CommandError is final. */
const isRetried = (error: unknown): error is Error =>
  [NotYet, StatusError, RequestError, NetworkError, RpcError].some((kind) => error instanceof kind);

/** Puts `context` before the message of an expected failure. */
export async function withContext<Result>(context: string, result: Promise<Result>): Promise<Result> {
  try {
    return await result;
  } catch (error) {
    if (isRetried(error)) throw new NotYet(`${context}: ${error.message}`);
    throw error instanceof CommandError ? new CommandError(`${context}: ${error.message}`) : error;
  }
}

export class Waiter {
  constructor(
    readonly process: Process,
    readonly timeouts: Timeouts = DEFAULT_TIMEOUTS,
    readonly verbosity = 0,
  ) {}

  /** Prints a line on standard error if `--v` is at least `level`. */
  async log(level: number, message: string): Promise<void> {
    const { stderr, clock, pid } = this.process;
    if (this.verbosity >= level) await stderr.write(klogLine('info', clock.wallMs(), pid, 'kubeadm', message));
  }

  /** Returns the result of the first attempt that succeeds. Rejects with CommandError when the limit is reached. */
  async until<Result>(wait: Wait, attempt: () => Promise<Result> | Result): Promise<Result> {
    const { limit, intervalMs = INTERVAL_MS, failure, note = 'Retrying due to error', level = RETRY_LEVEL } = wait;
    const { clock, telemetry } = this.process;
    const deadlineMs = clock.monotonicMs() + (typeof limit === 'string' ? this.timeouts[limit] : Infinity);
    const attempts = typeof limit === 'string' ? Infinity : limit.attempts;
    for (let count = 1; ; count++) {
      let reason: string;
      try {
        return await attempt();
      } catch (error) {
        if (!isRetried(error)) throw error;
        reason = error.message;
      }
      telemetry.log('info', `kubeadm: ${note}: ${reason}`);
      await this.log(level, `${note}: ${reason}`);
      if (count < attempts) await clock.sleep(Math.max(0, Math.min(intervalMs, deadlineMs - clock.monotonicMs())));
      if (count >= attempts || clock.monotonicMs() >= deadlineMs) throw new CommandError(failure ? `${failure}: ${reason}` : reason);
    }
  }
}

/** Logs the failures that clients can cause at any rate, with the real server's words. */
import { StatusError } from '#apimachinery';
import { aggregateText } from '#client';
import { createRateLimit, type Clock } from '#host';
import { errorMessage } from '#stdlib';
import type { RequestInfo } from './request-info.ts';

/** Further lines are dropped, so that a flood of failing requests doesn't fill the node's disk. */
const LINES = { burst: 100, perSecond: 10 } as const;

type Level = 'info' | 'warning' | 'error';

/** Returns the Go value that the real server prints for an error from its etcd client. */
function goValueOf(message: string): string {
  const quoted = JSON.stringify(message);
  if (message === 'context deadline exceeded') return 'context.deadlineExceededError{}';
  return message.startsWith('etcdserver: ') ? `rpctypes.EtcdError{desc:${quoted}}` : `&errors.errorString{s:${quoted}}`;
}

export class FailureLog {
  readonly #limit = createRateLimit(LINES.burst, LINES.perSecond);

  constructor(
    private readonly clock: Clock,
    private readonly log: (level: Level, message: string, source?: string) => void,
  ) {}

  write(level: Level, message: string, source?: string): void {
    const nowMs = this.clock.monotonicMs();
    if (this.#limit(0, nowMs) > 0) return;
    this.#limit(1, nowMs);
    this.log(level, message, source);
  }

  unauthenticated(problems: readonly string[]): void {
    this.write('error', `"Unable to authenticate the request" err=${JSON.stringify(aggregateText(problems))}`, 'authentication.go:75');
  }

  /** Logs a request that ended with 500. An error without a reason comes from etcd. */
  internalError(method: string, path: string, error: unknown): void {
    const message = errorMessage(error);
    if (!(error instanceof StatusError) || error.status.reason) return this.write('error', `${method} ${path}: ${message}`);
    this.#unhandled(`apiserver received an error that is not an metav1.Status: ${goValueOf(message)}: ${message}`, 'status.go:71');
  }

  timedOut({ method, path }: RequestInfo): void {
    this.#unhandled('apiserver was unable to write a JSON response: http: Handler timeout', 'writers.go:123');
    const request = `method=${JSON.stringify(method)} path=${JSON.stringify(path)}`;
    this.write('error', `"Post-timeout activity" logger="UnhandledError" ${request} result=null`, 'timeout.go:140');
  }

  writeTimedOut(): void {
    const outcome = 'time-elapsed: 0s, panicked: false, err: context deadline exceeded, panic-reason: <nil>';
    this.#unhandled(`FinishRequest: post-timeout activity - ${outcome}`, 'finisher.go:175');
  }

  #unhandled(message: string, source: string): void {
    this.write('error', `"Unhandled Error" err=${JSON.stringify(message)} logger="UnhandledError"`, source);
  }
}

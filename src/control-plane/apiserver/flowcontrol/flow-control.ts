/**
 * API Priority and Fairness, which runs between authentication and authorization. A request holds seats (units of concurrency) of its
 * priority level until its response is ready. A watch holds them until its initial events are ready.
 */
import type { load } from '#contracts';
import type { HttpAnswer, Stop } from '#host';
import type { User } from '../authentication/user.ts';
import type { Core } from '../core.ts';
import type { RequestInfo } from '../request-info.ts';
import { requestTimeoutMs } from '../request-timeout.ts';
import { distinguisherOf } from './classification.ts';
import type { Ticket, Verdict } from './level.ts';
import { ClientTable, levelLoad, type ClientCounts } from './load.ts';
import { createFlowMetrics, type FlowMetrics } from './metrics.ts';
import { createInFlightRouter, PriorityRouter, type Route, type Router } from './router.ts';
import { estimateSeats } from './seat-estimate.ts';

/** The fraction of its timeout that a request may spend in a queue. */
const WAIT_PART = 0.25;
const WAIT_MS_MAX = 60_000;
/** How often the router is refreshed while requests are queued. Otherwise, only a new request would update the levels' seat limits. */
const REFRESH_MS = 1_000;

export interface Admission extends Ticket {
  readonly route: Route;
  readonly client: ClientCounts;
  /** Set if the request is queued. It resolves once the request has its seats or a `refusal`. */
  waiting?: Promise<void>;
  refusal?: HttpAnswer;
}

/** Builds the 429 response. It's plain text, because a real server refuses before it reads the Accept header. */
const tooManyRequests = (retrySeconds: number): HttpAnswer => ({
  status: 429,
  headers: [
    ['content-type', 'text/plain; charset=utf-8'],
    ['retry-after', String(retrySeconds)],
    ['x-content-type-options', 'nosniff'],
  ],
  body: 'Too many requests, please try again later.\n',
});

export class FlowControl {
  readonly router: Router;
  private readonly metrics: FlowMetrics | undefined;
  private readonly clients = new ClientTable();
  private readonly startedMs: number;
  private waitingCount = 0;
  private stopRefreshing: Stop | undefined;

  constructor(private readonly core: Core) {
    const { hasPriorityAndFairness } = core.config;
    this.router = hasPriorityAndFairness ? new PriorityRouter(core) : createInFlightRouter(core);
    this.metrics = hasPriorityAndFairness ? createFlowMetrics(core.metrics) : undefined;
    this.startedMs = core.clock.monotonicMs();
  }

  /**
   * Starts, queues or refuses a request. Returns undefined if flow control doesn't apply to it. Unless the request is refused, the caller
   * must `release` the result.
   */
  admit(info: RequestInfo, user: User, signal: AbortSignal): Admission | undefined {
    const timeoutMs = requestTimeoutMs(this.core.config, info);
    const route = this.router.route(info, user);
    if (!route) return undefined;
    const { level, schema } = route;
    const schemaName = schema?.metadata.name ?? '';
    const arrivedMs = this.core.clock.monotonicMs();
    const admission: Admission = {
      route,
      info,
      user,
      schema: schemaName,
      distinguisher: schema && (level.queuing?.queues ?? 0) > 1 ? distinguisherOf(schema, info, user) : '',
      seats: schema ? estimateSeats(this.core, info, level) : 1,
      arrivedMs,
      client: this.clients.count(info, user, schemaName, level.name, arrivedMs),
    };
    const verdict = level.enter(admission);
    if (verdict) this.decide(admission, verdict, 0);
    else admission.waiting = this.wait(admission, timeoutMs, signal);
    return admission;
  }

  /** Frees the seats. If the request has to hold them longer (see level.ts), it returns a promise that the response must wait for. */
  release(admission: Admission, cpuMs: number): Promise<void> | undefined {
    const { clock } = this.core;
    const remainingMs = admission.route.level.remainingServiceMs(admission, cpuMs);
    if (remainingMs > 0) return clock.sleep(remainingMs).then(() => this.finish(admission));
    this.finish(admission);
    return undefined;
  }

  load(): load.ApiLoad {
    const atMs = this.core.clock.monotonicMs();
    const levels = this.core.config.hasPriorityAndFairness ? this.router.levels.map(levelLoad) : [];
    return { startedMs: this.startedMs, atMs, clients: this.clients.list(atMs), levels };
  }

  private async wait(admission: Admission, timeoutMs: number, signal: AbortSignal): Promise<void> {
    const { clock } = this.core;
    if (this.waitingCount++ === 0) this.stopRefreshing = clock.every(REFRESH_MS, () => this.router.refresh());
    const limitMs = Math.min(WAIT_MS_MAX, WAIT_PART * timeoutMs);
    const verdict = await admission.route.level.wait(admission, limitMs, signal);
    if (--this.waitingCount === 0) this.stopRefreshing?.();
    this.decide(admission, verdict, clock.monotonicMs() - admission.arrivedMs);
  }

  private decide(admission: Admission, verdict: Verdict, waitedMs: number): void {
    const { level, schema } = admission.route;
    const { stats } = admission.client;
    this.metrics?.decided(admission, level.name, verdict, waitedMs);
    stats.waitedMs += waitedMs;
    if (verdict === 'dispatched' || waitedMs > 0) stats.dequeued++;
    if (verdict === 'dispatched') return;
    stats.rejected++;
    admission.refusal = tooManyRequests(schema ? level.retryAfter.next(admission.arrivedMs + waitedMs) : 1);
  }

  private finish(admission: Admission): void {
    const { level } = admission.route;
    const durationMs = level.finish(admission);
    admission.client.stats.finished++;
    admission.client.stats.executedMs += durationMs;
    this.metrics?.finished(admission, level.name, durationMs);
  }
}

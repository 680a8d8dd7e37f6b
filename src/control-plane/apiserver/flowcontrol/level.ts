/**
 * A priority level, which gives a request its seats, queues it or rejects it.
 *
 * With spare CPU, a request takes almost no simulated time, so even a burst would never fill a level. The level therefore also counts the
 * seats of finished requests that would still be running on a real server. Once the total reaches half of the level's limit, requests hold
 * their seats for a realistic time.
 */
import type { Clock } from '#host';
import type { User } from '../authentication/user.ts';
import type { RequestInfo } from '../request-info.ts';
import { DemandMeter, type Demand, type SeatBounds, type Shares } from './borrowing.ts';
import { FairQueues, type Queue, type Queuing } from './fair-queues.ts';
import { RetryAfter } from './retry-after.ts';

/** The shortest time for which a request holds its seat: about what a small request takes on a real server, including time off the CPU. */
const SERVICE_MS_MIN = 5;

/** What a level decides about a request. As on a real server, a client that disconnects while queued counts as a time-out. */
export type Verdict = 'dispatched' | 'concurrency-limit' | 'queue-full' | 'time-out';

/** A request that's queued or executing in a priority level. `Level` sets the optional fields. */
export interface Ticket {
  readonly info: RequestInfo;
  readonly user: User;
  readonly schema: string;
  readonly distinguisher: string;
  readonly seats: number;
  readonly arrivedMs: number;
  queue?: Queue<Ticket> | undefined;
  startedMs?: number;
  leaveQueue?: (verdict: Verdict) => void;
}

export class Level {
  /** The FlowSchemas that route to this level. */
  schemas: readonly string[] = [];
  shares: Shares = {};
  queuing: Queuing | undefined;
  bounds: SeatBounds = { nominal: 0, lower: 0, upper: 0 };
  demand: Demand = { peak: 0, average: 0, deviation: 0, smoothed: 0 };
  /** The level's configuration was deleted, and it's draining its remaining requests. */
  isQuiescing = false;
  seatsInUse = 0;
  readonly executing = new Set<Ticket>();
  readonly queues = new FairQueues<Ticket>();
  readonly meter: DemandMeter;
  readonly retryAfter = new RetryAfter();
  readonly counts = { requests: 0, dispatched: 0, rejected: 0, cancelled: 0, waitedMs: 0, executedMs: 0 };
  private burstEndMs = 0;
  private burstSeats = 0;

  constructor(
    readonly name: string,
    private readonly clock: Clock,
    public limit = 0,
  ) {
    this.meter = new DemandMeter(clock.monotonicMs());
  }

  get isExempt(): boolean {
    return this.name === 'exempt';
  }

  /** Whether no request is executing. An idle level accepts any request, so even a level with zero seats serves one at a time. */
  get isIdle(): boolean {
    return this.executing.size === 0;
  }

  setLimit(seats: number): void {
    this.limit = seats;
    this.dispatch();
  }

  /** Starts or rejects a request. Returns undefined if it has to be queued, which the caller does with `wait`. */
  enter(ticket: Ticket): Verdict | undefined {
    const { queuing, queues } = this;
    this.counts.requests++;
    ticket.queue = queuing && queues.choose(`${ticket.schema}/${ticket.distinguisher}`, queuing);
    const mayStart = queues.waitingCount === 0 && this.hasRoomFor(ticket);
    if (!mayStart && (!queuing || ticket.queue!.waiting.length >= queuing.queueLengthLimit)) {
      this.counts.rejected++;
      return queuing ? 'queue-full' : 'concurrency-limit';
    }
    this.meter.add(ticket.seats, ticket.arrivedMs);
    if (!mayStart) return undefined;
    this.start(ticket, ticket.arrivedMs);
    return 'dispatched';
  }

  wait(ticket: Ticket, limitMs: number, signal: AbortSignal): Promise<Verdict> {
    return new Promise((resolve) => {
      const cancel = (): void => this.giveUp(ticket);
      const stopTimer = this.clock.after(limitMs, cancel);
      signal.addEventListener('abort', cancel);
      ticket.leaveQueue = (verdict) => {
        stopTimer();
        signal.removeEventListener('abort', cancel);
        this.queues.remove(ticket.queue!, ticket);
        this.counts.waitedMs += this.clock.monotonicMs() - ticket.arrivedMs;
        resolve(verdict);
      };
      this.queues.add(ticket.queue!, ticket);
      if (signal.aborted) cancel();
      else this.dispatch();
    });
  }

  /** Notes that a request's response is ready, and returns how much longer the request has to hold its seats. */
  remainingServiceMs({ seats, startedMs }: Ticket, cpuMs: number): number {
    const nowMs = this.clock.monotonicMs();
    const dueMs = startedMs! + Math.max(SERVICE_MS_MIN, cpuMs);
    if (this.isExempt || dueMs <= nowMs) return 0;
    if (nowMs >= this.burstEndMs) {
      this.burstEndMs = dueMs;
      this.burstSeats = 0;
    }
    if (2 * (this.burstSeats + this.seatsInUse) >= this.limit) return dueMs - nowMs;
    this.burstSeats += seats;
    return 0;
  }

  /** Frees a dispatched request's seats, and returns how long it held them. */
  finish(ticket: Ticket): number {
    const nowMs = this.clock.monotonicMs();
    const durationMs = nowMs - ticket.startedMs!;
    this.executing.delete(ticket);
    this.seatsInUse -= ticket.seats;
    this.counts.executedMs += durationMs;
    this.meter.add(-ticket.seats, nowMs);
    if (ticket.queue) this.queues.finish(ticket.queue, ticket, durationMs);
    this.dispatch();
    return durationMs;
  }

  private hasRoomFor({ seats }: Ticket): boolean {
    return this.seatsInUse + seats <= this.limit || this.isIdle || this.isExempt;
  }

  private start(ticket: Ticket, nowMs: number): void {
    ticket.startedMs = nowMs;
    this.executing.add(ticket);
    this.seatsInUse += ticket.seats;
    this.counts.dispatched++;
    if (ticket.queue) this.queues.start(ticket.queue, ticket);
  }

  private giveUp(ticket: Ticket): void {
    ticket.leaveQueue!('time-out');
    this.counts.rejected++;
    this.counts.cancelled++;
    this.meter.add(-ticket.seats, this.clock.monotonicMs());
    this.dispatch();
  }

  /**
   * Starts queued requests while there are enough free seats. A request that doesn't fit blocks the smaller ones behind it, so it can't
   * starve.
   */
  private dispatch(): void {
    for (let next = this.queues.peek(); next && this.hasRoomFor(next); next = this.queues.peek()) {
      this.start(next, this.clock.monotonicMs());
      next.leaveQueue!('dispatched');
    }
  }
}

/**
 * The controllers' work queue (client-go's util/workqueue). Keys are deduplicated, and a key that is added while it's being processed is
 * requeued afterward. Retries have an exponential back-off per key and a shared rate limit.
 */
import type { Clock, Counter, Gauge, Histogram, Telemetry } from '#host';
import { tokenBucket } from './back-off.ts';

export interface WorkQueue {
  add(key: string): void;
  /** Adds the key after a delay. If it's already waiting, the earlier time wins. */
  addAfter(key: string, ms: number): void;
  /**
   * Adds the key after its back-off, which by default doubles from 5 ms up to 1,000 s. All keys share a limit of 10 retries per second,
   * with bursts of 100.
   */
  addRateLimited(key: string): void;
  /** The next key, or undefined once the queue is shut down and empty. */
  get(): Promise<string | undefined>;
  /** Must be called after processing a key, or `get` never returns that key again. */
  done(key: string): void;
  /** Resets the key's failure count. */
  forget(key: string): void;
  numRequeues(key: string): number;
  readonly length: number;
  /** Stops accepting keys. `get` returns the remaining ones, and then undefined. */
  shutDown(): void;
}

export interface WorkQueueOptions {
  /** The label of the queue's metrics. */
  readonly name: string;
  readonly clock: Clock;
  readonly telemetry?: Telemetry;
  /** The first retry delay. Defaults to 5 ms. */
  readonly baseDelayMs?: number;
  /** The longest retry delay. Defaults to 1,000 s. */
  readonly maxDelayMs?: number;
}

const BUCKET_PER_SECOND = 10;
const BUCKET_BURST = 100;
const DURATION_BUCKETS: readonly number[] = [1e-8, 1e-7, 1e-6, 1e-5, 1e-4, 1e-3, 1e-2, 0.1, 1, 10];

interface QueueMetrics {
  readonly depth: Gauge;
  readonly adds: Counter;
  readonly retries: Counter;
  readonly waited: Histogram;
  readonly worked: Histogram;
}

function metricsOf(telemetry: Telemetry): QueueMetrics {
  const { metrics } = telemetry;
  return {
    depth: metrics.gauge('workqueue_depth', 'Keys that are waiting for a worker.', ['name']),
    adds: metrics.counter('workqueue_adds_total', 'Keys put into the queue.', ['name']),
    retries: metrics.counter('workqueue_retries_total', 'Keys queued again after a failure.', ['name']),
    waited: metrics.histogram('workqueue_queue_duration_seconds', 'Seconds that a key waited for a worker.', DURATION_BUCKETS, ['name']),
    worked: metrics.histogram('workqueue_work_duration_seconds', 'Seconds that a worker spent on a key.', DURATION_BUCKETS, ['name']),
  };
}

class KeyQueue implements WorkQueue {
  private readonly ready: string[] = [];
  /** Keys that need work; a superset of `ready`. */
  private readonly dirty = new Set<string>();
  /** The keys that are being processed, with their start times. */
  private readonly processing = new Map<string, number>();
  private readonly addedMs = new Map<string, number>();
  private readonly failures = new Map<string, number>();
  private readonly delayed = new Map<string, { dueMs: number; stop: () => void }>();
  private readonly bucket = tokenBucket(BUCKET_PER_SECOND, BUCKET_BURST);
  private readonly workers: ((key: string | undefined) => void)[] = [];
  private readonly metrics: QueueMetrics | undefined;
  private isShutDown = false;

  constructor(private readonly options: WorkQueueOptions) {
    this.metrics = options.telemetry && metricsOf(options.telemetry);
  }

  private markProcessing(key: string): void {
    const { clock, name } = this.options;
    const now = clock.monotonicMs();
    this.dirty.delete(key);
    this.processing.set(key, now);
    this.metrics?.waited.observe((now - (this.addedMs.get(key) ?? now)) / 1000, name);
    this.addedMs.delete(key);
    this.metrics?.depth.set(this.ready.length, name);
  }

  private enqueue(key: string): void {
    const worker = this.workers.shift();
    if (worker) {
      this.markProcessing(key);
      worker(key);
    } else {
      this.ready.push(key);
      this.metrics?.depth.set(this.ready.length, this.options.name);
    }
  }

  add(key: string): void {
    if (this.isShutDown || this.dirty.has(key)) return;
    this.metrics?.adds.add(1, this.options.name);
    this.addedMs.set(key, this.options.clock.monotonicMs());
    this.dirty.add(key);
    if (!this.processing.has(key)) this.enqueue(key);
  }

  addAfter(key: string, ms: number): void {
    if (this.isShutDown) return;
    if (ms <= 0) return this.add(key);
    const { clock } = this.options;
    const dueMs = clock.monotonicMs() + ms;
    const waiting = this.delayed.get(key);
    if (waiting && waiting.dueMs <= dueMs) return;
    waiting?.stop();
    const stop = clock.after(ms, () => {
      this.delayed.delete(key);
      this.add(key);
    });
    this.delayed.set(key, { dueMs, stop });
  }

  addRateLimited(key: string): void {
    const { name, clock, baseDelayMs = 5, maxDelayMs = 1_000_000 } = this.options;
    const count = this.numRequeues(key);
    this.failures.set(key, count + 1);
    this.metrics?.retries.add(1, name);
    const backOffMs = Math.min(baseDelayMs * 2 ** Math.min(count, 40), maxDelayMs);
    this.addAfter(key, Math.max(backOffMs, this.bucket.reserve(clock.monotonicMs())));
  }

  get(): Promise<string | undefined> {
    const key = this.ready.shift();
    if (key !== undefined) {
      this.markProcessing(key);
      return Promise.resolve(key);
    }
    if (this.isShutDown) return Promise.resolve(undefined);
    return new Promise((resolve) => this.workers.push(resolve));
  }

  done(key: string): void {
    const { clock, name } = this.options;
    const startedMs = this.processing.get(key);
    if (startedMs !== undefined) this.metrics?.worked.observe((clock.monotonicMs() - startedMs) / 1000, name);
    this.processing.delete(key);
    if (this.dirty.has(key)) this.enqueue(key);
  }

  forget(key: string): void {
    this.failures.delete(key);
  }

  numRequeues(key: string): number {
    return this.failures.get(key) ?? 0;
  }

  get length(): number {
    return this.ready.length;
  }

  shutDown(): void {
    this.isShutDown = true;
    for (const { stop } of this.delayed.values()) stop();
    this.delayed.clear();
    for (const worker of this.workers.splice(0)) worker(undefined);
  }
}

export function workQueue(options: WorkQueueOptions): WorkQueue {
  return new KeyQueue(options);
}

/** Adds up the CPU time and memory that one request needs, and charges them to the machine. */
import type { Kind } from '#api';
import type { KubeObject } from '#apimachinery';
import { Cancellation, type Capacity, type Clock, type CpuWork } from '#host';
import { API_COSTS, MIB } from './constants.ts';

/** A part of a request that may be slow. It has no end while it's running, and `fields` are `name:value` pairs for the log. */
export interface Step {
  readonly name: string;
  readonly fields: string;
  readonly startMs: number;
  endMs?: number;
  hasFailed?: boolean;
}

/** A write that etcd has committed. */
export interface StoredWrite {
  readonly kind: Kind;
  readonly object: KubeObject;
  readonly old: KubeObject | undefined;
  readonly isRemoved: boolean;
}

export class RequestWork {
  /** Whether the client has disconnected, or the request has timed out. */
  aborted = false;
  paidMs = 0;
  /** The request's last write, for its span. */
  stored: StoredWrite | undefined;
  private owedMs: number;
  private memoryBytes = 0;
  private running: CpuWork | undefined;
  private cancellation: Cancellation | undefined;

  constructor(
    private readonly capacity: Capacity,
    private readonly clock: Clock,
    isWrite: boolean,
    /** The list that collects the request's steps. Undefined unless the server logs slow requests. */
    readonly steps: Step[] | undefined,
  ) {
    this.owedMs = API_COSTS.requestMs + (isWrite ? API_COSTS.writeMs : 0);
  }

  scanned(objects: number): void {
    this.owedMs += objects * API_COSTS.scanMs;
  }

  readFromEtcd(values: readonly { readonly value: string }[]): void {
    let bytes = 0;
    for (const { value } of values) bytes += value.length;
    this.owedMs += API_COSTS.etcdReadMs + values.length * API_COSTS.decodeMs + (bytes / MIB) * API_COSTS.decodeMsPerMiB;
    this.memoryBytes += bytes * API_COSTS.readBytesPerByte;
  }

  /** Charges for writing an object, which is assumed to need as much memory as reading one. */
  wrote(bytes: number): void {
    this.owedMs += (bytes / MIB) * API_COSTS.writeMsPerMiB;
    this.memoryBytes += bytes * API_COSTS.readBytesPerByte;
  }

  listed(objects: number): void {
    this.owedMs += objects * API_COSTS.encodeMs;
  }

  sent(bytes: number): void {
    this.owedMs += (bytes / MIB) * API_COSTS.encodeMsPerMiB;
    this.memoryBytes += bytes * API_COSTS.sentBytesPerByte;
  }

  /** Charges for a watch's initial events. They're sent one by one, so they cost CPU time but no memory. */
  replayed(events: number, bytes: number): void {
    this.owedMs += events * API_COSTS.initialEventMs + (bytes / MIB) * API_COSTS.encodeMsPerMiB;
  }

  /** Spends the accumulated CPU time while holding the memory. Returns undefined if there's nothing to wait for. */
  pay(): Promise<void> | undefined {
    if (this.aborted) return undefined;
    this.running = this.capacity.spendCpu(this.owedMs);
    this.paidMs += this.owedMs;
    this.owedMs = 0;
    if (this.running) return this.running.then(this.capacity.holdMemory(this.memoryBytes));
    // Allocate the memory and release it immediately, so that one large request can exceed a memory limit even if it takes no time.
    if (this.memoryBytes >= MIB) this.capacity.holdMemory(this.memoryBytes)();
    return undefined;
  }

  abort(): void {
    this.aborted = true;
    this.running?.cancel();
    this.cancellation?.abort(new Error('context canceled'));
  }

  /** Aborts with the request. Check `aborted` before you take it. */
  get signal(): AbortSignal {
    return (this.cancellation ??= new Cancellation()).signal;
  }

  /** Runs `task`, and records it as a step. */
  step<T>(name: string, fields: () => string, task: () => Promise<T>): Promise<T> {
    if (!this.steps) return task();
    const step: Step = { name, fields: fields(), startMs: this.clock.monotonicMs() };
    const end = (hasFailed: boolean) => (): Step => Object.assign(step, { hasFailed, endMs: this.clock.monotonicMs() });
    this.steps.push(step);
    const result = task();
    result.then(end(false), end(true));
    return result;
  }
}

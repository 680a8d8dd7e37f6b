/**
 * The load counters that API servers and etcd members report through `telemetry.onLoad`. They count from the start of the process, so rates
 * come from the difference between two readings with the same `startedMs`.
 */

export interface RequestCounts {
  /** All requests that arrived, including those that were rejected later. */
  readonly requests: number;
  readonly rejected: number;
  /** The total queue time of the requests that have left their queues. */
  readonly waitedMs: number;
  /** The requests that left their queue, because they got a seat (a concurrency slot) or stopped waiting. */
  readonly dequeued: number;
  readonly finished: number;
  /** The sum of the time for which the finished requests held their seats. */
  readonly executedMs: number;
}

/** The requests of one user at one priority level. */
export interface ClientLoad extends RequestCounts {
  readonly user: string;
  /** The priority level's name. Empty if API Priority and Fairness is off. */
  readonly level: string;
  readonly flowSchema: string;
  /** The pods whose tokens were used in the last minute, as `namespace/name`. */
  readonly pods: readonly string[];
  /** The most common verb and resource among recent requests. For a non-resource request, `resource` is the path. */
  readonly verb: string;
  readonly resource: string;
}

export interface LevelLoad extends RequestCounts {
  readonly name: string;
  readonly type: 'Exempt' | 'Queue' | 'Reject';
  readonly nominalSeats: number;
  /** The limit after lending and borrowing. */
  readonly limitSeats: number;
  readonly seatsInUse: number;
  readonly executing: number;
  readonly waiting: number;
  readonly queues: number;
  readonly queueLengthLimit: number;
  /** The lengths of the queues that aren't empty. */
  readonly queueLengths: readonly number[];
}

export interface ApiLoad {
  /** When the process started. Like `atMs`, it's on the machine's monotonic clock. */
  readonly startedMs: number;
  readonly atMs: number;
  /** The load by client. When the list is full, a new client replaces the one that has been idle the longest. */
  readonly clients: readonly ClientLoad[];
  /** The load by priority level. Empty if API Priority and Fairness is off. */
  readonly levels: readonly LevelLoad[];
}

/** An etcd member's load. The counts run from the start of its process. */
export interface EtcdLoad {
  readonly startedMs: number;
  readonly atMs: number;
  /** The number of entries written to the member's log. */
  readonly writes: number;
  readonly fsyncs: number;
  /** The total duration of all fsyncs. */
  readonly fsyncMs: number;
  /** How long the current fsync has been running, or 0. */
  readonly pendingFsyncMs: number;
}

/**
 * The telemetry API: logs, spans (W3C trace context, OpenTelemetry names), Prometheus metrics and live facts. They leave a machine in
 * batches over the management channel, and cost almost nothing when unobserved.
 */
import type { ComponentReport } from './component-events.ts';

/** Values of labels and attributes. */
export type Attributes = Readonly<Record<string, string | number | boolean>>;

/** The user agent of the lab's visitors. The API server records no spans for it. */
export const VISITORS_USER_AGENT = 'tabernetes-visitors';
/** The trace of the visitors' requests to pods. No machine records its spans, which would drown out the user's. */
export const UNRECORDED_TRACE_ID = 'ffffffffffffffffffffffffffffffff';
export const UNRECORDED_TRACEPARENT = `00-${UNRECORDED_TRACE_ID}-ffffffffffffffff-00`;

/** A trace span in progress. */
export interface Span {
  /** The `traceparent` header value to propagate. */
  readonly traceparent: string;
  end(attributes?: Attributes): void;
}

/** A number that only grows. Label values are given in the order of the label names. */
export interface Counter {
  add(amount?: number, ...labelValues: string[]): void;
}
/** A number that goes up and down. */
export interface Gauge {
  set(value: number, ...labelValues: string[]): void;
}
/** A distribution over fixed buckets. */
export interface Histogram {
  observe(value: number, ...labelValues: string[]): void;
  observeMany(count: number, value: number, ...labelValues: string[]): void;
}

/** The metrics of one process, under the real components' names. */
export interface Metrics {
  /** Registers a function that formats additional metric families at each scrape. */
  collect(text: () => string): void;
  counter(name: string, help: string, labelNames?: readonly string[]): Counter;
  gauge(name: string, help: string, labelNames?: readonly string[]): Gauge;
  histogram(name: string, help: string, buckets: readonly number[], labelNames?: readonly string[]): Histogram;
  /** Prometheus text exposition, as `/metrics` serves it. */
  text(): string;
}

/** Live details about a component, which the cluster map shows beside its lifecycle state. */
export interface ComponentFacts {
  /** Whether the component is the Raft leader, or acts as the leader of its election by Lease. */
  readonly leader?: boolean;
  /** The other holder that a leader has seen in its Lease while it still acts, or an empty string. */
  readonly displacedBy?: string;
  readonly raft?: {
    readonly role: 'follower' | 'pre-candidate' | 'candidate' | 'leader' | 'learner';
    readonly term: number;
    readonly commit: number;
    readonly applied: number;
  };
  readonly [fact: string]: unknown;
}

/** A process's reporting API. */
export interface Telemetry {
  /** Writes a line to the component's log. Containers write to stdout and stderr instead. */
  log(level: 'info' | 'warning' | 'error', message: string, attributes?: Attributes): void;
  /** Starts a span. `parent` is the `traceparent` value of the request that caused it. */
  span(name: string, attributes?: Attributes, parent?: string): Span;
  readonly metrics: Metrics;
  /** Sets the state that the map shows for a component, and merges `facts` into its facts. */
  publishState(component: string, state: string, facts?: ComponentFacts): void;
  /** Passes an event to the components' lifecycle actors. */
  report(event: ComponentReport): void;
  /** Registers a state machine for the page to inspect, until the process exits or the returned function is called. */
  trackLifecycle(describe: () => unknown): () => void;
  /**
   * Calls `atExit` after the process has exited, and keeps the state machine description that it returns until another process calls
   * `takeLifecycle`.
   */
  leaveLifecycle(key: string, atExit: () => unknown): void;
  /** Removes and returns the description that an earlier process stored under this key with `leaveLifecycle`. */
  takeLifecycle(key: string): unknown;
  /** Merges live facts into those of this process's own component. */
  facts(facts: ComponentFacts): void;
  /**
   * Registers a handler for state that is too large to report continuously. It lasts until the process exits, and must have no side
   * effects. With the topic `files`, it lists the configuration that the process is running with, as `FileAsRead`.
   */
  onInspect(answer: (question: unknown) => unknown, topic?: 'files' | 'cgroup-driver' | 'refused-manifests'): void;
  /**
   * Registers a function that reads the component's load counters, and returns a new object each time. The machine samples it every few
   * seconds for the page's Load scene. `isKept` is true if the sample is stored in the history, and false for a read on demand.
   */
  onLoad(read: (isKept: boolean) => unknown): void;
}

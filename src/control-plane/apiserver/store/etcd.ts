/** The etcd operations that the API server uses: reads, transactions, watches and leases. See etcd-connection.ts for the implementation. */
import type { etcd } from '#contracts';

export interface EtcdWatch {
  cancel(): void;
  /** Requests a progress notification, which is a response without events. */
  requestProgress(): void;
}

/** Receives the responses of an etcd watch. No callback runs after `onEnd`. */
export interface EtcdWatchListener {
  onResponse(response: etcd.WatchResponse): void;
  /** Called when the watch breaks or etcd cancels it. After a compaction, the last response has `compactRevision` set. */
  onEnd(error: Error): void;
}

export interface EtcdCall {
  /** Identifies the call's parent span. */
  readonly traceparent?: string;
  /** Ends the call. A write that is still waiting for a connection is then never sent. */
  readonly signal?: AbortSignal;
}

/** The part of an etcd client that storage uses. Every method rejects with an Error that carries etcd's text. */
export interface Etcd {
  range(request: etcd.RangeRequest, options?: EtcdCall): Promise<etcd.RangeResponse>;
  txn(request: etcd.TxnRequest, options?: EtcdCall): Promise<etcd.TxnResponse>;
  watch(request: etcd.WatchCreateRequest, listener: EtcdWatchListener): EtcdWatch;
  /** Grants a lease for `ttl` seconds and returns its ID. */
  grantLease(ttl: number): Promise<string>;
  compact(revision: number): Promise<void>;
  /** Whether a value should be rewritten even if it's unchanged, for example because it was encrypted with an old key. */
  isOutdated?(kv: etcd.KeyValue): boolean;
}

/** The end of the range of all keys that begin with `prefix` (its last character raised by one). */
export function prefixEnd(prefix: string): string {
  const last = prefix.charCodeAt(prefix.length - 1);
  return prefix.slice(0, -1) + String.fromCharCode(last + 1);
}

/** An etcd member's internal state, read over the management channel for the lab's etcd view. A real etcd doesn't expose this much. */

/** A query for a member's state. `indexes` selects the log entries to return. */
export interface Question {
  readonly indexes?: readonly number[];
}

/** An entry of a member's log, without the values that it writes. */
export interface Entry {
  readonly index: number;
  readonly term: number;
  readonly isOnDisk: boolean;
  /** The equivalent etcdctl command, such as `put /registry/pods/default/web`, or '' for a new leader's no-op entry. */
  readonly request: string;
}

/** A client, identified by its address and certificate. */
export interface Client {
  readonly address: string;
  /** The certificate's common name, or '' without a certificate. */
  readonly commonName: string;
  /** The number of open connections, which is 0 after the client has disconnected. */
  readonly connections: number;
}

/** A lease, with its key count and one sample key. */
export interface Lease {
  readonly id: string;
  readonly ttlSeconds: number;
  /** The remaining time. Undefined except on the leader, which alone tracks it. */
  readonly remainingSeconds: number | undefined;
  readonly keys: number;
  readonly firstKey: string | undefined;
}

/** A member's current state. The lists may be truncated, but the counts are exact. */
export interface Member {
  readonly role: 'follower' | 'pre-candidate' | 'candidate' | 'leader' | 'learner';
  readonly term: number;
  readonly commit: number;
  readonly applied: number;
  /** The first index in the member's log. Earlier entries have been compacted into the snapshot. */
  readonly firstIndex: number;
  readonly lastIndex: number;
  /** The requested entries that are in the member's log. */
  readonly entries: readonly Entry[];
  /** The newest entry in the write-ahead log. */
  readonly walIndex: number;
  /** The last index in the snapshot, or 0. The next snapshot is taken after `snapshotCount` more entries. */
  readonly snapshotIndex: number;
  readonly snapshotCount: number;
  readonly sizeBytes: number;
  readonly sizeInUseBytes: number;
  readonly revision: number;
  /** The revision up to which history has been compacted. 0 or less before the first compaction. */
  readonly compactRevision: number;
  /** The first key of each watcher's range. */
  readonly watched: readonly string[];
  readonly watcherCount: number;
  readonly leases: readonly Lease[];
  readonly leaseCount: number;
  readonly clients: readonly Client[];
}

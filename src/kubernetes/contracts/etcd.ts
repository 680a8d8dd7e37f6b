/**
 * The types of etcd's client API (port 2379), modeled on etcd 3.5's rpc.proto: KV, Watch, Lease, Cluster, Maintenance and Auth.
 * Unary methods are called `KV/Range`, `KV/Put`, `KV/DeleteRange`, `KV/Txn`, `KV/Compact`, `Lease/LeaseGrant`, `Lease/LeaseRevoke`,
 * `Lease/LeaseTimeToLive`, `Lease/LeaseLeases`, `Cluster/MemberAdd|MemberRemove|MemberUpdate|MemberList|MemberPromote`,
 * `Maintenance/Status|Alarm|Defragment|Hash|HashKV|MoveLeader`, `Auth/AuthEnable|AuthDisable|AuthStatus|Authenticate|UserAdd|UserGet|UserList|
 * UserDelete|UserChangePassword|UserGrantRole|UserRevokeRole|RoleAdd|RoleGet|RoleList|RoleDelete|RoleGrantPermission|RoleRevokePermission`;
 * the streaming methods are `Watch/Watch`, `Lease/LeaseKeepAlive` and `Maintenance/Snapshot`. An authenticated caller sends its `token`
 * as metadata. Keys and values are text, and sizes count their UTF-8 bytes. As in etcd, a range end of '\0' means no upper bound.
 */

/** The header of every response. IDs are lowercase hexadecimal. */
export interface ResponseHeader {
  readonly clusterId: string;
  readonly memberId: string;
  readonly revision: number;
  readonly raftTerm: number;
}

export interface KeyValue {
  readonly key: string;
  readonly value: string;
  readonly createRevision: number;
  readonly modRevision: number;
  /** 1 at creation; +1 for each change. */
  readonly version: number;
  /** Lease id in hexadecimal, '0' for none. */
  readonly lease: string;
}

/** `KV/Range`: one key, or the keys from `key` up to `rangeEnd` (excluded). */
export interface RangeRequest {
  readonly key: string;
  readonly rangeEnd?: string;
  /** The most keys to return. 0 or omitted means no limit. */
  readonly limit?: number;
  /** The revision to read at. 0 or omitted means the newest. */
  readonly revision?: number;
  readonly sortOrder?: 'NONE' | 'ASCEND' | 'DESCEND';
  readonly sortTarget?: 'KEY' | 'VERSION' | 'CREATE' | 'MOD' | 'VALUE';
  /** Reads this member's own data without asking the leader, so the result may be stale. */
  readonly serializable?: boolean;
  readonly keysOnly?: boolean;
  readonly countOnly?: boolean;
  readonly minModRevision?: number;
  readonly maxModRevision?: number;
  readonly minCreateRevision?: number;
  readonly maxCreateRevision?: number;
}

export interface RangeResponse {
  readonly header: ResponseHeader;
  readonly kvs: readonly KeyValue[];
  /** Whether the limit truncated the result. */
  readonly more: boolean;
  /** The total number of keys in the range, regardless of `limit`. */
  readonly count: number;
}

/** `KV/Put`. `ignoreValue` and `ignoreLease` keep the key's current value and lease. `prevKv` returns the previous entry. */
export interface PutRequest {
  readonly key: string;
  readonly value: string;
  readonly lease?: string;
  readonly prevKv?: boolean;
  readonly ignoreValue?: boolean;
  readonly ignoreLease?: boolean;
}

/** The header carries the write's revision. */
export interface PutResponse {
  readonly header: ResponseHeader;
  readonly prevKv?: KeyValue;
}

export interface DeleteRangeRequest {
  readonly key: string;
  readonly rangeEnd?: string;
  readonly prevKv?: boolean;
}

export interface DeleteRangeResponse {
  readonly header: ResponseHeader;
  readonly deleted: number;
  readonly prevKvs?: readonly KeyValue[];
}

export type CompareResult = 'EQUAL' | 'GREATER' | 'LESS' | 'NOT_EQUAL';

/** A transaction's condition on one key, or on every key in a range. A missing key's version and revisions are 0. */
export type Compare = { readonly key: string; readonly rangeEnd?: string; readonly result: CompareResult } & (
  | { readonly target: 'VERSION'; readonly version: number }
  | { readonly target: 'CREATE'; readonly createRevision: number }
  | { readonly target: 'MOD'; readonly modRevision: number }
  | { readonly target: 'VALUE'; readonly value: string }
  | { readonly target: 'LEASE'; readonly lease: string }
);
export type RequestOp =
  | { readonly range: RangeRequest }
  | { readonly put: PutRequest }
  | { readonly deleteRange: DeleteRangeRequest }
  | { readonly txn: TxnRequest };

/** The result of the RequestOp at the same index. */
export type ResponseOp =
  | { readonly range: RangeResponse }
  | { readonly put: PutResponse }
  | { readonly deleteRange: DeleteRangeResponse }
  | { readonly txn: TxnResponse };

/** `KV/Txn` runs `success` if every comparison is true, and otherwise `failure`. All writes share one revision. */
export interface TxnRequest {
  readonly compare: readonly Compare[];
  readonly success: readonly RequestOp[];
  readonly failure: readonly RequestOp[];
  /** Not in the real API: raises the store's revision before the transaction. A real etcd does this offline, with `--bump-revision`. */
  readonly skipToRevision?: number;
}

export interface TxnResponse {
  readonly header: ResponseHeader;
  readonly succeeded: boolean;
  readonly responses: readonly ResponseOp[];
}

/** `KV/Compact`: revisions below `revision` may no longer be read. */
export interface CompactionRequest {
  readonly revision: number;
  /** Waits until this member has physically removed the compacted revisions. */
  readonly physical?: boolean;
}

export interface CompactionResponse {
  readonly header: ResponseHeader;
}

/** Client to server on `Watch/Watch`. */
export type WatchRequest =
  | { readonly create: WatchCreateRequest }
  | { readonly cancel: { readonly watchId: number } }
  | { readonly progress: Record<string, never> };

/** A new watch of one key or a range of keys. */
export interface WatchCreateRequest {
  readonly key: string;
  readonly rangeEnd?: string;
  /** The first revision to report. 0 or omitted reports only future changes. */
  readonly startRevision?: number;
  readonly progressNotify?: boolean;
  readonly filters?: readonly ('NOPUT' | 'NODELETE')[];
  readonly prevKv?: boolean;
  /** The ID for the watch. If it's 0 or omitted, the server chooses one. */
  readonly watchId?: number;
  readonly fragment?: boolean;
}

export interface WatchEvent {
  readonly type: 'PUT' | 'DELETE';
  /** The changed key. For a DELETE, only `key` and `modRevision` are meaningful. */
  readonly kv: KeyValue;
  readonly prevKv?: KeyValue;
}

/** Server to client on `Watch/Watch`. All events of one revision come in one response, unless the watch was created with `fragment`. */
export interface WatchResponse {
  readonly header: ResponseHeader;
  readonly watchId: number;
  readonly created?: boolean;
  readonly canceled?: boolean;
  /** Set when the watch was cancelled because its start was compacted. */
  readonly compactRevision?: number;
  readonly cancelReason?: string;
  readonly fragment?: boolean;
  readonly events: readonly WatchEvent[];
}

/** `Lease/LeaseGrant`: `ttl` in seconds; without `id` the server chooses one. */
export interface LeaseGrantRequest {
  readonly ttl: number;
  readonly id?: string;
}

/** The lease's ID, and the granted TTL in seconds. */
export interface LeaseGrantResponse {
  readonly header: ResponseHeader;
  readonly id: string;
  readonly ttl: number;
}

/** Client to server on `Lease/LeaseKeepAlive`: the lease to renew. */
export interface LeaseKeepAliveRequest {
  readonly id: string;
}

/** Server to client on `Lease/LeaseKeepAlive`: the renewed TTL in seconds. */
export interface LeaseKeepAliveResponse {
  readonly header: ResponseHeader;
  readonly id: string;
  /** 0 if the lease no longer exists. */
  readonly ttl: number;
}

/** `Lease/LeaseTimeToLive`; `keys` asks for the attached keys too. */
export interface LeaseTimeToLiveRequest {
  readonly id: string;
  readonly keys?: boolean;
}

export interface LeaseTimeToLiveResponse {
  readonly header: ResponseHeader;
  readonly id: string;
  /** The seconds left, or -1 if the lease doesn't exist. */
  readonly ttl: number;
  readonly grantedTtl: number;
  readonly keys: readonly string[];
}

/** A member of the cluster; its name is empty until it has started. */
export interface Member {
  readonly id: string;
  readonly name: string;
  readonly peerUrls: readonly string[];
  readonly clientUrls: readonly string[];
  readonly isLearner: boolean;
}

/** The response to every `Cluster` method that changes or lists members. */
export interface MemberListResponse {
  readonly header: ResponseHeader;
  readonly members: readonly Member[];
}

/** An alarm that a member has raised: it's out of space, or its data differs from the other members'. */
export interface AlarmMember {
  readonly memberId: string;
  readonly alarm: 'NOSPACE' | 'CORRUPT';
}

/** The response to `Maintenance/Status`, which describes only this member. Sizes are in bytes. */
export interface StatusResponse {
  readonly header: ResponseHeader;
  readonly version: string;
  readonly dbSize: number;
  readonly dbSizeInUse: number;
  /** The leader's hexadecimal ID, or '0' if there is no leader. */
  readonly leader: string;
  readonly raftIndex: number;
  readonly raftTerm: number;
  readonly raftAppliedIndex: number;
  readonly errors: readonly string[];
  readonly isLearner: boolean;
  /** This field and `dbSizeQuota` are reported only by etcd 3.6 and later. */
  readonly storageVersion?: string;
  readonly dbSizeQuota?: number;
}

/** A hash of all revisions up to `hashRevision`. Consistent members return the same hash. */
export interface HashKvResponse {
  readonly header: ResponseHeader;
  readonly hash: number;
  readonly compactRevision: number;
  readonly hashRevision: number;
}

/** A role's permission (authpb.Permission) on one key or on [key, rangeEnd). A `rangeEnd` of '\0' means no upper bound. */
export interface Permission {
  readonly type: 'READ' | 'WRITE' | 'READWRITE';
  readonly key: string;
  readonly rangeEnd?: string;
}

export interface AuthStatusResponse {
  readonly header: ResponseHeader;
  readonly enabled: boolean;
  readonly authRevision: number;
}

/** One piece of `Maintenance/Snapshot`'s stream. */
export interface SnapshotChunk {
  readonly remainingBytes: number;
  readonly blob: string;
  /** The storage version, if the database records one. */
  readonly version?: string;
}

/** Encodes client and internal requests as Raft log entries, like etcd's InternalRaftRequest. */
import type { etcd } from '#contracts';
import type { Attributes } from '#host';
import type { AuthChange, AuthInfo } from './auth/auth-requests.ts';

/**
 * A request as stored in a log entry. The proposing member uses the unique `id` to find the waiting client. `caller` only matters while
 * auth is enabled. `trace` is a traceparent that doesn't affect the state. It's encoded first, so that members can recognize a
 * traced entry by its prefix.
 */
export type LogRequest = { readonly trace?: string | undefined; readonly id: string; readonly caller?: AuthInfo | undefined } & (
  | { readonly put: etcd.PutRequest }
  | { readonly deleteRange: etcd.DeleteRangeRequest }
  | { readonly txn: etcd.TxnRequest }
  | { readonly compaction: { readonly revision: number } }
  /** `ttl` is in seconds, and has already been raised to the minimum. */
  | { readonly leaseGrant: { readonly id: string; readonly ttl: number } }
  | { readonly leaseRevoke: { readonly id: string } }
  | { readonly alarm: { readonly action: 'ACTIVATE' | 'DEACTIVATE'; readonly memberId: string; readonly alarm: 'NOSPACE' | 'CORRUPT' } }
  | { readonly auth: AuthChange }
  | {
      readonly memberAttributes: {
        readonly id: string;
        readonly name: string;
        readonly clientUrls: readonly string[];
        readonly version?: string;
      };
    }
);

/** A request before it's proposed, when it has no `id` yet. */
export type NewRequest = LogRequest extends infer Request ? (Request extends unknown ? Omit<Request, 'id'> : never) : never;

/** A membership change, as it's stored in a log entry. */
export interface ChangeContext {
  readonly id: string;
  readonly kind: 'add' | 'promote' | 'remove' | 'update';
  readonly member: etcd.Member;
  /** The proposing member's `--max-learners`, unless it's the default. It's in the entry so that all members reach the same result. */
  readonly maxLearners?: number;
}

const CHANGE_LOGS = {
  add: ['added member', 'added-peer', 'added-peer-peer-urls'],
  remove: ['removed member', 'removed-remote-peer', 'removed-remote-peer-urls'],
  update: ['updated member', 'updated-remote-peer', 'updated-remote-peer-urls'],
} as const;

/** Returns etcd's log message for an applied membership change, with its fields. */
export function changeLogOf({ kind, member }: ChangeContext): [message: string, fields: Attributes] {
  if (kind === 'promote') return ['promote member', { 'promoted-member-id': member.id }];
  const [message, prefix, urlsField] = CHANGE_LOGS[kind];
  return [message, { [`${prefix}-id`]: member.id, [urlsField]: member.peerUrls.join(), [`${prefix}-is-learner`]: member.isLearner }];
}

/**
 * Returns the put of a put request, or of a transaction whose first operation is a put. That covers every object write of an API server.
 */
function leadingPutOf(request: LogRequest): etcd.PutRequest | undefined {
  const step = 'txn' in request ? request.txn.success?.[0] : request;
  return step && 'put' in step && typeof step.put.value === 'string' ? step.put : undefined;
}

/**
 * Encodes a request for the log as one line of JSON. The value of its leading put (see above) follows that line unescaped, so that no
 * member has to unescape or copy it, and the store can share the text with the log.
 */
export function encodeRequest(request: LogRequest): string {
  const put = leadingPutOf(request);
  if (!put) return JSON.stringify(request);
  if (!('txn' in request)) return `${JSON.stringify({ ...request, put: { ...put, value: '' } })}\n${put.value}`;
  const success = [{ put: { ...put, value: '' } }, ...request.txn.success.slice(1)];
  return `${JSON.stringify({ ...request, txn: { ...request.txn, success } })}\n${put.value}`;
}

export function decodeRequest(data: string): LogRequest {
  const end = data.indexOf('\n');
  if (end < 0) return JSON.parse(data) as LogRequest;
  const request = JSON.parse(data.slice(0, end)) as LogRequest;
  Object.assign(leadingPutOf(request)!, { value: data.slice(end + 1) });
  return request;
}

const TRACED = '{"trace":';

/** Reads an encoded request's `trace` without decoding the rest, which starts with its `id`. */
export function traceOf(data: string): string | undefined {
  return data.startsWith(TRACED) ? (JSON.parse(data.slice(TRACED.length, data.indexOf(',"id":'))) as string) : undefined;
}

/** Encodes a membership change for the log. */
export const encodeChange = (context: ChangeContext): string => JSON.stringify({ context: JSON.stringify(context) });

export function decodeChange(data: string): ChangeContext {
  return JSON.parse((JSON.parse(data) as { context: string }).context) as ChangeContext;
}

/** Applies Put, DeleteRange and Txn to the store, and updates the leases of the affected keys. */
import type { etcd } from '#contracts';
import { etcdError } from '#etcd/errors';
import type { Lessor } from '../lease/lessor.ts';
import { compareHolds } from './compare.ts';
import { keyRange } from './key-range.ts';
import { executeRange } from './range-request.ts';
import type { Store } from './store.ts';
import { NO_LEASE } from './version.ts';

/** The state that a write can change. */
export interface KeySpace {
  readonly store: Store;
  readonly lessor: Lessor;
}

/** Makes the header of a response at a revision. */
export type HeaderAt = (revision: number) => etcd.ResponseHeader;

function checkPut({ store, lessor }: KeySpace, request: etcd.PutRequest): void {
  lessor.check(request.lease ?? NO_LEASE);
  if ((request.ignoreValue || request.ignoreLease) && !store.current(request.key)) throw etcdError('keyNotFound');
}

function put({ store, lessor }: KeySpace, request: etcd.PutRequest, headerAt: HeaderAt): etcd.PutResponse {
  const before = request.ignoreValue || request.ignoreLease ? store.current(request.key) : undefined;
  const value = request.ignoreValue && before ? before.value : request.value;
  const lease = request.ignoreLease && before ? before.lease : (request.lease ?? NO_LEASE);
  const prevKv = store.put(request.key, value, lease);
  lessor.attach(request.key, lease);
  return { header: headerAt(store.writeRevision), ...(request.prevKv && prevKv && { prevKv }) };
}

function deleteRange({ store, lessor }: KeySpace, request: etcd.DeleteRangeRequest, headerAt: HeaderAt): etcd.DeleteRangeResponse {
  const prevKvs = store.deleteRange(keyRange(request.key, request.rangeEnd));
  for (const { key } of prevKvs) lessor.attach(key, NO_LEASE);
  return { header: headerAt(store.writeRevision), deleted: prevKvs.length, ...(request.prevKv && { prevKvs }) };
}

/** Applies a put. Call it between `beginWrite` and `endWrite`. Throws `leaseNotFound` or `keyNotFound`. */
export function applyPut(space: KeySpace, request: etcd.PutRequest, headerAt: HeaderAt): etcd.PutResponse {
  checkPut(space, request);
  return put(space, request, headerAt);
}

/** Applies a DeleteRange. Call it between `beginWrite` and `endWrite`. */
export const applyDeleteRange = deleteRange;

/** Builds the response header for an operation inside a transaction. As in etcd, only the revision is filled in. */
const innerHeaderAt: HeaderAt = (revision) => ({ clusterId: '0', memberId: '0', revision, raftTerm: 0 });

/** Validates an operation without writing, and returns the function that performs it. */
function prepareOperation(space: KeySpace, operation: etcd.RequestOp): () => etcd.ResponseOp {
  const { store } = space;
  if ('put' in operation) {
    checkPut(space, operation.put);
    return () => ({ put: put(space, operation.put, innerHeaderAt) });
  }
  if ('range' in operation) {
    store.checkRevision(operation.range.revision ?? 0);
    return () => ({ range: { header: innerHeaderAt(store.writeRevision), ...executeRange(store, operation.range) } });
  }
  if ('deleteRange' in operation) return () => ({ deleteRange: deleteRange(space, operation.deleteRange, innerHeaderAt) });
  const commit = prepareTxn(space, operation.txn, innerHeaderAt);
  return () => ({ txn: commit() });
}

function prepareTxn(space: KeySpace, { compare, success, failure }: etcd.TxnRequest, headerAt: HeaderAt): () => etcd.TxnResponse {
  const succeeded = compare.every((comparison) => compareHolds(space.store, comparison));
  const prepared = (succeeded ? success : failure).map((operation) => prepareOperation(space, operation));
  return () => {
    const responses = prepared.map((perform) => perform());
    return { header: headerAt(space.store.writeRevision), succeeded, responses };
  };
}

/**
 * Applies a transaction. Call it between `beginWrite` and `endWrite`. Every operation is prepared before any is performed, so nested
 * comparisons see the store as it was, and an invalid operation throws before anything is written.
 */
export function applyTxn(space: KeySpace, request: etcd.TxnRequest, headerAt: HeaderAt): etcd.TxnResponse {
  const commit = prepareTxn(space, request, headerAt);
  return commit();
}

/** Revokes a lease and deletes its keys, all in one revision. Throws `leaseNotFound`. */
export function applyLeaseRevoke({ store, lessor }: KeySpace, id: string): void {
  if (!lessor.get(id)) throw etcdError('leaseNotFound');
  for (const key of lessor.revoke(id)) store.deleteRange(keyRange(key, undefined));
}

/**
 * Estimates a request's size for etcd's quota. Deletions and reads are free, so a full database can still be emptied. A transaction costs
 * as much as its larger branch, and nested transactions are free, as in etcd.
 */
import type { etcd } from '#contracts';
import type { NewRequest } from '../requests.ts';

/** The bytes that a key costs besides its name and value (etcd's kvOverhead). */
const KEY_BYTES = 256;
/** The bytes that a lease costs (etcd's leaseOverhead). */
const LEASE_BYTES = 64;

const putCost = ({ key, value }: etcd.PutRequest): number => KEY_BYTES + key.length + value.length;

const branchCost = (ops: readonly etcd.RequestOp[]): number => ops.reduce((sum, op) => sum + ('put' in op ? putCost(op.put) : 0), 0);

/** Returns the cost in bytes. A request that costs 0 is accepted even if the database is full. */
export function requestCost(request: NewRequest): number {
  if ('put' in request) return putCost(request.put);
  if ('txn' in request) return Math.max(branchCost(request.txn.success), branchCost(request.txn.failure));
  return 'leaseGrant' in request ? LEASE_BYTES : 0;
}

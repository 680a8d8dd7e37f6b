/** Checks the permissions for each type of request, like etcd's authApplierV3. A failed check throws the error for the client. */
import type { etcd } from '#contracts';
import type { Lessor } from '../lease/lessor.ts';
import type { LogRequest } from '../requests.ts';
import type { AuthInfo } from './auth-requests.ts';
import type { AuthStore } from './auth-store.ts';

interface AuthState {
  readonly auth: AuthStore;
  readonly lessor: Lessor;
}

/** Checks for write access to all of a lease's keys, which is required to use or revoke the lease. */
function checkLease({ auth, lessor }: AuthState, caller: AuthInfo | undefined, lease: string | undefined): void {
  const keys = lease === undefined ? undefined : lessor.get(lease)?.keys;
  for (const key of keys ?? []) auth.check(caller, 'WRITE', key);
}

function checkPut(state: AuthState, caller: AuthInfo | undefined, put: etcd.PutRequest): void {
  state.auth.check(caller, 'WRITE', put.key);
  checkLease(state, caller, put.lease);
  if (put.prevKv) state.auth.check(caller, 'READ', put.key);
}

function checkDelete({ auth }: AuthState, caller: AuthInfo | undefined, request: etcd.DeleteRangeRequest): void {
  auth.check(caller, 'WRITE', request.key, request.rangeEnd);
  if (request.prevKv) auth.check(caller, 'READ', request.key, request.rangeEnd);
}

/** Checks the comparisons and both branches. */
export function checkTxnPermitted(state: AuthState, caller: AuthInfo | undefined, request: etcd.TxnRequest): void {
  for (const { key, rangeEnd } of request.compare) state.auth.check(caller, 'READ', key, rangeEnd);
  for (const op of [...request.success, ...request.failure]) {
    if ('range' in op) state.auth.check(caller, 'READ', op.range.key, op.range.rangeEnd);
    else if ('put' in op) checkPut(state, caller, op.put);
    else if ('deleteRange' in op) checkDelete(state, caller, op.deleteRange);
    else checkTxnPermitted(state, caller, op.txn);
  }
}

/** Throws unless the caller recorded in a log entry is authorized for it. */
export function checkRequestPermitted(state: AuthState, request: LogRequest): void {
  const { caller } = request;
  if ('put' in request) checkPut(state, caller, request.put);
  else if ('deleteRange' in request) checkDelete(state, caller, request.deleteRange);
  else if ('txn' in request) checkTxnPermitted(state, caller, request.txn);
  else if ('leaseRevoke' in request) checkLease(state, caller, request.leaseRevoke.id);
  else if ('auth' in request && !('authenticate' in request.auth)) state.auth.checkAdmin(caller);
}

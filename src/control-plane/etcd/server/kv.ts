/** The KV service: Range, Put, DeleteRange, Txn and Compact. Writes go through the log, and reads are linearizable by default. */
import type { etcd } from '#contracts';
import { checkTxnPermitted } from '../auth/request-permissions.ts';
import type { MemberCosts } from '../costs.ts';
import type { EtcdMember } from '../member.ts';
import { applyTxn } from '../mvcc/apply-kv.ts';
import { checkRangeRequest, executeRange } from '../mvcc/range-request.ts';
import { checkDeleteRequest, checkPutRequest, checkTxnRequest, txnWrites } from '../mvcc/txn-check.ts';
import { slowApplyWarning } from '../slow-work.ts';
import type { AuthenticatedCall } from './callers.ts';
import { proposeWithinQuota } from './quota.ts';

/** Adds the authenticated caller to a request, if there is one. */
const withCaller = <Request extends object>(request: Request, { caller }: AuthenticatedCall): Request =>
  caller ? { ...request, caller } : request;

/** Whether every operation of a transaction is a serializable read, which is served locally without confirming with the leader. */
const isSerializable = (request: etcd.TxnRequest): boolean =>
  [...request.success, ...request.failure].every(
    (op) => ('range' in op && op.range.serializable === true) || ('txn' in op && isSerializable(op.txn)),
  );

export function kvMethods(member: EtcdMember, costs: MemberCosts | undefined) {
  const write = <Response>(propose: () => Promise<Response>): Promise<Response> => costs?.propose()?.then(propose) ?? propose();
  const warnOfRead = slowApplyWarning(member);
  return {
    async 'KV/Range'(request: etcd.RangeRequest, call: AuthenticatedCall): Promise<etcd.RangeResponse> {
      checkRangeRequest(request);
      member.metrics.ranges.add();
      const startedMs = member.clock.monotonicMs();
      if (!request.serializable) await member.linearize();
      if (member.disk.committing) await member.disk.committing;
      member.state.auth.check(call.caller, 'READ', request.key, request.rangeEnd);
      const outcome = executeRange(member.state.store, request);
      const header = member.header();
      const work = costs?.read(outcome.kvs);
      if (work) await work;
      warnOfRead(member.clock.monotonicMs() - startedMs, () => ({
        prefix: 'read-only range ',
        request: `key:${JSON.stringify(request.key)} `,
      }));
      return { header, ...outcome };
    },
    async 'KV/Put'(request: etcd.PutRequest, call: AuthenticatedCall): Promise<etcd.PutResponse> {
      checkPutRequest(request);
      return write(() => proposeWithinQuota(member, withCaller({ put: request }, call), call));
    },
    async 'KV/DeleteRange'(request: etcd.DeleteRangeRequest, call: AuthenticatedCall): Promise<etcd.DeleteRangeResponse> {
      checkDeleteRequest(request);
      return write(() => member.propose(withCaller({ deleteRange: request }, call), call));
    },
    async 'KV/Txn'(request: etcd.TxnRequest, call: AuthenticatedCall): Promise<etcd.TxnResponse> {
      checkTxnRequest(request);
      member.metrics.txns.add();
      if (txnWrites(request)) return write(() => proposeWithinQuota(member, withCaller({ txn: request }, call), call));
      if (!isSerializable(request)) await member.linearize();
      if (member.disk.committing) await member.disk.committing;
      if (member.state.auth.isEnabled) checkTxnPermitted(member.state, call.caller, request);
      const { store, lessor } = member.state;
      const response = applyTxn({ store, lessor }, request, (revision) => member.headerAt(revision));
      const work = costs?.read(response.responses.flatMap((op) => ('range' in op ? op.range.kvs : [])));
      if (work) await work;
      return response;
    },
    async 'KV/Compact'(request: etcd.CompactionRequest, call: AuthenticatedCall): Promise<etcd.CompactionResponse> {
      return member.propose({ compaction: { revision: request.revision } }, call);
    },
  };
}

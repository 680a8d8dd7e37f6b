/**
 * Records spans when a traced request's entry is written and applied on each member. The entry carries the traceparent, which is how
 * followers join the trace.
 */
import type { Span } from '#host';
import type { Entry } from '#raft';
import type { EtcdMember, MemberListener } from './member.ts';
import { traceOf } from './requests.ts';

/** Starts a span for each traced entry, and returns a function that ends them. */
export function traceAppend(member: EtcdMember, entries: readonly Entry[]): () => void {
  const spans: Span[] = [];
  for (const { index, term, data } of entries) {
    const trace = traceOf(data);
    if (trace === undefined) continue;
    const attributes = { 'raft.index': index, 'raft.term': term, 'raft.role': member.isLeader ? 'leader' : 'follower' };
    spans.push(member.telemetry.span('raft.append', attributes, trace));
  }
  return () => spans.forEach((span) => span.end());
}

/** Records a span for each traced request that this member applies. */
export function traceApply(member: EtcdMember): MemberListener {
  return {
    requestApplied({ trace }) {
      if (trace === undefined) return;
      const attributes = { 'raft.role': member.isLeader ? 'leader' : 'follower', 'etcd.revision': member.state.store.revision };
      member.telemetry.span('etcdserver.apply', attributes, trace).end();
    },
    stateReplaced: () => undefined,
  };
}

/**
 * Records spans when a traced request's entry is written and applied on each member. The entry carries the traceparent, which is how
 * followers join the trace.
 */
import type { Entry } from '#raft';
import type { EtcdMember, MemberListener } from './member.ts';
import { decodeRequest } from './requests.ts';

const TRACED = '{"trace":';

/** Starts a span for each traced entry, and returns a function that ends them. */
export function traceAppend(member: EtcdMember, entries: readonly Entry[]): () => void {
  const followed = entries.filter(({ data }) => data.startsWith(TRACED));
  const spans = followed.map(({ index, term, data }) => {
    const attributes = { 'raft.index': index, 'raft.term': term, 'raft.role': member.isLeader ? 'leader' : 'follower' };
    return member.telemetry.span('raft.append', attributes, decodeRequest(data).trace);
  });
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

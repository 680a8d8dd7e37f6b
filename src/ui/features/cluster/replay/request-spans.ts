/** Chooses the command to replay, and decides when the cluster has finished reacting to it. It's pure. */
import type { FollowedRequest, Hop, Span } from '../../../model/trace/followed-request.ts';
import { commandOf, commandsIn } from '../../../model/trace/hops.ts';
import { count, endMsOf, text } from '../../../model/trace/span-fields.ts';
import { schedulingDecisionOf } from '../../../model/activity.ts';

const WRITING = ['create', 'update', 'patch', 'delete', 'deletecollection'];
/** POST requests that store nothing. */
const NOT_STORED = /reviews$|\/(exec|attach|portforward|proxy|token)$/;
const LEADING_TO_PODS = ['deployments', 'replicasets', 'statefulsets', 'daemonsets', 'jobs', 'pods', 'pods/binding'];
/** How long controllers normally take to react, and a pod to start, in lab time. */
const REACTION_MS = 1_000;
const POD_START_MS = 12_000;

const requestsOf = (root: Span, spans: readonly Span[]): Span[] =>
  spans.filter(({ parentSpanId, component }) => parentSpanId === root.spanId && component === 'kube-apiserver');

const isStored = (request: Span): boolean =>
  WRITING.includes(text(request, 'k8s.verb')) &&
  count(request, 'http.response.status_code') < 300 &&
  !NOT_STORED.test(text(request, 'k8s.resource'));

/** Returns the commands that can be replayed, newest first: kubectl's, and those `fetches` (curl and wget) that reached an API server. */
export function replayableCommands(spans: readonly Span[], fetches: readonly Span[]): Span[] {
  return [...fetches.filter((root) => requestsOf(root, spans).length > 0), ...commandsIn(spans)].sort((a, b) => endMsOf(b) - endMsOf(a));
}

/** Returns the newest command that changed something, or else the newest that reached an API server. */
export function commandToReplay(commands: readonly Span[], spans: readonly Span[], mustChange = false): Span | undefined {
  const changing = commands.find((root) => !/--dry-run(?!=none)|dryRun=/.test(commandOf(root)) && requestsOf(root, spans).some(isStored));
  return changing || mustChange ? changing : commands.find((root) => requestsOf(root, spans).length > 0);
}

function leadsToPod({ span }: Hop): boolean {
  if (!span || !isStored(span)) return false;
  return text(span, 'k8s.verb') === 'create' && LEADING_TO_PODS.includes(text(span, 'k8s.resource'));
}

/** Whether waiting any longer is unlikely to add to a request's hops. On a busy computer, each hop can take seconds. */
export function isRequestSettled({ hops }: FollowedRequest, root: Span, nowMs: number): boolean {
  const last = hops.at(-1);
  if (last?.kind === 'status') return true;
  const isUnschedulable = last?.kind === 'schedule' && !schedulingDecisionOf(last.span)?.node;
  const quietMs = nowMs - Math.max(...hops.map(({ span = root }) => endMsOf(span)), endMsOf(root));
  return quietMs >= (hops.some(leadsToPod) && !isUnschedulable ? POD_START_MS : REACTION_MS);
}

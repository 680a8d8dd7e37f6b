/**
 * Groups the API servers' requests by the command that sent them, for the Access scene and the Requests panel. It separates the learner's
 * requests from those that programs send by themselves, so that a polling client never pushes the learner's out of the list. It's pure.
 */
import { clientOf } from './clients.ts';
import type { Span } from './followed-request.ts';
import { commandOf, commandsIn } from './hops.ts';
import { agentOf, codeOf, endMsOf, hasDecision, isLessonCheck, text, userOf } from './span-fields.ts';

const LISTED_MAX = { own: 20, perClient: 6, others: 30 };
/** A client is polling once it has sent the same request, with the same result, this often within this time. */
const POLLING = { times: 3, withinMs: 25_000 };

export interface ApiCall {
  /** The command's span, or the request's if there is no command. */
  readonly root: Span;
  /** The command's main request. It's missing if no API server has responded. */
  readonly request: Span | undefined;
  readonly label: string;
  /** The client's description, or empty for a command on the workstation. */
  readonly client: string;
  /** Whether the learner caused this call directly. */
  readonly isOwn: boolean;
}

const isExec = (request: Span): boolean => /^pods\/(exec|attach)$/.test(text(request, 'k8s.resource')) && codeOf(request) < 400;
const isRemote = ({ attributes }: Span): boolean => 'client.pod' in attributes || 'client.bridge' in attributes;
const isDiscovery = (request: Span): boolean =>
  !text(request, 'k8s.resource') && codeOf(request) < 400 && /^\/(api|openapi)/.test(text(request, 'url.path'));

/**
 * Picks the most telling of a command's requests: a failed write, else the last write, else a forbidden read, else the first read. A read
 * that finds nothing is routine, as before `apply` creates an object.
 */
function mainRequestOf(all: readonly Span[]): Span | undefined {
  const own = all.filter((span) => text(span, 'k8s.resource') !== '');
  const writes = own.filter((span) => text(span, 'http.request.method') !== 'GET');
  return (
    writes.findLast((span) => codeOf(span) >= 400) ?? writes.at(-1) ?? own.find((span) => codeOf(span) === 403) ?? own[0] ?? all.at(-1)
  );
}

function append<Value>(lists: Map<string, Value[]>, key: string, value: Value): Value[] {
  const list = lists.get(key) ?? [];
  list.push(value);
  lists.set(key, list);
  return list;
}

/**
 * Groups requests by their command, oldest first. A request without a command is its own group. A command on the user's computer, which
 * connects through the bridge, is identified by its connection.
 */
function groupsOf(spans: readonly Span[], commands: readonly Span[]): Pick<ApiCall, 'root' | 'request'>[] {
  const requests = new Map<string, Span[]>();
  for (const span of spans.filter(hasDecision))
    append(requests, span.attributes['client.is_command'] ? text(span, 'client.bridge') : span.traceId, span);
  const groups = commands.map((root) => {
    const sent = requests.get(root.traceId) ?? [];
    requests.delete(root.traceId);
    // Sort `kubectl exec` by when it started, so that the requests sent from inside the pod, which matter more, count as newer.
    return { root, request: mainRequestOf(sent), atMs: sent.some(isExec) ? root.wallMs : endMsOf(root) };
  });
  for (const sent of requests.values()) {
    const request = mainRequestOf(sent)!;
    // Skip a local kubectl or Helm request until the command exits and its span arrives. Before that, it could belong to a lesson's check.
    const awaitsCommand = /^(kubectl|Helm)$/.test(agentOf(request)) && !isRemote(request);
    if (awaitsCommand || (isDiscovery(request) && !/^(curl|Wget)$/.test(agentOf(request)))) continue;
    groups.push({ root: request, request, atMs: endMsOf(request) });
  }
  return groups.sort((a, b) => a.atMs - b.atMs);
}

/** Returns a test for whether a request came from a pod while the learner had a `kubectl exec` open in it. */
function duringExec(spans: readonly Span[]): (request: Span) => boolean {
  const roots = new Map(spans.filter(({ component }) => component === 'kubectl').map((root) => [root.traceId, root]));
  const sessions = spans
    .filter((span) => hasDecision(span) && isExec(span) && !isRemote(span) && agentOf(span) === 'kubectl')
    .map((exec) => ({ exec, root: roots.get(exec.traceId) }))
    .filter(({ root }) => !root || !isLessonCheck(root))
    .slice(-LISTED_MAX.own);
  return (request) =>
    sessions.some(
      ({ exec, root }) =>
        ['', `${text(exec, 'k8s.namespace.name')}/${text(exec, 'k8s.object.name')}`].includes(text(request, 'client.pod')) &&
        request.wallMs >= (root ?? exec).wallMs &&
        (!root || request.wallMs <= endMsOf(root)),
    );
}

/** Returns every call since `sinceMs`, newest first. `fetches` are the spans of curl and wget on the workstation. */
export function apiCallsIn(spans: readonly Span[], fetches: readonly Span[], sinceMs = 0): ApiCall[] {
  const isDuringExec = duringExec(spans);
  const repeats = new Map<string, number[]>();
  const calls = groupsOf(spans, [...commandsIn(spans).reverse(), ...fetches]).map(({ root, request }): ApiCall => {
    const command = commandOf(root);
    if (root.machine === 'workstation') return { root, request, label: command, client: '', isOwn: true };
    if (!request) return { root, request, label: `${root.machine}: ${command}`, client: root.machine, isOwn: false };
    const client = root === request || isRemote(request) ? clientOf(request) : root.machine;
    const label = `${client}: ${command} (${[codeOf(request), userOf(request)].filter(Boolean).join(', ')})`;
    const times = append(repeats, label, root.wallMs);
    const isPolling = root.wallMs - (times.at(-POLLING.times) ?? -Infinity) < POLLING.withinMs;
    const isTyped = text(request, 'client.bridge')
      ? request.attributes['client.is_command'] === true || (codeOf(request) === 403 && times.length === 1)
      : client === root.machine || isDuringExec(request);
    return { root, request, label, client, isOwn: client === 'dashboard' || (isTyped && !isPolling) };
  });
  return calls.filter(({ root }) => root.wallMs >= sinceMs).reverse();
}

/** Returns the learner's calls, and then a few different ones from each other client. */
export function listedCalls(calls: readonly ApiCall[]): ApiCall[] {
  const own = calls.filter(({ isOwn }) => isOwn).slice(0, LISTED_MAX.own);
  const labels = new Set(own.map(({ label }) => label));
  const byClient = new Map<string, ApiCall[]>();
  const others = calls.filter((call) => {
    if (!call.client || labels.has(call.label)) return false;
    labels.add(call.label);
    return append(byClient, call.client, call).length <= LISTED_MAX.perClient;
  });
  return [...own, ...others.slice(0, LISTED_MAX.others).sort((a, b) => (a.label < b.label ? -1 : 1))];
}

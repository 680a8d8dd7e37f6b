/**
 * Webhook authentication and authorization for the kubelet's API. Callers present a client certificate or a bearer token, and need
 * permission for the path's `nodes` subresource.
 */
import { aggregateText, certificateProblems } from '#client';
import { header, type HttpAnswer, type IncomingRequest } from '#host';
import type { KubeletContext } from '../context.ts';
import { text } from './text-answer.ts';

/**
 * The users with full access to the kubelet's API. A real kubelet reviews them too, and finds the binding kubeadm:apiserver-kubelet-client.
 * The lab's doesn't, because stored clusters lack that binding.
 */
const ADMINISTRATORS: readonly string[] = ['kube-apiserver-kubelet-client'];
/** How long the result of a review is cached (the defaults of cacheTTL, cacheAuthorizedTTL and cacheUnauthorizedTTL). */
const TOKEN_TTL_MS = 120_000;
const AUTHORIZED_TTL_MS = 300_000;
const UNAUTHORIZED_TTL_MS = 30_000;
const VERBS: Readonly<Record<string, string>> = {
  GET: 'get',
  HEAD: 'get',
  POST: 'create',
  PUT: 'update',
  PATCH: 'patch',
  DELETE: 'delete',
};
const SUBRESOURCES: Readonly<Record<string, string>> = { stats: 'stats', metrics: 'metrics', logs: 'log', statusz: 'statusz' };

interface Caller {
  readonly username: string;
  readonly uid?: string;
  readonly groups?: readonly string[];
}

const ANONYMOUS: Caller = Object.freeze({ username: 'system:anonymous', groups: ['system:unauthenticated'] });

/** Returns a check that resolves to a 401 or 403 response, or to undefined if the request is allowed. */
export function createAccess({ client, process, settings }: KubeletContext): (request: IncomingRequest) => Promise<HttpAnswer | undefined> {
  const remembered = new Map<string, { untilMs: number; readonly answer: Promise<unknown> }>();
  /** Sends a review to the API server and caches the result. */
  const sendReview = <T>(group: string, kind: string, spec: object, ttlMsOf: (status: T | undefined) => number): Promise<T | undefined> => {
    if (!client) return Promise.resolve(undefined);
    const now = process.clock.monotonicMs();
    for (const [key, { untilMs }] of remembered) if (untilMs <= now) remembered.delete(key);
    const key = JSON.stringify([kind, spec]);
    const known = remembered.get(key);
    if (known) return known.answer as Promise<T>;
    const body = { apiVersion: `${group}/v1`, kind, spec };
    const answer = client
      .json<{ status?: T }>({ method: 'POST', path: `/apis/${group}/v1/${kind.toLowerCase()}s`, body })
      .then(({ status }) => status);
    // Until the API server responds, other requests share the review.
    const entry = { untilMs: now + UNAUTHORIZED_TTL_MS, answer };
    remembered.set(key, entry);
    answer.then(
      (status) => (entry.untilMs = now + ttlMsOf(status)),
      () => remembered.delete(key),
    );
    return answer;
  };
  const refuse = (problems: readonly string[]): undefined => {
    if (problems.length > 0)
      process.telemetry.log('error', 'Unable to authenticate the request due to an error', { err: aggregateText(problems) });
  };
  const callerOf = async (request: IncomingRequest): Promise<Caller | undefined> => {
    const subject = request.peer.certificate?.subject;
    if (subject) return { username: subject.commonName, groups: subject.organizations };
    const token = /^Bearer (.+)$/i.exec(header(request.headers, 'authorization') ?? '')?.[1];
    const { certificateProblem } = request.peer;
    const problems = certificateProblems(certificateProblem, false);
    if (!token || !settings.acceptsTokens) return settings.allowsAnonymous && !certificateProblem ? ANONYMOUS : refuse(problems);
    const review = await sendReview<{ authenticated?: boolean; error?: string; user?: Caller }>(
      'authentication.k8s.io',
      'TokenReview',
      { token },
      () => TOKEN_TTL_MS,
    );
    return review?.authenticated ? review.user : refuse([review?.error ?? 'invalid bearer token', ...problems]);
  };
  return async (request) => {
    const caller = await callerOf(request);
    if (!caller) return text(401, 'Unauthorized');
    if (settings.authorizationMode === 'AlwaysAllow') return undefined;
    if (ADMINISTRATORS.includes(caller.username) || caller.groups?.includes('system:masters')) return undefined;
    const verb = VERBS[request.method] ?? 'get';
    const subresource = SUBRESOURCES[/^\/([^/?]*)/.exec(request.path)?.[1] ?? ''] ?? 'proxy';
    const { username: user, uid, groups } = caller;
    const resourceAttributes = { verb, version: 'v1', resource: 'nodes', subresource, name: settings.nodeName };
    const spec = { user, ...(uid && { uid }), groups, resourceAttributes };
    const review = await sendReview<{ allowed?: boolean }>('authorization.k8s.io', 'SubjectAccessReview', spec, (status) =>
      status?.allowed ? AUTHORIZED_TTL_MS : UNAUTHORIZED_TTL_MS,
    );
    if (review?.allowed) return undefined;
    return text(403, `Forbidden (user=${user}, verb=${verb}, resource=nodes, subresource(s)=[${subresource}])`);
  };
}

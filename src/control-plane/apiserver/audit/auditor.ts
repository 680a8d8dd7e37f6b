/** Builds audit events (apiserver pkg/audit). Unlike a real server, it writes RequestReceived only once the response is ready. */
import type { Release } from '#releases';
import { formatJson, formatMicroTime, parseJson, type KubeObject, type Status } from '#apimachinery';
import { header, LazyBody, type BodyChunk, type HttpAnswer, type IncomingRequest } from '#host';
import type { User } from '../authentication/user.ts';
import type { RequestInfo } from '../request-info.ts';
import { auditSettingsFor, auditLevels, type AuditSettings, type AuditLevel, type AuditPolicy, type AuditStage } from './policy.ts';

export interface AuditFacts {
  readonly info: RequestInfo;
  readonly auditId: string;
  readonly receivedMs: number;
  /** Undefined if authentication failed. */
  readonly user: User | undefined;
  readonly impersonated: User | undefined;
  readonly decision: { readonly allowed: boolean; readonly reason: string } | undefined;
}

export interface AuditedRequest {
  /** A wrapper of the request that saves the body for the audit event when a handler reads it. */
  readonly request: IncomingRequest;
  /** Logs the response. A stream is wrapped so that its end is logged too. */
  finish(answer: HttpAnswer, facts: AuditFacts): HttpAnswer;
}

export type Auditor = (request: IncomingRequest) => AuditedRequest;

function jsonOf(text: unknown): unknown {
  if (typeof text !== 'string' || !text.startsWith('{')) return undefined;
  try {
    return parseJson(text);
  } catch {
    // Leave the body out of the event. The request handler reports the invalid JSON.
    return undefined;
  }
}

/** Whether a body is a stream, such as a watch. A large list (`LazyBody`) is iterable too, but counts as a single response. */
const isStream = (body: HttpAnswer['body']): body is AsyncIterable<BodyChunk> =>
  typeof body === 'object' && Symbol.asyncIterator in body && !(body instanceof LazyBody);

const userOf = ({ name, uid, groups, extra }: User): object => ({
  username: name,
  ...(uid && { uid }),
  ...(groups.length > 0 && { groups }),
  ...(extra && Object.keys(extra).length > 0 && { extra }),
});

function referenceOf(info: RequestInfo, sent: Partial<KubeObject> | undefined): object {
  const { resource, namespace, name, group, version, subresource } = info;
  const metadata = info.verb === 'patch' ? undefined : sent?.metadata;
  const parts = {
    resource,
    namespace,
    name: name || metadata?.name,
    uid: metadata?.uid,
    apiGroup: group,
    apiVersion: version,
    resourceVersion: metadata?.resourceVersion,
    subresource,
  };
  return Object.fromEntries(Object.entries(parts).filter(([, value]) => value));
}

function statusOf(code: number, responseBody: unknown): object {
  const { kind, status, message, reason, details } = (responseBody ?? {}) as Partial<Status>;
  const statusFields = kind === 'Status' ? { status, message, reason, details } : {};
  return { metadata: {}, ...Object.fromEntries(Object.entries(statusFields).filter(([, value]) => value !== undefined)), code };
}

function withoutManagedFields(object: unknown): unknown {
  const { metadata, items, ...rest } = object as { metadata?: { managedFields?: unknown }; items?: unknown[] };
  const { managedFields, ...kept } = metadata ?? {};
  return { ...rest, ...(metadata && { metadata: kept }), ...(items && { items: items.map(withoutManagedFields) }) };
}

export function createAuditor(policy: AuditPolicy, nowMs: () => number, write: (line: string) => void, release?: Release): Auditor {
  const reaches = ({ level }: AuditSettings, least: AuditLevel): boolean => auditLevels.indexOf(level) >= auditLevels.indexOf(least);
  return (request) => {
    let sentText: string | undefined;
    const { method, path, headers, peer, signal } = request;
    const text = async (maxBytes?: number): Promise<string> => (sentText = await request.text(maxBytes));
    const recordingRequest: IncomingRequest = { method, path, headers, peer, signal, text, chunks: () => request.chunks() };
    const finish = (answer: HttpAnswer, facts: AuditFacts): HttpAnswer => {
      const { info, auditId, receivedMs, user, impersonated, decision } = facts;
      const settings = auditSettingsFor(policy, info, user, release);
      if (settings.level === 'None') return answer;
      const sent = jsonOf(sentText);
      const answered = jsonOf(answer.body instanceof LazyBody && reaches(settings, 'RequestResponse') ? answer.body.read() : answer.body);
      const shown = (object: unknown): unknown => (settings.omitManagedFields ? withoutManagedFields(object) : object);
      const writeEvent = (stage: AuditStage, atMs: number): void => {
        if (settings.omitStages.includes(stage)) return;
        const isBegun = stage !== 'RequestReceived';
        const event = {
          kind: 'Event',
          apiVersion: 'audit.k8s.io/v1',
          level: settings.level,
          auditID: auditId,
          stage,
          requestURI: request.path,
          verb: info.verb,
          user: user ? userOf(user) : {},
          ...(isBegun && impersonated && { impersonatedUser: userOf(impersonated) }),
          sourceIPs: [request.peer.address],
          userAgent: header(request.headers, 'user-agent') ?? '',
          ...(info.isResource && { objectRef: referenceOf(info, isBegun ? (sent as Partial<KubeObject> | undefined) : undefined) }),
          ...(isBegun && { responseStatus: statusOf(answer.status, answered) }),
          ...(isBegun && info.isResource && sent && reaches(settings, 'Request') ? { requestObject: shown(sent) } : {}),
          ...(stage === 'ResponseComplete' && info.isResource && answered && reaches(settings, 'RequestResponse')
            ? { responseObject: shown(answered) }
            : {}),
          requestReceivedTimestamp: formatMicroTime(receivedMs),
          stageTimestamp: formatMicroTime(atMs),
          ...(isBegun &&
            decision && {
              annotations: {
                'authorization.k8s.io/decision': decision.allowed ? 'allow' : 'forbid',
                'authorization.k8s.io/reason': decision.reason,
              },
            }),
        };
        write(`${formatJson(event)}\n`);
      };
      writeEvent('RequestReceived', receivedMs);
      const { body, upgrade } = answer;
      if (upgrade || isStream(body)) writeEvent('ResponseStarted', nowMs());
      const ended = (): void => writeEvent('ResponseComplete', nowMs());
      if (upgrade) return { ...answer, upgrade: (stream) => Promise.resolve(upgrade(stream)).finally(ended) };
      if (!isStream(body)) {
        ended();
        return answer;
      }
      const chunks = body;
      async function* untilEnd(): AsyncGenerator<string | Uint8Array> {
        try {
          yield* chunks;
        } finally {
          ended();
        }
      }
      return { ...answer, body: untilEnd() };
    };
    return { request: recordingRequest, finish };
  };
}

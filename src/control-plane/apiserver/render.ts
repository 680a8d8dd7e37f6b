/** Serializes responses. Objects and lists become JSON, YAML, Tables or metadata only, and errors become a Status. */
import { tableOf, type Kind } from '#api';
import {
  badRequest,
  formatJson,
  type KubeObject,
  type ListMeta,
  parseJson,
  partialObjectMetadata,
  statusOf,
  type Table,
  type WatchEventType,
} from '#apimachinery';
import { LazyBody, type BodyChunk, type HttpAnswer } from '#host';
import { writeYaml } from '#stdlib/yaml';
import type { Exchange, ObjectReply } from './core.ts';
import { ROW_BYTES } from './costs/constants.ts';
import type { OutputMedia } from './media-types.ts';
import type { EventRenderer } from './registry/watch.ts';
import { listJson, type ListResult } from './registry/list.ts';
import { isRequestTimedOut } from './limits.ts';

/** How much of each object a Table row includes. */
export type IncludeObject = 'None' | 'Metadata' | 'Object';

/** Reads includeObject. Throws 400. */
export function includeObjectOf(query: URLSearchParams): IncludeObject {
  const value = query.get('includeObject') ?? '';
  if (value === '') return 'Metadata';
  if (value === 'None' || value === 'Metadata' || value === 'Object') return value;
  throw badRequest(
    `Unable to convert to Table as requested: includeObject: Invalid value: "${value}": must be 'Metadata', 'Object', 'None', or empty`,
  );
}

function bodyOf(media: OutputMedia, value: unknown, json?: string): BodyChunk {
  if (media.format === 'yaml') return writeYaml(value ?? parseJson(json ?? 'null'));
  if (media.format === 'protobuf') return media.encode!((value ?? parseJson(json ?? 'null')) as object);
  return media.pretty ? formatJson(value ?? parseJson(json ?? 'null'), 2) : `${json ?? formatJson(value)}\n`;
}

const CONTENT_TYPES = { json: 'application/json', yaml: 'application/yaml', protobuf: 'application/vnd.kubernetes.protobuf' } as const;

const answerOf = (status: number, { format }: OutputMedia, body: BodyChunk | LazyBody): HttpAnswer => ({
  status,
  headers: [['content-type', CONTENT_TYPES[format]]],
  body,
});

const textAnswer = (status: number, media: OutputMedia, value: unknown, json?: string): HttpAnswer =>
  answerOf(status, media, bodyOf(media, value, json));

const asPartial = (object: Readonly<KubeObject>): KubeObject => partialObjectMetadata(object as KubeObject);

export function renderObject(reply: ObjectReply, media: OutputMedia, { info, nowMs, release }: Exchange): HttpAnswer {
  const { status, object, kind, json } = reply;
  const isWhole = (object as { metadata?: unknown }).metadata !== undefined && (object as KubeObject).kind !== 'Status';
  if (media.as === '' || !kind || !isWhole) return textAnswer(status, media, object, json);
  const whole = object as KubeObject;
  if (media.as === 'Table') {
    const metadata: ListMeta = whole.metadata.resourceVersion ? { resourceVersion: whole.metadata.resourceVersion } : {};
    return textAnswer(status, media, tableOf(kind, [whole], metadata, nowMs, includeObjectOf(info.query), release));
  }
  return textAnswer(status, media, asPartial(whole));
}

function listBody(result: ListResult, media: OutputMedia, { info, nowMs, release }: Exchange): BodyChunk {
  if (media.as === '') return bodyOf(media, undefined, listJson(result));
  const { kind, metadata, items } = result;
  const objects = items.map((version) => version.object as KubeObject);
  if (media.as === 'Table') return bodyOf(media, tableOf(kind, objects, metadata, nowMs, includeObjectOf(info.query), release));
  const list = { kind: 'PartialObjectMetadataList', apiVersion: 'meta.k8s.io/v1', metadata, items: objects.map(asPartial) };
  return bodyOf(media, list);
}

const LAZY_BYTES_MIN = 32 * 1024;

/**
 * Renders a list. A large one is only serialized when it's sent, so that it uses no browser memory while it waits for simulated CPU time.
 */
export function renderList(result: ListResult, media: OutputMedia, exchange: Exchange): HttpAnswer {
  let length = 0;
  for (const { bytes } of result.items) length += media.as === '' ? bytes : Math.min(bytes, ROW_BYTES);
  const render = (): BodyChunk => listBody(result, media, exchange);
  return answerOf(200, media, length < LAZY_BYTES_MIN ? render() : new LazyBody(length, render));
}

/** Returns the function that renders watch events as Tables or metadata only, or undefined for plain JSON. */
export function eventRenderer(kind: Kind, media: OutputMedia, { info, release }: Exchange, nowMs: () => number): EventRenderer | undefined {
  if (media.as === '') return undefined;
  const include = includeObjectOf(info.query);
  const line = (type: WatchEventType, object: unknown): string => `{"type":"${type}","object":${formatJson(object)}}\n`;
  if (media.as !== 'Table') return (type, object) => line(type, type === 'BOOKMARK' ? { ...asPartial(object) } : asPartial(object));
  return (type, object, isFirst) => {
    const resourceVersion = object.metadata.resourceVersion;
    const shown = type === 'BOOKMARK' ? [] : [object as KubeObject];
    const table: Table = tableOf(kind, shown, resourceVersion ? { resourceVersion } : {}, nowMs(), include, release);
    // Only the first event has the column definitions.
    if (!isFirst) table.columnDefinitions = null;
    return line(type, table);
  };
}

/** Renders anything thrown as its Status. */
export function renderError(error: unknown, media: OutputMedia): HttpAnswer {
  const status = statusOf(error);
  // The real timeout handler writes its Status without a kind or a content type, so client-go prints its own message for 504.
  if (isRequestTimedOut(error)) {
    const { message, reason, details, code } = status;
    const body = `${JSON.stringify({ metadata: {}, status: 'Failure', message, reason, details, code })}\n`;
    return { status: 504, headers: [['content-type', 'text/plain; charset=utf-8']], body };
  }
  const answer = textAnswer(status.code ?? 500, media, status);
  const headers: [string, string][] = answer.headers.map(([name, value]) => [name, value]);
  if (status.reason === 'Forbidden') headers.push(['x-content-type-options', 'nosniff']);
  const seconds = status.details?.retryAfterSeconds;
  if (seconds) headers.push(['retry-after', String(seconds)]);
  return { ...answer, headers };
}

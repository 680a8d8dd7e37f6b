/**
 * The REST client, like client-go's rest.Request and typed clients, on one persistent connection. It throws StatusError if the server
 * rejects a request and RequestError if there is no response, and it honors Retry-After. Protobuf isn't supported. rate-limit.ts adds
 * client-side throttling.
 */
import { formatJson, type KubeList, type KubeObject, parseJson, parseWithoutManagedFields, type Status } from '#apimachinery';
import {
  createHttpClient,
  NetworkError,
  type BodyChunk,
  type Clock,
  type Files,
  type HeaderPairs,
  type HttpClient,
  type HttpResponse,
  type Network,
} from '#host';
import { encodePercent, formatDuration } from '#stdlib';
import { noteChange } from './note-change.ts';
import { resourcePath } from './resource-path.ts';
import { statusErrorOf } from './server-response.ts';
import { resolveServer } from './server-address.ts';
import { requestErrorOf, RetryTimeoutError } from './request-error.ts';
import { sendWithRetries, type RetryOptions } from './retries.ts';
import type { Resource } from './resource.ts';
import type { RestConfig } from './kubeconfig.ts';
import { followSignal } from './signals.ts';
import { decodeWatch, type WatchStream } from './watch-stream.ts';

export interface RestClientOptions {
  readonly network: Network;
  readonly clock: Clock;
  /** Used to look up the server's name in /etc/hosts. */
  readonly files?: Files;
  readonly config: RestConfig;
  /** For example, `kube-scheduler/v1.33.0 (linux/amd64) kubernetes/60a317e/leader-election`. */
  readonly userAgent: string;
  /** Awaited before each request, for example to wait until a token is available. */
  readonly beforeRequest?: () => Promise<void>;
  /** Repeats a GET request whose connection is reset. Components don't need that, because their own loops try again. */
  readonly retriesResets?: boolean;
}

/** An untyped request. `path` starts at the API's root and includes the query. */
export interface RawRequest extends RetryOptions {
  readonly method: string;
  readonly path: string;
  readonly headers?: HeaderPairs;
  /** A value that is neither text nor bytes is sent as JSON. */
  readonly body?: unknown;
  /** The time allowed until the response headers arrive. Defaults to the configured timeout. */
  readonly timeoutMs?: number;
  /** The W3C `traceparent` header, which links the request to the caller's trace. */
  readonly traceparent?: string;
  /** Set to false to return a Retry-After response instead of retrying, as a proxy needs to. */
  readonly repeats?: boolean;
  readonly isTrimmed?: RequestOptions['isTrimmed'];
  readonly ignoresResult?: RequestOptions['ignoresResult'];
}

export interface RequestOptions {
  readonly signal?: AbortSignal;
  readonly timeoutMs?: number;
  readonly traceparent?: string;
  /** Allows the returned objects to omit `managedFields`. */
  readonly isTrimmed?: boolean;
  /** Leaves a successful response unparsed, so the request resolves with undefined. */
  readonly ignoresResult?: boolean;
}
export interface ListOptions extends RequestOptions {
  readonly namespace?: string;
  readonly labelSelector?: string;
  readonly fieldSelector?: string;
  readonly resourceVersion?: string;
  readonly resourceVersionMatch?: 'Exact' | 'NotOlderThan';
  readonly limit?: number;
  readonly continue?: string;
}
export interface WatchOptions extends ListOptions {
  readonly allowWatchBookmarks?: boolean;
  readonly timeoutSeconds?: number;
}
export interface WriteOptions extends RequestOptions {
  readonly dryRun?: boolean;
  readonly fieldManager?: string;
  readonly fieldValidation?: 'Ignore' | 'Warn' | 'Strict';
  /** `status`, `binding`, `scale`, `eviction` … */
  readonly subresource?: string;
}
export type PatchType = 'json' | 'merge' | 'strategic' | 'apply';
export interface DeleteOptions extends RequestOptions {
  readonly gracePeriodSeconds?: number;
  readonly propagationPolicy?: 'Orphan' | 'Background' | 'Foreground';
  readonly preconditions?: { readonly uid?: string; readonly resourceVersion?: string };
  readonly dryRun?: boolean;
}

/** A client of one API server (or of the load balancer in front of several). Typed verbs reject with StatusError or RequestError. */
export interface RestClient {
  readonly config: RestConfig;
  /** Resolves with the response, whatever its status. Rejects with RequestError if there is none. */
  request(request: RawRequest): Promise<HttpResponse>;
  /** Like `request`, but returns the decoded body and rejects with StatusError for status 400 and up. */
  json<T>(request: RawRequest): Promise<T>;
  get<T extends KubeObject>(
    resource: Resource<T>,
    name: string,
    namespace?: string,
    options?: RequestOptions & { resourceVersion?: string; subresource?: string },
  ): Promise<T>;
  list<T extends KubeObject>(resource: Resource<T>, options?: ListOptions): Promise<KubeList<T>>;
  /**
   * Starts a watch, and resolves once the server responds with 200. Events then arrive until the server ends the watch or `stop` is called.
   */
  watch<T extends KubeObject>(resource: Resource<T>, options?: WatchOptions): Promise<WatchStream<T>>;
  /** Creates the object in its namespace. With `subresource`, it posts to a path below the object's name, such as pods/x/binding. */
  create<T extends KubeObject, R extends KubeObject = T>(resource: Resource<T>, object: R, options?: WriteOptions): Promise<R>;
  update<T extends KubeObject>(resource: Resource<T>, object: T, options?: WriteOptions): Promise<T>;
  updateStatus<T extends KubeObject>(resource: Resource<T>, object: T, options?: WriteOptions): Promise<T>;
  /** Patches an object. `force` applies only to server-side apply. */
  patch<T extends KubeObject>(
    resource: Resource<T>,
    name: string,
    namespace: string | undefined,
    type: PatchType,
    body: unknown,
    options?: WriteOptions & { force?: boolean },
  ): Promise<T>;
  /** Returns the object that is being deleted, or a Success Status. */
  delete<T extends KubeObject>(resource: Resource<T>, name: string, namespace?: string, options?: DeleteOptions): Promise<T | Status>;
  deleteCollection<T extends KubeObject>(resource: Resource<T>, options?: ListOptions & DeleteOptions): Promise<void>;
  /** Closes the connection, which ends its requests and watches. */
  close(): void;
}

const PATCH_MEDIA_TYPES: Readonly<Record<PatchType, string>> = {
  json: 'application/json-patch+json',
  merge: 'application/merge-patch+json',
  strategic: 'application/strategic-merge-patch+json',
  apply: 'application/apply-patch+yaml',
};
/** client-go has no default. This one is just above the API server's --request-timeout, so that the server's error arrives first. */
const DEFAULT_TIMEOUT_MS = 61_000;
/** client-go's HTTP/2 health check. */
const KEEP_ALIVE = { idleMs: 30_000, timeoutMs: 15_000, problem: 'http2: client connection lost' } as const;
const TLS_HANDSHAKE_TIMEOUT_MS = 10_000;

function encodeBody(body: unknown): BodyChunk | undefined {
  if (body === undefined) return undefined;
  return typeof body === 'string' || body instanceof Uint8Array ? body : formatJson(body);
}

/** Adds the configured timeout as a query parameter, so that the server limits how long it queues the request. */
export function pathWithTimeout({ path, timeoutMs }: RawRequest, config: RestConfig): string {
  if (!config.timeoutMs || timeoutMs === Infinity || /[?&]timeout=/.test(path)) return path;
  return `${path}${path.includes('?') ? '&' : '?'}timeout=${formatDuration(config.timeoutMs)}`;
}

/** Wraps a response so that `release` is called once its body has been read or canceled. */
function withReleaseOnBodyEnd(response: HttpResponse, release: () => void): HttpResponse {
  return {
    ...response,
    text: () => response.text().finally(release),
    async *chunks() {
      try {
        yield* response.chunks();
      } finally {
        release();
      }
    },
    cancel() {
      release();
      response.cancel();
    },
  };
}

/** The HTTP layer under the typed verbs. It resolves the address, adds credentials and retries. */
function transport(options: RestClientOptions): { request: (request: RawRequest) => Promise<HttpResponse>; close: () => void } {
  const { config, clock } = options;
  const server = resolveServer(config.server, options.files);
  let http: HttpClient | undefined;
  const clientOf = (): HttpClient => {
    const isTls = server.protocol === 'https';
    http ??= createHttpClient(options.network, clock, {
      address: server.address(),
      port: server.port,
      handshakeTimeoutMs: TLS_HANDSHAKE_TIMEOUT_MS,
      ...(isTls && { keepAlive: KEEP_ALIVE }),
      ...(config.identity && isTls && { identity: config.identity }),
      ...(isTls && { rootCas: config.rootCas ?? [], serverName: config.serverName ?? server.name }),
      ...(config.insecureSkipVerify && isTls && { insecureSkipVerify: true }),
    });
    return http;
  };
  const headersOf = (request: RawRequest): HeaderPairs => {
    const headers: [string, string][] = [['host', server.host]];
    for (const [name, value] of request.headers ?? []) headers.push([name, value]);
    const has = (name: string): boolean => headers.some(([key]) => key === name);
    if (!has('user-agent')) headers.push(['user-agent', options.userAgent]);
    if (!has('accept')) headers.push(['accept', 'application/json']);
    if (request.body !== undefined && !has('content-type')) headers.push(['content-type', 'application/json']);
    const token = config.token?.();
    if (token && !has('authorization')) headers.push(['authorization', `Bearer ${token}`]);
    if (config.impersonate) {
      headers.push(['impersonate-user', config.impersonate.user]);
      if (config.impersonate.uid) headers.push(['impersonate-uid', config.impersonate.uid]);
      for (const group of config.impersonate.groups ?? []) headers.push(['impersonate-group', group]);
      for (const [key, value] of config.impersonate.extra ?? [])
        headers.push([`impersonate-extra-${encodePercent(key).toLowerCase()}`, value]);
    }
    if (request.traceparent) headers.push(['traceparent', request.traceparent]);
    return headers;
  };
  const send = async (request: RawRequest, timeoutMs: number): Promise<HttpResponse> => {
    const body = encodeBody(request.body);
    const path = server.prefix + pathWithTimeout(request, config);
    const followed = request.signal && followSignal(request.signal);
    const limits = {
      timeoutMs,
      ...(followed && { signal: followed.signal }),
    };
    try {
      const response = await clientOf().request(
        { method: request.method, path, headers: headersOf(request), ...(body !== undefined && { body }) },
        limits,
      );
      noteChange(options.network, request, response.status);
      return followed ? withReleaseOnBodyEnd(response, followed.release) : response;
    } catch (error) {
      followed?.release();
      noteChange(options.network, request);
      throw requestErrorOf(error, request.method, `${server.protocol}://${server.host}${path}`, server.host);
    }
  };
  return {
    async request(request) {
      if (options.beforeRequest) await options.beforeRequest();
      const timeoutMs = request.timeoutMs ?? config.timeoutMs;
      // A timeout from the caller covers all attempts together. Without one, each attempt gets the default timeout.
      const attempt = (leftMs?: number): Promise<HttpResponse> =>
        send(request, timeoutMs === undefined ? DEFAULT_TIMEOUT_MS : (leftMs ?? timeoutMs));
      const retriesResets = options.retriesResets && request.method === 'GET';
      const response = await (request.repeats === false
        ? attempt()
        : sendWithRetries(clock, timeoutMs ?? Infinity, request, attempt, retriesResets));
      if (!response) throw new RetryTimeoutError(request.method, config.server + request.path, server.host);
      return response;
    },
    close() {
      http?.close();
      // The next request reconnects with the current credentials.
      http = undefined;
    },
  };
}

/**
 * Turns a missing name into '', because undefined would address the whole collection. Objects come from JSON, so a name can be missing
 * despite its type.
 */
const required = (name: string | undefined): string => name ?? '';
const nameOf = (object: KubeObject): string => required(object.metadata.name);
const limitsOf = ({ signal, timeoutMs, traceparent, isTrimmed, ignoresResult }: RequestOptions = {}): RequestOptions => ({
  signal,
  timeoutMs,
  traceparent,
  isTrimmed,
  ignoresResult,
});
const listQuery = (options: ListOptions): Record<string, string | number | boolean | undefined> => ({
  labelSelector: options.labelSelector,
  fieldSelector: options.fieldSelector,
  resourceVersion: options.resourceVersion,
  resourceVersionMatch: options.resourceVersionMatch,
  limit: options.limit,
  continue: options.continue,
});
const writeQuery = (options: WriteOptions): Record<string, string | undefined> => ({
  dryRun: options.dryRun ? 'All' : undefined,
  fieldManager: options.fieldManager,
  fieldValidation: options.fieldValidation,
});
const deleteBody = (options: DeleteOptions): Record<string, unknown> => ({
  kind: 'DeleteOptions',
  apiVersion: 'v1',
  ...(options.gracePeriodSeconds !== undefined && { gracePeriodSeconds: options.gracePeriodSeconds }),
  ...(options.propagationPolicy && { propagationPolicy: options.propagationPolicy }),
  ...(options.preconditions && { preconditions: options.preconditions }),
  ...(options.dryRun && { dryRun: ['All'] }),
});

type Transport = ReturnType<typeof transport>;
type Json = RestClient['json'];

function jsonOf(wire: Transport, server: string): Json {
  return async <T>(request: RawRequest): Promise<T> => {
    const response = await wire.request(request);
    let text: string;
    try {
      text = await response.text();
    } catch (error) {
      throw error instanceof NetworkError ? requestErrorOf(error, request.method, server + request.path, server) : error;
    }
    if (response.status >= 400) throw statusErrorOf(response.status, text, request.method, request.path);
    if (request.ignoresResult) return undefined as T;
    return (request.isTrimmed ? parseWithoutManagedFields(text) : parseJson(text)) as T;
  };
}

function readVerbs(wire: Transport, json: Json, server: string): Pick<RestClient, 'get' | 'list' | 'watch'> {
  return {
    get: async (resource, name, namespace, get = {}) =>
      json({
        method: 'GET',
        path: resourcePath(resource, namespace, required(name), get.subresource, { resourceVersion: get.resourceVersion }),
        ...limitsOf(get),
      }),
    list: async (resource, list = {}) =>
      json({
        method: 'GET',
        path: resourcePath(resource, list.namespace, undefined, undefined, listQuery(list)),
        ...limitsOf(list),
      }),
    async watch(resource, watch = {}) {
      const query = {
        ...listQuery(watch),
        watch: true,
        allowWatchBookmarks: watch.allowWatchBookmarks,
        timeoutSeconds: watch.timeoutSeconds,
      };
      const path = resourcePath(resource, watch.namespace, undefined, undefined, query);
      const response = await wire.request({ method: 'GET', path, ...limitsOf(watch) });
      if (response.status >= 400) throw statusErrorOf(response.status, await response.text(), 'GET', path);
      return decodeWatch(response, (error) => requestErrorOf(error, 'GET', server + path, server), watch.isTrimmed);
    },
  };
}

function writeVerbs(json: Json): Pick<RestClient, 'create' | 'update' | 'updateStatus' | 'patch' | 'delete' | 'deleteCollection'> {
  const put = async <T extends KubeObject>(resource: Resource<T>, object: T, write: WriteOptions, subresource?: string): Promise<T> =>
    json<T>({
      method: 'PUT',
      path: resourcePath(resource, object.metadata.namespace, nameOf(object), subresource, writeQuery(write)),
      body: object,
      ...limitsOf(write),
    });
  return {
    create: async (resource, object, write = {}) => {
      const below = write.subresource ? nameOf(object) : undefined;
      return json({
        method: 'POST',
        path: resourcePath(resource, object.metadata.namespace, below, write.subresource, writeQuery(write)),
        body: object,
        ...limitsOf(write),
      });
    },
    update: (resource, object, write = {}) => put(resource, object, write, write.subresource),
    updateStatus: (resource, object, write = {}) => put(resource, object, write, 'status'),
    patch: async (resource, name, namespace, type, body, write = {}) =>
      json({
        method: 'PATCH',
        path: resourcePath(resource, namespace, required(name), write.subresource, { ...writeQuery(write), force: write.force }),
        headers: [['content-type', PATCH_MEDIA_TYPES[type]]],
        body,
        ...limitsOf(write),
      }),
    delete: async (resource, name, namespace, deletion = {}) =>
      json({
        method: 'DELETE',
        path: resourcePath(resource, namespace, required(name)),
        body: deleteBody(deletion),
        ...limitsOf(deletion),
      }),
    async deleteCollection(resource, deletion = {}) {
      await json({
        method: 'DELETE',
        path: resourcePath(resource, deletion.namespace, undefined, undefined, listQuery(deletion)),
        body: deleteBody(deletion),
        ...limitsOf(deletion),
      });
    },
  };
}

/** Builds the typed verbs on top of a transport. */
export function clientOver(config: RestConfig, wire: Pick<RestClient, 'request' | 'close'>): RestClient {
  const json = jsonOf(wire, config.server);
  return { config, ...wire, json, ...readVerbs(wire, json, config.server), ...writeVerbs(json) };
}

/** Creates a client for `config.server`. It connects on the first request. */
export const restClient = (options: RestClientOptions): RestClient => clientOver(options.config, transport(options));

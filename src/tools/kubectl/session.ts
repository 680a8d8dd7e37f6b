/** The state of one kubectl run: its process, configuration, API client and discovery. */
import { restClient, restConfigOf, statusErrorOf, type RawRequest, type RestClient, type RestConfig } from '#client';
import { header, type HttpResponse, type Process, type Program } from '#host';
import { failure, parseJson, type KeyOrder, type StatusError, type KubeObject } from '#apimachinery';
import { encodePercent, errorMessage } from '#stdlib';
import { releaseOf, type Release } from '#releases';
import { createDiscovery, type Discovery } from './discovery.ts';
import { CommandError } from './errors.ts';
import { Exchanges } from './exchanges.ts';
import type { Flags } from './flags.ts';
import { inClusterConfig, loadConfig, overridesOf } from './kubeconfig-files.ts';
import { loggingClient } from './verbosity.ts';
import { userAgentOf } from './version.ts';

/** A request to the API server. `query` values that are undefined or empty are left out. */
export interface ApiRequest {
  readonly method: string;
  readonly path: string;
  readonly query?: Readonly<Record<string, string | number | boolean | undefined>>;
  readonly body?: unknown;
  readonly accept?: string;
  readonly contentType?: string;
  readonly signal?: AbortSignal;
  readonly timeoutMs?: number;
  readonly headers?: readonly (readonly [string, string])[];
  /** Set for --raw, where kubectl doesn't know the resource and so can't name it in an error. */
  readonly isRaw?: boolean;
}

/** One run of kubectl. */
export interface Session {
  readonly process: Process;
  /** kubectl's own release, which can differ from the server's. */
  readonly release: Release;
  /** The `-o kyaml` formatter. It's loaded only before a command that uses that format. */
  writeKyaml?: (object: KubeObject) => string;
  /**
   * Returns an object's key order for JSON and Go templates. It's loaded only for those formats, and never for `get`, which sorts the keys.
   */
  keyOrder?: (object: KubeObject) => KeyOrder;
  /** Creates a Go template printer. It's loaded only before a command that uses a Go template. */
  templateWriter?: (source: string, allowMissingKeys: boolean) => (object: KubeObject, order?: KeyOrder) => string;
  /** The printer that a command shares among all its objects, so that `---` separates them in YAML output. */
  printer?: { text(object: KubeObject): string } | undefined;
  /** The kubectl program itself, so that an editor started by `kubectl edit` can call it. It's undefined during completion. */
  readonly program?: Program | undefined;
  readonly config: RestConfig;
  readonly client: RestClient;
  /** The namespace from -n, or else from the kubeconfig's context, or else `default`. */
  readonly namespace: string;
  /** Whether the namespace comes from -n. */
  readonly namespaceGiven: boolean;
  readonly discovery: Discovery;
  /** The value of --cache-dir, or an empty string without that flag. */
  readonly cacheDirectory: string;
  /** Sends a request and prints its warnings. Rejects with StatusError for an error response. */
  send(request: ApiRequest): Promise<HttpResponse>;
  /** Like `send`, but returns the decoded JSON body. */
  json<T>(request: ApiRequest): Promise<T>;
  out(text: string): Promise<void>;
  err(text: string): Promise<void>;
  /** Milliseconds since the epoch. */
  nowMs(): number;
  readonly warningCount: number;
  /** Pass this with requests that bypass `send`, so that they appear in the command's trace. */
  readonly traceparent: string;
  /** Closes the client, and ends the trace span with the command's name, flags and exit code. */
  close(end?: { readonly command: string; readonly flagNames: readonly string[]; readonly exitCode: number }): void;
}

/** A span's command line is truncated to this length. */
const COMMAND_LENGTH_MAX = 200;

const QUERY_ORDER = (a: [string, unknown], b: [string, unknown]): number => (a[0] < b[0] ? -1 : 1);

/** A path with its query, parameters sorted and escaped as Go's url.Values does. */
export function pathWithQuery(path: string, query: ApiRequest['query'] = {}): string {
  const parameters = Object.entries(query).filter(([, value]) => value !== undefined && value !== '');
  if (parameters.length === 0) return path;
  const escape = (value: unknown): string =>
    encodePercent(String(value))
      .replace(/%20/g, '+')
      .replace(/[!'()*]/g, (char) => `%${char.charCodeAt(0).toString(16).toUpperCase()}`);
  return `${path}${path.includes('?') ? '&' : '?'}${parameters
    .sort(QUERY_ORDER)
    .map(([name, value]) => `${name}=${escape(value)}`)
    .join('&')}`;
}

function toRaw(request: ApiRequest, traceparent: string): RawRequest {
  const headers: [string, string][] = [['accept', request.accept ?? 'application/json']];
  if (request.contentType) headers.push(['content-type', request.contentType]);
  for (const [name, value] of request.headers ?? []) headers.push([name, value]);
  return {
    method: request.method,
    path: pathWithQuery(request.path, request.query),
    headers,
    traceparent,
    ...(request.body !== undefined && { body: request.body }),
    ...(request.signal && { signal: request.signal }),
    ...(request.timeoutMs !== undefined && { timeoutMs: request.timeoutMs }),
  };
}

/** The text of a Warning header: `299 - "text"`. */
function warningText(value: string): string {
  const match = /^\d{3} \S+ "((?:[^"\\]|\\.)*)"/.exec(value);
  return match ? match[1]!.replace(/\\(.)/g, '$1') : value;
}

/** Converts an error response to a StatusError. `request` is missing for a refused upgrade, whose plain text is kept as the message. */
export async function errorOfResponse(response: HttpResponse, request?: Pick<RawRequest, 'method' | 'path'>): Promise<StatusError> {
  const text = await response.text();
  const error = statusErrorOf(response.status, text, request?.method ?? '', request?.path ?? '');
  const isStatus = error.status.details?.causes?.[0]?.reason !== 'UnexpectedServerResponse';
  if (request || isStatus || response.status === 404 || response.status === 503) return error;
  return failure(response.status, 'InternalError', text.trim() || 'unknown');
}

/**
 * Opens a session with its own trace span, so that its requests can be followed through the cluster. The kubeconfig is read on first use,
 * which throws with client-go's message if it's invalid.
 */
export function openSession(process: Process, flags: Flags, program?: Program, userAgent: string = userAgentOf(process)): Session {
  let made: { config: RestConfig; client: RestClient } | undefined;
  const connect = (): { config: RestConfig; client: RestClient } => {
    if (made) return made;
    const { kubeconfig: ofFiles, directory, path } = loadConfig(process, flags);
    const overrides = overridesOf(flags, process.cwd);
    const isNamed = Boolean(overrides.server) || (ofFiles.clusters?.length ?? 0) > 0;
    const kubeconfig = isNamed ? ofFiles : (inClusterConfig(process) ?? ofFiles);
    const config = restConfigOf(kubeconfig, process.files, directory, process.crypto, {
      ...overrides,
      defaultServer: 'http://localhost:8080',
    });
    const { network, clock, files } = process;
    const client = restClient({ network, clock, files, config, userAgent, retriesResets: true });
    made = {
      config,
      client: loggingClient(process, client, flags.number('v'), path, userAgent),
    };
    return made;
  };
  const span = process.telemetry.span('kubectl', {
    'process.command_args': process.argv.join(' ').slice(0, COMMAND_LENGTH_MAX),
    ...(process.env['KUBERNETES_SERVICE_HOST'] && { 'kubectl.is_in_pod': true }),
    ...(process.env['OTEL_SERVICE_NAME'] && { 'service.name': process.env['OTEL_SERVICE_NAME'] }),
  });
  const exchanges = new Exchanges();
  let warnings = 0;
  const printedWarnings = new Set<string>();
  const session: Session = {
    process,
    release: releaseOf(process),
    program,
    get config() {
      return connect().config;
    },
    get client() {
      return connect().client;
    },
    get namespace() {
      return connect().config.namespace || 'default';
    },
    namespaceGiven: flags.text('namespace') !== '',
    discovery: createDiscovery(() => session),
    traceparent: span.traceparent,
    cacheDirectory: flags.text('cache-dir'),
    async send(request) {
      const raw = toRaw(request, span.traceparent);
      const { client, config } = connect();
      let response: HttpResponse;
      try {
        response = await client.request(raw);
      } catch (error) {
        exchanges.noteFailure(config.server, error);
        throw error;
      }
      exchanges.noteResponse(config.server, raw.method);
      for (const [name, value] of response.headers) {
        const text = name === 'warning' ? warningText(value) : '';
        if (!text || printedWarnings.has(text)) continue;
        printedWarnings.add(text);
        warnings++;
        await session.err(`Warning: ${text}\n`);
      }
      if (response.status < 400) return response;
      throw await errorOfResponse(response, { method: raw.method, path: request.isRaw ? '' : raw.path });
    },
    async json<T>(request: ApiRequest) {
      const response = await session.send(request);
      const text = await response.text();
      try {
        return parseJson(text) as T;
      } catch (error) {
        throw new CommandError(
          `couldn't get version/kind; json parse error: ${errorMessage(error)} (${header(response.headers, 'content-type') ?? ''})`,
        );
      }
    },
    out: (text) => process.stdout.write(text),
    err: (text) => process.stderr.write(text),
    nowMs: () => process.clock.wallMs(),
    get warningCount() {
      return warnings;
    },
    close(end) {
      made?.client.close();
      span.end({
        ...(end && { 'kubectl.command': end.command, 'kubectl.flags': end.flagNames.join(' '), 'process.exit.code': end.exitCode }),
        ...exchanges.attributes,
      });
    },
  };
  return session;
}

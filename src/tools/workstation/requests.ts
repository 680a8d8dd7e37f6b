/** Sends API requests on behalf of the page, which uses one persistent connection, and of external clients, which each get their own. */
import { restClient, type RestClient } from '#client';
import type { workstation } from '#contracts';
import { header, type Duplex, type HeaderPairs, type Process } from '#host';
import { decodeBase64Text } from '#stdlib';
import { FollowedKubeconfig } from './followed-kubeconfig.ts';
import { keepOnReadyServer } from './ready-connection.ts';

/** The header that identifies an external client's connection. Each gets its own connection in the lab, so that failures stay isolated. */
const CONNECTION_HEADER = 'x-connection';
/** Every connection but the page's is closed after it has been idle this long. */
const IDLE_CONNECTION_MS = 5_000;

/** The key of the page's persistent client. */
const PAGE_KEY = 'admin';

const SETTLING_WAITS_MAX = 3;

/** The user agents that reopen a watch when it ends. The workstation can therefore safely end their watches when the kubeconfig changes. */
const REWATCHING_USER_AGENTS: readonly string[] = ['tabernetes-page', 'tabernetes-lesson'];
/** The user agents whose requests are retried if the response has a Retry-After header. Scripts and real clients get that response. */
const RETRIED_USER_AGENTS: readonly string[] = [...REWATCHING_USER_AGENTS, 'dashboard'];
/** After a loss of quorum, a watch is told to wait for up to 30 s. The page and the lessons have to notice the recovery sooner. */
const REWATCH_MAX_MS = 1_000;

/** The headers to forward, in addition to Impersonate-*. */
const PASSED_HEADERS: readonly string[] = [
  'accept',
  'authorization',
  'content-type',
  'if-none-match',
  'user-agent',
  'traceparent',
  'connection',
  'upgrade',
  'sec-websocket-protocol',
  'sec-websocket-version',
  'x-bridge-identity',
  'x-revision-floor',
];

const isPassedOn = (name: string): boolean => PASSED_HEADERS.includes(name) || name.startsWith('impersonate-');

/** Decodes a header value as UTF-8. Outside the lab, header values have one character per byte, but inside they're text. */
function asText(value: string): string {
  if (!/[\x80-\xff]/.test(value) || /[\u0100-\uffff]/.test(value)) return value;
  const text = decodeBase64Text(btoa(value));
  return text.includes('\ufffd') ? value : text;
}

/**
 * Returns the headers to send to the API server. For an external client, connected through the bridge, it adds a `Via` header as a proxy
 * would, and drops `traceparent`, because the page treats each trace as one command.
 */
function forwardedHeaders(headers: HeaderPairs): HeaderPairs {
  const passed = headers.filter(([name]) => isPassedOn(name)).map(([name, value]) => [name, asText(value)] as const);
  const connection = header(headers, CONNECTION_HEADER);
  return connection === undefined ? passed : [...passed.filter(([name]) => name !== 'traceparent'), ['via', `1.1 ${connection}`]];
}

export interface RequestClients {
  /** Returns the page's persistent client. Throws if there's no kubeconfig. */
  readonly pageClient: () => RestClient;
  /**
   * Returns the client for a request with these lowercase headers. Call `release` afterward. For a watch, pass `end`, a callback that stops
   * the watch when the kubeconfig changes.
   */
  take(headers: HeaderPairs, end?: () => void): { readonly client: RestClient; release(): void };
  readonly kubeconfig: FollowedKubeconfig;
}

interface PooledClient {
  client: RestClient;
  requests: number;
  stopIdle?: () => void;
  stopChecks?: () => void;
}

/**
 * Creates API clients that follow the kubeconfig at `path`. When it changes, the page's and lessons' watches restart, and other watches
 * continue.
 */
export function createRequestClients(init: Process, path: string): RequestClients {
  const { files, clock } = init;
  // With `noteChange`, write requests count as changes that a user made. The page and external clients send them on a user's behalf.
  const network = { ...init.network, ...(init.kernel && { noteChange: init.kernel.noteChange }) };
  const clients = new Map<string, PooledClient>();
  const watchEnds = new Set<() => void>();
  const kubeconfig = new FollowedKubeconfig(init, path, (isOldUsable) => {
    for (const [key, own] of clients) {
      own.stopIdle?.();
      own.stopChecks?.();
      if (!isOldUsable) own.client.close();
      else if (own.requests === 0) closeWhenIdle(key, own);
    }
    clients.clear();
    for (const end of watchEnds) end();
  });
  const clientFor = (key: string, hasOwnCredentials: boolean): PooledClient => {
    const whole = kubeconfig.current();
    const known = clients.get(key);
    if (known) return known;
    // A request with its own Authorization header is sent without the client certificate, which would take precedence over its token.
    const { identity: _, token: _token, ...bare } = whole;
    const connect = (): RestClient =>
      restClient({ network, clock, files, config: hasOwnCredentials ? bare : whole, userAgent: 'tabernetes' });
    const made: PooledClient = { client: connect(), requests: 0 };
    if (key === PAGE_KEY) made.stopChecks = keepOnReadyServer(clock, made, connect);
    clients.set(key, made);
    return made;
  };
  const closeWhenIdle = (key: string, own: PooledClient): void => {
    own.stopIdle = clock.after(IDLE_CONNECTION_MS, () => {
      if (clients.get(key) === own) clients.delete(key);
      own.client.close();
    });
  };
  return {
    kubeconfig,
    pageClient() {
      const { client } = clientFor(PAGE_KEY, false);
      // Mark the configuration as working, because the lab uses this client to wait until the cluster is ready.
      kubeconfig.noteSuccess();
      return client;
    },
    take(headers, end) {
      const hasOwnCredentials = header(headers, 'authorization') !== undefined;
      const connection = header(headers, CONNECTION_HEADER);
      const key = [hasOwnCredentials ? 'bare' : PAGE_KEY, ...(connection === undefined ? [] : [connection])].join(' ');
      const own = clientFor(key, hasOwnCredentials);
      if (end && REWATCHING_USER_AGENTS.includes(header(headers, 'user-agent') ?? '')) watchEnds.add(end);
      own.requests++;
      own.stopIdle?.();
      return {
        client: own.client,
        release() {
          if (end) watchEnds.delete(end);
          if (--own.requests === 0 && (key !== PAGE_KEY || clients.get(key) !== own)) closeWhenIdle(key, own);
        },
      };
    },
  };
}

/** Sends requests, and tracks those in flight so that they can be canceled or sent WebSocket messages. */
export function createFetches(
  clients: RequestClients,
): Pick<workstation.WorkstationManagement, 'fetch' | 'cancelFetch' | 'sendMessage' | 'endMessages'> {
  const fetches = new Map<string, AbortController>();
  const upgraded = new Map<string, Duplex>();
  return {
    async fetch(id, { method, path, headers, body }, onHead, onChunk) {
      const aborter = new AbortController();
      fetches.set(id, aborter);
      const lowered = headers.map(([name, value]): [string, string] => [name.toLowerCase(), value]);
      const { kubeconfig } = clients;
      let taken: ReturnType<RequestClients['take']> | undefined;
      try {
        // Wait in a loop, because another write to the kubeconfig during the wait starts a new check.
        for (let waits = 0; kubeconfig.settling && waits < SETTLING_WAITS_MAX; waits++) await kubeconfig.settling;
        const isWatch = /[?&]watch=/.test(path);
        taken = clients.take(lowered, isWatch ? () => aborter.abort(new Error('the kubeconfig has changed')) : undefined);
        const response = await taken.client.request({
          method,
          path,
          headers: forwardedHeaders(lowered),
          ...(body !== undefined && { body }),
          signal: aborter.signal,
          timeoutMs: Infinity,
          repeats: RETRIED_USER_AGENTS.includes(header(lowered, 'user-agent') ?? ''),
          ...(isWatch && { retryAfterMaxMs: REWATCH_MAX_MS }),
        });
        if (response.status < 400) kubeconfig.noteSuccess();
        else if (response.status === 401 || response.status === 403) kubeconfig.noteFailure();
        if (response.status === 101) upgraded.set(id, response.duplex);
        onHead({ status: response.status, headers: response.headers });
        for await (const chunk of response.chunks()) await onChunk(chunk);
      } catch (error) {
        if (!aborter.signal.aborted) kubeconfig.noteFailure(error);
        throw error;
      } finally {
        fetches.delete(id);
        upgraded.delete(id);
        taken?.release();
      }
    },
    async sendMessage(id, message) {
      await upgraded.get(id)?.send(message);
    },
    endMessages(id) {
      upgraded.get(id)?.end();
      return Promise.resolve();
    },
    cancelFetch(id) {
      fetches.get(id)?.abort();
      return Promise.resolve();
    },
  };
}

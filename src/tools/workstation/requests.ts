/** HTTP requests that the workstation sends for others: for the page over one kept connection, for clients outside over one of each client's own. */
import { readKubeconfig, parseKubeconfig, restClient, type RestClient, type RestConfig } from '#client';
import type { workstation } from '#contracts';
import { header, type Duplex, type HeaderPairs, type Process } from '#host';
import { isValidAt } from '#provisioning';

/** Names the connection that a client outside has made, so that it gets one of its own here and shares the fate of nobody else's. */
const CONNECTION_HEADER = 'x-connection';
/** A client's connection without requests is closed after that long. */
const IDLE_CONNECTION_MS = 5_000;

/** Headers that go on; those that impersonate do as well. */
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
];

const isPassedOn = (name: string): boolean => PASSED_HEADERS.includes(name) || name.startsWith('impersonate-');

/** As a proxy does, the workstation names the bridge in a `Via` header. Its clients' traces are dropped, because the page takes a trace for one command. */
function forwardedHeaders(headers: HeaderPairs): HeaderPairs {
  const [passed, connection] = [headers.filter(([name]) => isPassedOn(name)), header(headers, CONNECTION_HEADER)];
  return connection === undefined ? passed : [...passed.filter(([name]) => name !== 'traceparent'), ['via', `1.1 ${connection}`]];
}

/** The clients that requests go through. */
export interface RequestClients {
  /** The page's own. Throws where there is no kubeconfig. */
  readonly kept: () => RestClient;
  /** The client for a request with these headers (names in lower case); `release` when it is over. */
  take(headers: HeaderPairs): { readonly client: RestClient; release(): void };
  /** The server was not believed: where the kubeconfig names other authorities by now (after `kubeadm init`), later requests go by it. */
  followNewCluster(): void;
}

interface OwnClient {
  readonly client: RestClient;
  requests: number;
  stopIdle?: () => void;
}

/** The admin's context in a kubeconfig, or else the current one. A cluster must open even if it was left in a restricted user's context. */
export function adminConfig(process: Process, path: string): RestConfig {
  const { files } = process;
  const { contexts, 'current-context': current } = files.stat(path) ? parseKubeconfig(files.readText(path), path) : {};
  const names = (contexts ?? []).filter(({ context }) => context?.user === 'kubernetes-admin').map(({ name }) => name);
  const context = names.find((name) => name === current) ?? names[0];
  return readKubeconfig(process, path, context === undefined ? {} : { context });
}

const authoritiesOf = ({ rootCas = [] }: RestConfig): string => rootCas.map(({ der }) => der.join()).join(' ');

/** No client yet. What `config` says for the first is kept until its certificate expires, so that the page still sees when the student changes context. */
export function createRequestClients(process: Process, config: () => RestConfig): RequestClients {
  const { files, network, clock } = process;
  const clients = new Map<string, OwnClient>();
  let loaded: RestConfig | undefined;
  const switchTo = (current: RestConfig): void => {
    loaded = current;
    for (const { client, stopIdle } of clients.values()) {
      stopIdle?.();
      client.close();
    }
    clients.clear();
  };
  const hasExpired = ({ identity }: RestConfig): boolean => identity?.chain.some((each) => !isValidAt(each, clock.wallMs())) ?? false;
  const followRenewal = (): void => {
    if (!loaded || !hasExpired(loaded)) return;
    const current = config();
    if (!hasExpired(current)) switchTo(current);
  };
  const clientFor = (key: string, isBare: boolean): OwnClient => {
    followRenewal();
    const known = clients.get(key);
    if (known) return known;
    const whole = (loaded ??= config());
    // With credentials of its own a request goes without certificate, which would be believed before its token.
    const { identity: _, ...bare } = whole;
    const made: OwnClient = {
      client: restClient({ network, clock, files, config: isBare ? bare : whole, userAgent: 'tabernetes' }),
      requests: 0,
    };
    clients.set(key, made);
    return made;
  };
  const closeWhenIdle = (key: string, own: OwnClient): void => {
    own.stopIdle = clock.after(IDLE_CONNECTION_MS, () => {
      clients.delete(key);
      own.client.close();
    });
  };
  return {
    kept: () => clientFor('admin', false).client,
    followNewCluster() {
      const current = config();
      if (loaded && authoritiesOf(current) !== authoritiesOf(loaded)) switchTo(current);
    },
    take(headers) {
      const isBare = header(headers, 'authorization') !== undefined;
      const connection = header(headers, CONNECTION_HEADER);
      const key = [isBare ? 'bare' : 'admin', ...(connection === undefined ? [] : [connection])].join(' ');
      const own = clientFor(key, isBare);
      own.requests++;
      own.stopIdle?.();
      return {
        client: own.client,
        release() {
          if (--own.requests === 0 && connection !== undefined) closeWhenIdle(key, own);
        },
      };
    },
  };
}

/** The requests under way. */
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
      const { client, release } = clients.take(lowered);
      try {
        const response = await client.request({
          method,
          path,
          headers: forwardedHeaders(lowered),
          ...(body === undefined ? {} : { body }),
          signal: aborter.signal,
          timeoutMs: Infinity,
          repeats: false,
        });
        if (response.status === 101) upgraded.set(id, response.duplex);
        onHead({ status: response.status, headers: response.headers });
        for await (const chunk of response.chunks()) await onChunk(chunk);
      } catch (error) {
        if (error instanceof Error && error.message.includes('x509:')) clients.followNewCluster();
        throw error;
      } finally {
        fetches.delete(id);
        upgraded.delete(id);
        release();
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

/** Connects to etcd (storagebackend/factory), and logs failures. The API server listens after the first success, or exits on timeout. */
import { requestErrorOf } from '#client';
import { NetworkError, type Certificate, type Clock, type Identity, type Network, type Random } from '#host';

/** How long the API server waits for etcd at startup before it exits. */
const GIVE_UP_MS = 20_000;
/**
 * The interval between connection attempts. It's short because etcd and the API server start together, and the cluster's boot waits for
 * both.
 */
const RETRY_MS = 200;
/** gRPC's back-off for reconnecting. At startup, it only spaces the log lines. */
const FIRST_PAUSE_MS = 1_000;
const PAUSE_GROWTH = 1.6;
const PAUSE_MAX_MS = 120_000;
const PAUSE_JITTER = 0.2;

const addressOf = (url: string): string => url.replace(/^https?:\/\/|\/$/g, '');

/** etcd's endpoints and TLS credentials. */
export interface EtcdDialOptions {
  readonly endpoints: readonly string[];
  readonly identity: Identity | undefined;
  readonly rootCas: readonly Certificate[];
}

/** Returns the endpoints as URLs. An endpoint without a scheme gets https if TLS credentials are configured, and otherwise http. */
export function endpointUrls({ endpoints, identity, rootCas }: EtcdDialOptions): string[] {
  const scheme = identity || rootCas.length > 0 ? 'https' : 'http';
  return endpoints.map((endpoint) =>
    (/^https?:\/\//.test(endpoint) ? endpoint : `${scheme}://${endpoint}`).replace('//localhost:', '//127.0.0.1:'),
  );
}

const dialling = (cause: string): string => `transport: Error while dialing: ${cause}`;

/** Returns gRPC's message for a failed connection to `address`. */
function transportError(error: NetworkError, address: string): string {
  if (error.kind === 'server-expects-tls') return 'error reading server preface: EOF';
  // In TLS 1.3, a client learns only after its handshake that the server has refused its certificate.
  if (error.message.startsWith('remote error: ')) return `error reading server preface: ${error.message}`;
  if (error.code === 'EPROTO') return `transport: authentication handshake failed: ${error.message}`;
  const { message, reason = message } = requestErrorOf(error, 'GET', address, address) as Error & { reason?: string };
  return dialling(reason);
}

function failedDialLine(at: number, address: string, why: string): string {
  const failed = `[core] [Channel #1 SubChannel #${at + 2}]grpc: addrConn.createTransport failed to connect to`;
  return `${failed} {Addr: "${address}", ServerName: "${address}", }. Err: connection error: desc = "${why}"`;
}

/**
 * Returns a network for the running server's etcd client. It logs each failed connection, and then repeats that failure without dialing
 * until the endpoint's back-off has passed. So the longer a member was away, the later the server notices that it's back.
 */
export function withDialBackOff(
  { network, clock, random }: { readonly network: Network; readonly clock: Clock; readonly random: Random },
  options: EtcdDialOptions,
  log: (message: string) => void,
): Network {
  const addresses = endpointUrls(options).map(addressOf);
  const pauses = new Map<string, { readonly pauseMs: number; readonly untilMs: number; readonly error: NetworkError }>();
  // A server that resumes from a lab snapshot can be a moment ahead of its etcd, which isn't an outage.
  const quietUntilMs = clock.monotonicMs() + FIRST_PAUSE_MS;
  const onFailure = (address: string, error: NetworkError): void => {
    const last = pauses.get(address);
    const nowMs = clock.monotonicMs();
    if (nowMs < quietUntilMs) return;
    const pauseMs = last ? Math.min(last.pauseMs * PAUSE_GROWTH, PAUSE_MAX_MS) : FIRST_PAUSE_MS;
    const jitter = last ? PAUSE_JITTER * (2 * random.next() - 1) : 0;
    pauses.set(address, { pauseMs, untilMs: nowMs + pauseMs * (1 + jitter), error });
    log(failedDialLine(addresses.indexOf(address), address, transportError(error, address)));
  };
  return {
    ...network,
    async dial(host, port, dialOptions) {
      const address = `${host}:${port}`;
      const pause = pauses.get(address);
      if (pause && clock.monotonicMs() < pause.untilMs) throw pause.error;
      try {
        const connection = await network.dial(host, port, dialOptions);
        pauses.delete(address);
        return connection;
      } catch (error) {
        if (error instanceof NetworkError) onFailure(address, error);
        throw error;
      }
    },
  };
}

/** Returns gRPC's error message if the endpoint is unreachable, and undefined on success. */
async function dialError(network: Network, url: string, { identity, rootCas }: EtcdDialOptions): Promise<string | undefined> {
  const [, scheme, address = '', host = '', port = ''] = /^(https?):\/\/(([^:/]*)(?::(\d+))?)/.exec(url) ?? [];
  if (!port) return dialling(`dial tcp: address ${address}: missing port in address`);
  try {
    const tls = scheme === 'https' ? { ...(identity && { identity }), rootCas } : {};
    (await network.dial(host, Number(port), { ...tls, timeoutMs: GIVE_UP_MS })).close();
    return undefined;
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
    return transportError(error, address);
  }
}

/** Retries until an endpoint accepts a connection. Returns false on timeout. */
export async function reachEtcd(
  network: Network,
  clock: Clock,
  options: EtcdDialOptions,
  log: (message: string) => void,
): Promise<boolean> {
  const beganMs = clock.monotonicMs();
  let pauseMs = FIRST_PAUSE_MS;
  let nextLogMs = beganMs;
  for (;;) {
    const problems = await Promise.all(endpointUrls(options).map(async (url) => ({ url, why: await dialError(network, url, options) })));
    if (problems.some(({ why }) => why === undefined)) return true;
    const nowMs = clock.monotonicMs();
    if (nowMs >= nextLogMs) {
      for (const [at, { url, why }] of problems.entries()) log(failedDialLine(at, addressOf(url), why!));
      nextLogMs = nowMs + pauseMs;
      pauseMs *= PAUSE_GROWTH;
    }
    if (nowMs - beganMs >= GIVE_UP_MS) return false;
    await clock.sleep(RETRY_MS);
  }
}

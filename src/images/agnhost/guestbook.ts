/**
 * agnhost guestbook, a replicated key-value store. The primary forwards writes to its registered replicas. /guestbook reaches both through
 * their Service names.
 */
import { createHttpClient, DnsError, lookUp, NetworkError, type FlagProgram, type HttpAnswer, type Process } from '#host';
import { goLog } from '../base/go-log.ts';
import { json, listenOn, targetOf, text, untilTerminated } from '../base/http-server.ts';

const REQUEST_TIMEOUT_MS = 5_000;
const REGISTRATION_MS = 15_000;
const RETRY_MS = 1_000;

/** Gets `http://host:port/request` as text. Rejects with DnsError or NetworkError. */
export async function fetchText(process: Process, host: string, port: number, request: string): Promise<string> {
  const [address = host] = await lookUp(process, host);
  const client = createHttpClient(process.network, process.clock, { address, port });
  try {
    const head = { method: 'GET', path: `/${request}`, headers: [['host', `${host}:${port}`]] } as const;
    return await (await client.request(head, { timeoutMs: REQUEST_TIMEOUT_MS })).text();
  } finally {
    client.close();
  }
}

/** Returns the message of a network or DNS error, and rethrows any other. */
export function networkFailure(error: unknown): string {
  if (error instanceof NetworkError || error instanceof DnsError) return error.message;
  throw error;
}

type Store = Record<string, unknown>;

/** Registers with the primary and copies its data. Returns false on a timeout. */
async function register(process: Process, primary: string, port: number, store: Store): Promise<boolean> {
  const { clock, network } = process;
  const request = `register?host=${network.addresses[0] ?? '127.0.0.1'}`;
  for (const endMs = clock.monotonicMs() + REGISTRATION_MS; clock.monotonicMs() < endMs; await clock.sleep(RETRY_MS)) {
    await goLog(process, `Registering to primary: ${primary}:${port}/${request}`);
    try {
      Object.assign(store, (JSON.parse(await fetchText(process, primary, port, request)) as { data: Store }).data);
      await goLog(process, `Registered to node: ${primary}`);
      return true;
    } catch (error) {
      await goLog(process, `encountered error while registering to primary: ${networkFailure(error)}. Retrying in 1s.`);
    }
  }
  await goLog(process, 'Timed out while registering to primary.');
  return false;
}

export const guestbook: FlagProgram = async (process, flags) => {
  const backendPort = flags.number('backend-port', 6379);
  const store: Store = {};
  const replicas: string[] = [];
  const sendRequest = async (host: string, port: number, request: string, failed: (reason: string) => string): Promise<HttpAnswer> => {
    try {
      return text(await fetchText(process, host, port, request));
    } catch (error) {
      return text(`${failed(networkFailure(error))}\n`, 417);
    }
  };
  const set = async (key: string, value: string): Promise<HttpAnswer> => {
    if (key === '') return text('cannot set with empty key.\n', 400);
    store[key] = value;
    const request = `set?${new URLSearchParams({ key, value }).toString()}`;
    for (const replica of replicas) {
      const response = await sendRequest(
        replica,
        backendPort,
        request,
        (reason) => `encountered error while propagating to replica '${replica}': ${reason}`,
      );
      if (response.status !== 200) return response;
    }
    return json({ message: 'Updated' });
  };
  const terminated = untilTerminated(process);
  const listener = await listenOn(process, flags.number('http-port', 80), async (request) => {
    const { path, query } = targetOf(request.path);
    const [key, value] = [query.get('key') ?? '', query.get('value') ?? ''];
    await goLog(process, `GET ${request.path}`);
    if (path === '/get') return json({ data: key === '' ? store : (store[key] ?? '') });
    if (path === '/set') return set(key, value);
    if (path === '/register') {
      const replica = query.get('host') ?? '';
      replicas.push(replica);
      await goLog(process, `Node '${replica}' registered.`);
      return json({ data: store });
    }
    if (path !== '/guestbook') return text('404 page not found\n', 404);
    const command = (query.get('cmd') ?? '').toLowerCase();
    if (command !== 'get' && command !== 'set') return text(`unsupported cmd: '${command}'\n`, 400);
    if (command === 'set' && key === '') return text('cannot set with empty key.\n', 400);
    const host = command === 'get' ? 'agnhost-replica' : 'agnhost-primary';
    return sendRequest(
      host,
      backendPort,
      `${command}?${new URLSearchParams({ key, value }).toString()}`,
      (reason) => `encountered error: ${reason}`,
    );
  });
  if (!listener) return 1;
  const primary = flags.get('replicaof');
  if (primary !== undefined && !(await register(process, primary, backendPort, store))) return 1;
  await terminated;
  return 0;
};

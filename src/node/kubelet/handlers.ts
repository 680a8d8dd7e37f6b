/** Runs the actions of probes and lifecycle hooks: exec, httpGet, tcpSocket, grpc and sleep. */
import type { Container, Pod, Probe } from '#api';
import { asDouble } from '#apimachinery';
import { createHttpClient, createRpcClient, header, NetworkError, RpcError, type HttpClient } from '#host';
import { errorMessage } from '#stdlib';
import { formatPod, type KubeletContext } from './context.ts';
import { rpcText } from './cri-client.ts';
import { ContainerConfigError, createExpander } from './environment.ts';

/** The result of a probe's or hook's action. `output` is the failure text for the kubelet's event. */
export interface ActionResult {
  readonly ok: boolean;
  readonly output: string;
  /** Whether the action couldn't be tried at all, in which case a probe neither passes nor fails. */
  readonly isUnknown?: boolean;
  /** A warning to record as an event although the probe passed. */
  readonly warning?: string;
}

/** Resolves a port number or a named port. Returns undefined for a name that the container doesn't declare. */
function portOf(port: string | number | undefined, container: Container): number | undefined {
  const number = Number(port);
  if (Number.isInteger(number) && number > 0) return number;
  return container.ports?.find((candidate) => candidate.name === port)?.containerPort;
}

/**
 * The result for a port name that the container doesn't declare. Like the real kubelet, it reports that the name can't be parsed as a
 * number.
 */
const unknownPort = (name: unknown): ActionResult => ({
  ok: false,
  isUnknown: true,
  output: `strconv.Atoi: parsing "${String(name)}": invalid syntax`,
});

const OUTPUT_MAX = 10 * 1024;

function dialFailure(error: unknown, host: string, port: number): string {
  if (!(error instanceof NetworkError)) return errorMessage(error);
  if (error.code === 'ETIMEDOUT') return `dial tcp ${host}:${port}: i/o timeout`;
  if (error.kind === 'unknown-host') return error.message;
  return `dial tcp ${host}:${port}: ${error.code === 'ECONNREFUSED' ? 'connect: connection refused' : error.message}`;
}

/** HTTP clients that are reused between probes, by target. Otherwise, handshakes would be most of an idle node's work. */
export type ProbeClientPool = Map<string, HttpClient>;

type HttpGet = NonNullable<Probe['httpGet']>;

/** Who sends an HTTP request. A lifecycle hook sends the same request as a probe, but accepts any status code. */
type Sender = 'probe' | 'lifecycle';

const REDIRECTS: readonly number[] = [301, 302, 303, 307, 308];
const REDIRECTS_MAX = 10;

/**
 * Builds the request headers. An entry in `httpHeaders` replaces the default of the same name, and an empty `User-Agent` or `Accept`
 * removes that header.
 */
function probeHeaders({ settings }: KubeletContext, sender: Sender, { httpHeaders = [] }: HttpGet, host: string): [string, string][] {
  const defaults: [string, string][] = [
    ['host', host],
    ['user-agent', `kube-${sender}/${settings.release.minor}`],
    ['accept', '*/*'],
    ['connection', 'close'],
  ];
  if (httpHeaders.length === 0) return defaults;
  const own = httpHeaders.map(({ name, value }): [string, string] => [(name ?? '').toLowerCase(), value ?? '']);
  const headers = [...defaults.filter(([name]) => !own.some(([given]) => given === name)), ...own];
  return headers.filter(([name, value]) => value !== '' || (name !== 'user-agent' && name !== 'accept'));
}

/** Sends the request and follows redirects to the same host. Any other redirect passes with a warning. */
async function httpGet(
  context: KubeletContext,
  sender: Sender,
  get: HttpGet,
  container: Container,
  podIp: string,
  timeoutMs: number,
  kept?: ProbeClientPool,
): Promise<ActionResult> {
  const { network, clock } = context.process;
  const host = get.host || podIp;
  const firstPort = portOf(get.port as string | number, container);
  if (firstPort === undefined) return unknownPort(get.port);
  let port = firstPort;
  let scheme = (get.scheme ?? 'HTTP').toLowerCase();
  let path = get.path ? (get.path.startsWith('/') ? get.path : `/${get.path}`) : '/';
  for (let count = 1, leftMs = timeoutMs; ; count++) {
    const target = `${scheme}://${host}:${port}`;
    const url = `${target}${path}`;
    const pool = count === 1 ? kept : undefined;
    const client =
      pool?.get(target) ??
      createHttpClient(network, clock, { address: host, port, ...(scheme === 'https' && { insecureSkipVerify: true }) });
    pool?.set(target, client);
    const sentMs = clock.monotonicMs();
    try {
      const response = await client.request(
        { method: 'GET', path, headers: probeHeaders(context, sender, get, `${host}:${port}`) },
        { timeoutMs: leftMs },
      );
      response.cancel();
      const { status, headers } = response;
      if (status < 200 || status >= 400) return { ok: sender === 'lifecycle', output: `HTTP probe failed with statuscode: ${status}` };
      if (status < 300) return { ok: true, output: '' };
      const location = REDIRECTS.includes(status) ? header(headers, 'location') : undefined;
      const next = location ? new URL(location, url) : undefined;
      if (next?.hostname !== host) return { ok: true, output: '', warning: 'Probe terminated redirects' };
      if (count === REDIRECTS_MAX) return { ok: false, output: `Get "${location}": stopped after ${REDIRECTS_MAX} redirects` };
      scheme = next.protocol.slice(0, -1);
      port = Number(next.port || (scheme === 'https' ? 443 : 80));
      path = next.pathname + next.search;
      leftMs = Math.max(1, leftMs - (clock.monotonicMs() - sentMs));
    } catch (error) {
      if (error instanceof NetworkError && error.code === 'ETIMEDOUT')
        return { ok: false, output: `Get "${url}": context deadline exceeded (Client.Timeout exceeded while awaiting headers)` };
      return { ok: false, output: `Get "${url}": ${dialFailure(error, host, port)}` };
    } finally {
      if (!pool) client.close();
    }
  }
}

async function tcpSocket(context: KubeletContext, host: string, port: number, timeoutMs: number): Promise<ActionResult> {
  try {
    const connection = await context.process.network.dial(host, port, { timeoutMs });
    connection.close();
    return { ok: true, output: '' };
  } catch (error) {
    return { ok: false, output: dialFailure(error, host, port) };
  }
}

/** Calls grpc.health.v1.Health/Check. */
async function grpcHealth(
  { process }: KubeletContext,
  host: string,
  { port, service }: NonNullable<Probe['grpc']>,
  timeoutSeconds: number,
): Promise<ActionResult> {
  const client = createRpcClient(process.network, process.clock, host, port);
  try {
    const { status } = await client.call<{ status: string }>(
      'grpc.health.v1.Health/Check',
      { service: service ?? '' },
      { timeoutMs: timeoutSeconds * 1000 },
    );
    return status === 'SERVING' ? { ok: true, output: '' } : { ok: false, output: `service unhealthy (responded with "${status}")` };
  } catch (error) {
    if (error instanceof RpcError && error.code === 'Unimplemented')
      return {
        ok: false,
        output: `error: this server does not implement the grpc health protocol (grpc.health.v1.Health): ${error.message}`,
      };
    if (error instanceof RpcError && error.code === 'DeadlineExceeded' && client.isConnected)
      return { ok: false, output: `timeout: health rpc did not complete within ${timeoutSeconds}s` };
    if (error instanceof RpcError && error.code !== 'Unavailable' && error.code !== 'DeadlineExceeded')
      return { ok: false, output: `error: health rpc probe failed: ${rpcText(error)}` };
    return {
      ok: false,
      output: `timeout: failed to connect service "${host}:${port}" within ${timeoutSeconds}s: context deadline exceeded`,
    };
  } finally {
    client.close();
  }
}

/** Runs the action of a probe. */
export async function runProbe(
  context: KubeletContext,
  probe: Probe,
  container: Container,
  containerId: string,
  podIp: string,
  kept: ProbeClientPool,
): Promise<ActionResult> {
  const timeoutSeconds = probe.timeoutSeconds ?? 1;
  if (probe.exec) {
    // Expand $(VAR) using only the literal values in the manifest, because `valueFrom` values aren't known here.
    const variables = Object.fromEntries((container.env ?? []).map(({ name, value = '' }) => [name, value]));
    const expand = createExpander();
    let { command = [] } = probe.exec;
    try {
      command = command.map((word) => expand(word, variables));
      const { exitCode, stdout, stderr } = await context.cri.execSync(containerId, command, timeoutSeconds);
      return { ok: exitCode === 0, output: (stdout + stderr).slice(0, OUTPUT_MAX) };
    } catch (error) {
      if (!(error instanceof RpcError || error instanceof ContainerConfigError)) throw error;
      if (error instanceof RpcError && error.code === 'DeadlineExceeded')
        return { ok: false, output: `command timed out: "${command.join(' ')}" timed out after ${timeoutSeconds}s` };
      return { ok: false, isUnknown: true, output: rpcText(error) };
    }
  }
  if (probe.httpGet) return httpGet(context, 'probe', probe.httpGet, container, podIp, timeoutSeconds * 1000, kept);
  if (probe.tcpSocket) {
    const port = portOf(probe.tcpSocket.port as string | number, container);
    return port === undefined
      ? unknownPort(probe.tcpSocket.port)
      : tcpSocket(context, probe.tcpSocket.host || podIp, port, timeoutSeconds * 1000);
  }
  if (probe.grpc) return grpcHealth(context, podIp, probe.grpc, timeoutSeconds);
  return { ok: true, output: '' };
}

/** Runs a lifecycle hook; a failure's output is the message in the container's status. `sinceMs` is when it began, which may be before a resume. */
export async function runHook(
  context: KubeletContext,
  { name, sinceMs }: { readonly name: 'postStart' | 'preStop'; readonly sinceMs: number },
  pod: Pod,
  container: Container,
  containerId: string,
  podIp: string,
  timeoutSeconds: number,
): Promise<ActionResult> {
  const handler = container.lifecycle![name]!;
  if (handler.sleep) {
    const { clock } = context.process;
    const spentMs = clock.monotonicMs() - sinceMs;
    await clock.sleep(Math.max(0, Math.min(asDouble(handler.sleep.seconds), timeoutSeconds) * 1000 - spentMs));
    return { ok: true, output: '' };
  }
  const failure = (kind: string, target: string, error: string): ActionResult => ({
    ok: false,
    output: `${kind} lifecycle hook (${target}) for Container "${container.name}" in Pod "${formatPod(pod)}" failed - error: ${error}`,
  });
  if (handler.exec) {
    const { command = [] } = handler.exec;
    const line = command.join(' ');
    try {
      const { exitCode, stdout, stderr } = await context.cri.execSync(containerId, command, timeoutSeconds, name);
      if (exitCode === 0) return { ok: true, output: '' };
      const message = JSON.stringify((stdout + stderr).slice(0, OUTPUT_MAX));
      return failure('Exec', `[${line}]`, `command '${line}' exited with ${exitCode}: ${stderr.slice(0, OUTPUT_MAX)}, message: ${message}`);
    } catch (error) {
      if (!(error instanceof RpcError)) throw error;
      return failure('Exec', `[${line}]`, `${rpcText(error)}, message: ""`);
    }
  }
  if (handler.httpGet) {
    const result = await httpGet(context, 'lifecycle', handler.httpGet, container, podIp, timeoutSeconds * 1000);
    return result.ok ? result : failure('HTTP', handler.httpGet.path ?? '', result.output);
  }
  return { ok: false, output: `Cannot run handler: invalid type: ${pod.metadata.name}` };
}

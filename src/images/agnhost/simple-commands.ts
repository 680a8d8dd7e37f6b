/** agnhost's small subcommands: one-shot printers and minimal servers. */
import {
  DnsError,
  lookUp,
  NetworkError,
  readResolverConfiguration,
  serveRpc,
  type DatagramSocket,
  type FlagProgram,
  type Program,
} from '#host';
import { decodePercent, formatDuration, hasStrayPercent } from '#stdlib';
import { goLog, klogHead } from '../base/go-log.ts';
import { json, listenOn, serveUntilTerminated, text, untilTerminated } from '../base/http-server.ts';

/** Waits for SIGTERM or SIGINT. */
export const pause: Program = async (process) => {
  await process.stdout.write('Paused\n');
  await untilTerminated(process);
  return 0;
};

/** Prints its arguments in Go's format for a slice, `[a b c]`. */
export const entrypointTester: Program = async (process) => {
  await process.stdout.write(`[/agnhost ${['entrypoint-tester', ...process.argv].join(' ')}]\n`);
  return 0;
};

/** Prints the search list of /etc/resolv.conf. */
export const dnsSuffix: Program = async (process) => {
  await process.stdout.write(`${readResolverConfiguration(process.files).search.join(',')}\n`);
  return 0;
};

/** Prints the name servers of /etc/resolv.conf. */
export const dnsServerList: Program = async (process) => {
  await process.stdout.write(`${readResolverConfiguration(process.files).servers.join(',')}\n`);
  return 0;
};

/** Reports healthy for ten seconds and then fails, as in the Kubernetes docs' liveness probe example. */
export const liveness: Program = (process) => {
  const startedMs = process.clock.wallMs();
  return serveUntilTerminated(process, 8080, async ({ path }) => {
    const seconds = (process.clock.wallMs() - startedMs) / 1000;
    if (path === '/healthz') return seconds > 10 ? text(`error: ${seconds}s`, 500) : text('ok');
    return text(String(startedMs));
  });
};

export const etcHosts: Program = async ({ files, stdout }) => stdout.write(files.readText('/etc/hosts')).then(() => 0);

/** Serves the host name: over HTTP, or with `--http=false` as raw text over `--tcp` and `--udp`. */
export const serveHostname: FlagProgram = async (process, flags) => {
  const { hostname, network } = process;
  const port = flags.number('port', 9376);
  const [isTcp, isUdp, isHttp] = [flags.on('tcp'), flags.on('udp'), flags.on('http', true)];
  if (isHttp && (isTcp || isUdp)) return goLog(process, "Can't server TCP/UDP mode and HTTP mode at the same time").then(() => 1);
  const fault = (error: unknown): void => process.telemetry.log('error', String(error));
  if (isTcp)
    await network.listen(port, {}, (connection) => {
      connection.send(hostname).then(() => connection.close(), fault);
    });
  if (isUdp) answerDatagrams(await network.datagram(port), hostname).catch(fault);
  const terminated = untilTerminated(process);
  const listener = isHttp
    ? await listenOn(process, port, async ({ peer }) => {
        await goLog(process, `HTTP request from ${peer.address}:${peer.port}`);
        return text(hostname);
      })
    : undefined;
  if (isHttp && !listener) return 1;
  await goLog(process, `Serving on port ${port}.`);
  await terminated;
  await goLog(process, 'Shutting down after receiving signal: terminated.');
  return 0;
};

/** Serves the files of the image over HTTP. */
export const testWebserver: FlagProgram = (process, flags) =>
  serveUntilTerminated(process, flags.number('port', 80), async ({ path }) => {
    const encoded = path.split('?')[0]!;
    if (hasStrayPercent(encoded)) return text('400 Bad Request', 400);
    const wanted = decodePercent(encoded);
    const stat = process.files.stat(wanted);
    if (stat?.kind === 'directory') return text(`<pre>\n${process.files.list(wanted).join('\n')}\n</pre>\n`);
    return stat ? text(process.files.readText(wanted)) : text('404 page not found\n', 404);
  });

/** Answers each datagram with the same text. */
async function answerDatagrams(socket: DatagramSocket, reply: string): Promise<never> {
  for (;;) {
    const { from } = await socket.receive();
    socket.send(from.address, from.port, reply);
  }
}

/** Serves the value of each SERVE_PORT_<n>, SERVE_TCP_PORT_<n> and SERVE_UDP_PORT_<n> variable on port n. */
export const porter: FlagProgram = async (process, flags) => {
  const isJson = flags.on('json-response');
  for (const [name, reply] of Object.entries(process.env)) {
    const [, protocol, port] = /^SERVE_(TCP_|UDP_)?PORT_(\d+)$/.exec(name) ?? [];
    if (port === undefined) continue;
    if (protocol === 'UDP_') {
      answerDatagrams(await process.network.datagram(Number(port)), reply).catch((error: unknown) =>
        process.telemetry.log('error', String(error)),
      );
      await goLog(process, `Started UDP server on port ${port}`);
    } else await listenOn(process, Number(port), async ({ method }) => (isJson ? json({ Method: method, Body: reply }) : text(reply)));
  }
  await untilTerminated(process);
  return 0;
};

const HTTP_METHODS: readonly string[] = ['GET', 'POST', 'PUT'];

/** Writes `--log-lines-total` lines evenly over `--run-duration`. */
export const logsGenerator: FlagProgram = async (process, flags) => {
  const { clock, random, stderr } = process;
  const total = flags.number('log-lines-total');
  const lastMs = flags.durationMs('run-duration');
  const refusal =
    total > 0 ? (lastMs > 0 ? undefined : `Invalid duration: ${formatDuration(lastMs)}`) : `Invalid total number of lines: ${total}`;
  if (refusal !== undefined) return stderr.write(`${klogHead(process, 'F')} logs_generator.go:64] ${refusal}\n`).then(() => 255);
  const lines = random.fork('lines');
  const stopped = untilTerminated(process).then(() => true);
  for (let line = 0; line < total; line++) {
    const verb = HTTP_METHODS[lines.below(HTTP_METHODS.length)]!;
    const name = Array.from({ length: 3 + lines.below(2) }, () => lines.below(36).toString(36)).join('');
    const namespace = ['default', 'kube-system', 'ns'][lines.below(3)]!;
    await stderr.write(
      `${klogHead(process)} logs_generator.go:76] ${line} ${verb} /api/v1/namespaces/${namespace}/pods/${name} ${200 + lines.below(400)}\n`,
    );
    if (await Promise.race([stopped, clock.sleep(lastMs / total).then(() => false)])) break;
  }
  return 0;
};

/** `connect --timeout 3s --protocol tcp HOST:PORT` exits with 0 on success. Otherwise, it prints the reason and exits with 1. */
export const connect: FlagProgram = async (process, flags) => {
  const target = flags.args.at(-1) ?? '';
  const timeoutMs = flags.durationMs('timeout', 2000);
  const [host = '', port = ''] = target.split(':');
  try {
    const [address = host] = await lookUp(process, host);
    (await process.network.dial(address, Number(port), { timeoutMs })).close();
    return 0;
  } catch (error) {
    const word =
      error instanceof DnsError
        ? `DNS: ${error.message}`
        : error instanceof NetworkError && error.code === 'ECONNREFUSED'
          ? 'REFUSED'
          : error instanceof NetworkError && error.code === 'ETIMEDOUT'
            ? 'TIMEOUT'
            : 'OTHER';
    await process.stderr.write(`${word}\n`);
    return 1;
  }
};

/** Serves gRPC health checks on `--port`. After `--delay-unhealthy-sec`, it returns NOT_SERVING. */
export const grpcHealthChecking: FlagProgram = async (process, flags) => {
  const port = flags.number('port', 5000);
  const delaySeconds = flags.number('delay-unhealthy-sec', -1);
  const startedMs = process.clock.wallMs();
  const check = (): Promise<{ status: string }> => {
    const isServing = delaySeconds < 0 || process.clock.wallMs() - startedMs < delaySeconds * 1000;
    return Promise.resolve({ status: isServing ? 'SERVING' : 'NOT_SERVING' });
  };
  await process.network.listen(port, {}, (connection) => serveRpc(connection, { unary: { 'grpc.health.v1.Health/Check': check } }));
  await process.stdout.write(`serving on port ${port}\n`);
  await untilTerminated(process);
  return 0;
};

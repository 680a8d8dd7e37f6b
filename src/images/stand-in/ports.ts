/** Chooses and opens the generic server's ports. Each serves HTTP or gRPC health checks, depending on the client's first message. */
import {
  withCpuCost,
  NetworkError,
  serveHttp,
  serveRpc,
  type Connection,
  type HttpHandler,
  type Identity,
  type Message,
  type Process,
} from '#host';
import type { ImageFacts } from '../facts/index.ts';
import { settingOf } from '../facts/settings.ts';
import type { Hints } from './hints.ts';
import { settingsOfArguments } from './named-services.ts';

const OWN_PORT_KEY = /^((APP|APPLICATION|D?SERVER|SERVICE|HTTP|GRPC|WEB|LISTEN|BIND|METRICS|HEALTH|ADMIN|FLASK_RUN|ASPNETCORE)_)*PORTS?$/;
const OWN_ADDRESS = /(?:^|[\s=/])(?:0\.0\.0\.0|\[::\]|[+*])?:(\d{2,5})\b/g;
const CHECKED_ADDRESS = /(?:localhost|127\.0\.0\.1|addr[= ])[: /](\d{2,5})\b/g;
/** Matches variables such as JAVA_OPTS, which launch scripts pass on as arguments. */
const OPTIONS_KEY = /_(OPTS|OPTIONS|ARGS|FLAGS)$/;
const SERVICE_LINK_KEY = /_SERVICE_(HOST|PORT)|_PORT_\d+_/;
const HEALTH_CHECK_CPU_MS = 1;
const YEAR_MS = 365 * 86_400_000;

const portsIn = (text: string, pattern: RegExp): number[] => [...text.matchAll(pattern)].map(([, port]) => Number(port));

const isPort = (port: number): boolean => Number.isInteger(port) && port > 0 && port < 65_536;

/** Returns the ports that the pod declares, probes or configures, plus the `usual` ones unless $PORT is set. */
export function portsOf({ env, argv }: Pick<Process, 'env' | 'argv'>, hints: Hints, usual: readonly number[]): number[] {
  const ownKey = `${hints.name.toUpperCase().replaceAll('-', '_')}_PORT`;
  const set = [...Object.entries(env), ...settingsOfArguments(argv)].flatMap(([key, value]) => {
    const isServiceLink = key.endsWith('_SERVICE_PORT') && key.replace(/PORT$/, 'HOST') in env;
    return (OWN_PORT_KEY.test(key) || key === ownKey) && !isServiceLink && Number(value) ? Number(value) : portsIn(value, OWN_ADDRESS);
  });
  const all = [...(Number(env['PORT']) ? [] : usual), ...set, ...hints.ports, ...portsIn(hints.checks, CHECKED_ADDRESS)];
  return [...new Set(all)].filter((port) => isPort(port) && !hints.neighbourPorts.includes(port));
}

/**
 * Returns the ports that a well-known server listens on. A port that the pod only declares or probes doesn't count, unless a setting names
 * it.
 */
export function knownPortsOf(process: Process, hints: Hints, { ports: usual = [], portSettings = {} }: ImageFacts): number[] {
  const ports = new Set(usual);
  const given = Object.entries(portSettings).flatMap(([name, replaced]) => {
    const port = Number(/(?:^|:)(\d+)\/?$/.exec(settingOf(process, name) ?? '')?.[1]);
    if (port) ports.delete(replaced);
    return port || [];
  });
  const families = Object.keys(portSettings).flatMap((name) => (name.endsWith('*') ? name.slice(0, -1) : []));
  const variables = Object.entries(process.env).filter(
    ([name, value]) =>
      (OPTIONS_KEY.test(name) || families.some((start) => name.startsWith(start))) &&
      !SERVICE_LINK_KEY.test(name) &&
      !value.startsWith('tcp:'),
  );
  const flags = settingsOfArguments(process.argv).flatMap(([key, value]) => (/(^|_)PORT(_|$)/.test(key) ? Number(value) : []));
  // Remove URLs with a host name first, because their ports belong to other servers.
  const text = [hints.command, ...process.argv, ...variables.map(([, value]) => value)].join(' ').replace(/:\/\/[a-z][\w.-]*:\d+/g, '');
  const numbers = portsIn(text, /\b(\d{2,5})\b/g);
  const named = [...given, ...flags, ...portsIn(text, OWN_ADDRESS), ...hints.ports.filter((port) => numbers.includes(port))];
  return [...new Set([...ports, ...named])].filter((port) => isPort(port) && (port === usual[0] || !hints.neighbourPorts.includes(port)));
}

/** Returns the local port that a probe command checks, if nothing is listening on it. */
export const refusedPort = ({ argv, network }: Process): number | undefined =>
  portsIn(argv.join(' '), CHECKED_ADDRESS).find(
    (port) => !network.sockets().some(({ state, local }) => state === 'LISTEN' && local.port === port),
  );

function selfSigned({ crypto, clock, hostname }: Process): Identity {
  const key = crypto.generateKey();
  const validity = { notBeforeMs: clock.wallMs(), notAfterMs: clock.wallMs() + YEAR_MS };
  const template = { ...validity, subject: { commonName: hostname, organizations: [] }, dnsNames: [hostname] };
  return { key, chain: [crypto.issueCertificate(template, key.publicKey, key)] };
}

function serveHttpOrGrpc(process: Process, connection: Connection, handler: HttpHandler): void {
  const check = async (): Promise<{ status: string }> => {
    await process.spendCpu(HEALTH_CHECK_CPU_MS);
    return { status: 'SERVING' };
  };
  connection.consume((first) => {
    let take: ((message: Message) => void) | undefined;
    const peeked: Connection = { ...connection, consume: (consumer) => connection.consume((take = consumer)) };
    const isRpc = (first as { data?: { kind?: string } }).data?.kind !== undefined;
    if (isRpc) serveRpc(peeked, { unary: { 'grpc.health.v1.Health/Check': check } });
    else serveHttp(peeked, withCpuCost(process, handler), (error) => process.telemetry.log('error', String(error)));
    take?.(first);
  });
}

/** Listens on each port that's free, and returns those ports. */
export async function listenWhereFree(
  process: Process,
  ports: readonly number[],
  hints: Hints,
  handler: HttpHandler,
  acceptsOtherPorts: boolean,
): Promise<number[]> {
  const bound: number[] = [];
  for (const port of ports) {
    try {
      const options = hints.tlsPorts.includes(port) ? { identity: selfSigned(process) } : { acceptsOtherPorts };
      await process.network.listen(port, options, (connection) => serveHttpOrGrpc(process, connection, handler));
      bound.push(port);
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error;
      await process.stderr.write(`SIMULATED: it goes on without port ${port}: ${error.message}\n`);
    }
  }
  return bound;
}

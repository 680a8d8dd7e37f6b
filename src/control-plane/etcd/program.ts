/** Starts and stops etcd: it reads its flags and certificates, opens its ports, and runs one member until it's stopped or removed. */
import type { etcdInside } from '#contracts';
import {
  exposeProcessMetrics,
  createRpcClient,
  httpStreams,
  listenHttp,
  localAddressOf,
  resolvingNetwork,
  serveRpc,
  FileError,
  type Connection,
  type DialOptions,
  type HttpHandler,
  type ListenOptions,
  type Listener,
  type Process,
  type Program,
  type RpcClient,
  type RpcService,
} from '#host';
import { etcdVersionOf, releaseOf, type Release } from '#releases';
import { errorMessage, FlagError, isDottedQuad } from '#stdlib';
import { configOf, type EtcdConfig } from './config.ts';
import { MemberCosts } from './costs.ts';
import { readSettings } from './flag-sources.ts';
import { StartError } from './start-error.ts';
import { loadTls, rejectionLog, type Tls } from './tls.ts';
import { urlTarget } from './identity.ts';
import { insideOf } from './inside.ts';
import type { EtcdMember } from './member.ts';
import { logLine, withLogLines } from './log-lines.ts';
import { raftIdOf } from './membership.ts';
import { setIdentityMetrics } from './metrics.ts';
import { Callers } from './server/callers.ts';
import type { ClusterSettings } from './server/cluster.ts';
import { ClientTracker } from './server/client-tracker.ts';
import { clientService, heldUntil } from './server/client-service.ts';
import { serveHealth } from './server/health.ts';
import { revokeExpired } from './server/lease.ts';
import { deferred, peerService, peerServiceFrom } from './server/peer.ts';
import { WatchServer } from './server/watch.ts';
import { startMember } from './start-member.ts';
import { startAutoCompaction } from './auto-compaction.ts';

/** The interval of etcd's lease expiry loop. */
const LEASE_CHECK_MS = 500;

function bindAddress({ files, telemetry }: Process, url: string): string {
  const host = urlTarget(url).address;
  if (isDottedQuad(host)) return host;
  const [address, error] = [localAddressOf(files, host), `expected IP in URL for binding (${url})`];
  if (!address) throw new Error(error);
  telemetry.log('warning', 'the lab listens on a host name, but a real etcd refuses to', { error });
  // Listen on all addresses instead of 127.0.1.1, which no peer could reach. Debian resolves a machine's own name to that loopback address.
  return address === '127.0.1.1' ? '0.0.0.0' : address;
}

function listenOptions(tls: Tls, clientCertAuth: boolean, address: string, isTls: boolean): ListenOptions {
  const bind = address === '0.0.0.0' ? {} : { address };
  if (!isTls) return bind;
  if (!tls.identity) throw new Error('TLS key/cert must be provided for the url with HTTPS scheme');
  return {
    ...bind,
    identity: tls.identity,
    ...(tls.trustedCas && { clientCas: tls.trustedCas }),
    clientAuth: clientCertAuth ? 'require' : 'request',
  };
}

/** Returns a getter for a cached connection to the current leader's peer port. */
function leaderClient(process: Process, member: EtcdMember, dialOptions: DialOptions): () => RpcClient | undefined {
  let kept: { readonly url: string; readonly client: RpcClient } | undefined;
  return () => {
    const url = member.isLeader ? undefined : member.transport.urlOf(member.raft.leader);
    if (url === undefined) return undefined;
    if (kept?.url !== url) {
      kept?.client.close();
      const { address, port, isTls } = urlTarget(url);
      kept = { url, client: createRpcClient(process.network, process.clock, address, port, isTls ? dialOptions : {}) };
    }
    return kept.client;
  };
}

async function listenAll(
  process: Process,
  urls: readonly string[],
  tls: Tls,
  clientCertAuth: boolean,
  side: 'client' | 'peer',
  accept: (connection: Connection) => void,
): Promise<Listener[]> {
  const listeners: Listener[] = [];
  const onHandshakeError = rejectionLog(process, side);
  for (const url of urls) {
    const { address, port, isTls } = urlTarget(url);
    const listener = await process.network
      .listen(port, { ...listenOptions(tls, clientCertAuth, bindAddress(process, url), isTls), onHandshakeError }, accept)
      .catch((cause: unknown) => {
        throw new Error(`listen tcp ${address}:${port}: ${errorMessage(cause)}`, { cause });
      });
    listeners.push(listener);
  }
  return listeners;
}

/** Queues client connections until the member has recovered its data. */
function createConnectionQueue(): { accept(connection: Connection): void; open(serve: (connection: Connection) => void): void } {
  let waiting: Connection[] = [];
  let serveNow: ((connection: Connection) => void) | undefined;
  return {
    accept: (connection) => (serveNow ? serveNow(connection) : void waiting.push(connection)),
    open(serve) {
      serveNow = serve;
      for (const connection of waiting) serve(connection);
      waiting = [];
    },
  };
}

/** etcd reads these files only when it begins to serve, so their errors have another message than the peer port's. */
function loadClientTls(process: Process, config: EtcdConfig): Tls {
  try {
    return loadTls(process, config, 'client');
  } catch (error) {
    throw new StartError('fatal', 'listener failed', { error: errorMessage(error) });
  }
}

async function run(process: Process, config: EtcdConfig): Promise<number> {
  const { telemetry } = process;
  const peerTls = loadTls(process, config, 'peer');
  const clientTls = loadClientTls(process, config);
  for (const { address, port, isTls } of config.listenPeerUrls.map(urlTarget))
    if (isTls && !peerTls.identity) throw new Error(`cannot listen on TLS for ${address}:${port}: KeyFile and CertFile are not presented`);
  const dialOptions: DialOptions = peerTls.isSelfSigned
    ? { insecureSkipVerify: true }
    : { ...(peerTls.identity && { identity: peerTls.identity }), rootCas: peerTls.trustedCas ?? [] };
  const startedPeerService = deferred<RpcService>();
  const peerPort = peerServiceFrom(startedPeerService);
  const clients = createConnectionQueue();
  const register = new ClientTracker();
  const listeners = [
    ...(await listenAll(process, config.listenPeerUrls, peerTls, config.peerTls.clientCertAuth, 'peer', (connection) =>
      serveRpc(connection, peerPort),
    )),
    ...(await listenAll(process, config.listenClientUrls, clientTls, config.clientTls.clientCertAuth, 'client', (connection) => {
      register.track(connection);
      clients.accept(connection);
    })),
  ];
  const started = await startMember(process, config, dialOptions);
  const { member, published } = started;
  exposeProcessMetrics(process);
  setIdentityMetrics(telemetry.metrics, member.settings.memberId, etcdVersionOf(config.release).version);
  const settings: ClusterSettings = {
    crypto: process.crypto,
    strictReconfigCheck: config.strictReconfigCheck,
    leader: leaderClient(process, member, dialOptions),
  };
  const watch = new WatchServer(member, config.watchProgressNotifyMs);
  const inside = { ...started, watch, register, snapshotCount: config.snapshotCount };
  telemetry.onInspect((question) => insideOf(inside, question as etcdInside.Question | undefined));
  const costs = new MemberCosts(process, member);
  telemetry.onLoad(() => member.disk.load());
  const callers = new Callers(member, config.clientTls.clientCertAuth);
  const onFault = (error: unknown): void => telemetry.log('error', 'failed to serve a request', { error: errorMessage(error) });
  const health: HttpHandler = (request) => serveHealth(member, watch, request);
  startedPeerService.resolve(peerService(member, settings));
  for (const url of config.listenMetricsUrls) {
    const { port, isTls } = urlTarget(url);
    listeners.push(
      await listenHttp(process.network, port, listenOptions(clientTls, false, bindAddress(process, url), isTls), health, onFault),
    );
  }
  const expiring = new Set<string>();
  process.clock.every(LEASE_CHECK_MS, () => void revokeExpired(member, expiring).catch(onFault));
  startAutoCompaction(member, config.autoCompaction);
  for (const signal of ['TERM', 'INT'] as const) process.onSignal(signal, () => void shutDown(process, member, signal));
  published.then(() => {
    telemetry.log('info', 'ready to serve client requests');
    telemetry.report({ type: 'readiness', isReady: true });
    for (const { address, port, isTls } of config.listenClientUrls.map(urlTarget))
      telemetry.log('info', `serving client traffic ${isTls ? 'securely' : 'insecurely; this is strongly discouraged!'}`, {
        address: `${address}:${port}`,
      });
  }, onFault);
  clients.open((connection) => {
    const service = clientService(member, watch, callers, settings, costs);
    if (member.hasStarted) return serveRpc(connection, service, httpStreams(connection, health, onFault));
    const laterHealth: HttpHandler = (request) => published.then(() => serveHealth(member, watch, request));
    serveRpc(connection, heldUntil(published, service), httpStreams(connection, laterHealth, onFault));
  });
  const code = await member.ended;
  watch.stop();
  for (const listener of listeners) listener.close();
  return code;
}

/** Hands leadership over, as etcd does before it stops, so that the cluster need not wait for an election. */
async function shutDown(process: Process, member: EtcdMember, signal: string): Promise<void> {
  process.telemetry.log('info', 'received signal; shutting down', { signal: signal === 'INT' ? 'interrupt' : 'terminated' });
  const own = member.settings.memberId;
  const [target] = member.state.membership
    .voters()
    .filter(({ id }) => id !== own && member.transport.activeSinceMs(raftIdOf(id)) !== undefined)
    .map(({ id }) => ({ id, match: member.raft.matchIndex(raftIdOf(id)) }))
    .sort((one, other) => other.match - one.match);
  if (member.isLeader && target) {
    try {
      await member.leadership.transferTo(target.id);
    } catch (error) {
      process.telemetry.log('warning', 'leadership transfer failed', { error: errorMessage(error) });
    }
  }
  await member.loop.flush();
  member.stop(signal === 'INT' ? 130 : 0);
}

const versionText = (release: Release): string =>
  `etcd Version: ${etcdVersionOf(release).version}\nGit SHA: ${release.etcdBuild.commit}\nGo Version: ${release.etcdBuild.go}\nGo OS/Arch: linux/amd64\n`;

const USAGE = `Usage:

  etcd [flags]
    Start an etcd server.

  etcd --version
    Show the version of etcd.

  etcd --config-file FILE
    Read the settings from a YAML file instead of flags and ETCD_ variables.
`;

/**
 * The etcd program. It exits with 0 after SIGTERM or removal from the cluster, with 1 for a configuration, corruption or disk error, and
 * with 2 for a panic or an invalid command line.
 */
export const etcd: Program = async (started) => {
  let process: Process = started;
  const fail = async (step: string, error: unknown): Promise<number> => {
    const text = error instanceof FileError ? `open ${error.path}: ${error.message}` : errorMessage(error);
    const { level, message, fields } = error instanceof StartError ? error : new StartError('fatal', step, { error: text });
    started.telemetry.log('error', message, fields);
    await process.stderr.write(logLine(level, process.clock.wallMs(), message, fields) + (level === 'panic' ? `panic: ${message}\n` : ''));
    return level === 'panic' ? 2 : 1;
  };
  const release = releaseOf(process);
  let config: EtcdConfig;
  try {
    const { flags, notes } = readSettings(process, release);
    if (flags.on('help')) return await process.stdout.write(USAGE).then(() => 0);
    if (flags.on('version')) return await process.stdout.write(versionText(release)).then(() => 0);
    process = withLogLines(started, flags.get('log-level'), flags.list('log-outputs'));
    for (const note of notes) process.telemetry.log(...note);
    config = configOf(flags, release);
  } catch (error) {
    if (!(error instanceof FlagError)) return fail('failed to verify flags', error);
    started.telemetry.log('error', 'failed to verify flags', { error: error.message });
    await process.stderr.write(`${error.message}\n${USAGE}`);
    return 2;
  }
  process.telemetry.log('info', 'Starting etcd', {
    name: config.name,
    version: etcdVersionOf(config.release).version,
    'data-dir': config.dataDir,
  });
  for (const warning of config.warnings) process.telemetry.log('warning', warning);
  for (const flag of config.ignoredFlags) process.telemetry.log('warning', 'flag has no effect here', { flag: `--${flag}` });
  try {
    return await run({ ...process, network: resolvingNetwork(process) }, config);
  } catch (error) {
    const name = error instanceof Error ? error.name : '';
    return fail(
      name === 'WalCorruptError'
        ? 'failed to read WAL, cannot be repaired'
        : name === 'SnapshotCorruptError'
          ? 'failed to recover v3 backend from snapshot'
          : 'discovery failed',
      error,
    );
  }
};

/** Starts and stops kube-apiserver: it reads its flags, connects to etcd, and serves HTTPS until it gets SIGTERM. */
import { listenFailureText, withRelativePaths, statuszPage } from '#client';
import { createEtcdClient } from '#etcd/client';
import { isEtcdError } from '#etcd/errors';
import {
  exposeProcessMetrics,
  createHttpClient,
  listenHttp,
  localAddressOf,
  NetworkError,
  resolvingNetwork,
  type ListenOptions,
  type Process,
  type Program,
} from '#host';
import { hostOfUrl, errorMessage, FlagError } from '#stdlib';
import { admissionFor, unimplementedAdmissionPlugins } from './admission/index.ts';
import { followClientAuthorities } from './authentication/client-authorities.ts';
import { startCompaction } from './compaction.ts';
import type { ApiServerConfig } from './config.ts';
import { EtcdCredentialsError, readSettings, type ServerSettings } from './flags.ts';
import { withEncryption } from './encryption/encrypted-etcd.ts';
import { pollEncryption } from './encryption/reload.ts';
import { createKubeletConnector, probeComponent } from './kubelet-connector.ts';
import { reportLoad } from './load-report.ts';
import { createApiServer, type ApiServer } from './server.ts';
import { followServingCertificate } from './serving-certificate.ts';
import { etcdConnection } from './store/etcd-connection.ts';
import { endpointUrls, reachEtcd, withDialBackOff } from './store/etcd-dial.ts';
import { startConsistencyCheck } from './watch-cache/consistency-check.ts';

/** How long the server keeps listening after it has left the `kubernetes` Service, so that clients can see the EndpointSlice change. */
const SHUTDOWN_GRACE_MS = 1_000;

/** Makes a request time out before its etcd call does, even if both began in the same millisecond. */
const ETCD_CALL_MARGIN_MS = 100;
/** The longest that a server resumed from a lab snapshot waits for its watch caches to fill before it listens. */
const RESUME_WAIT_MS = 900;
/** The lowest verbosity at which failed TLS handshakes are logged. */
const HANDSHAKE_VERBOSITY = 5;
/** Exit code of klog.Fatal. */
const FATAL_EXIT_CODE = 255;

type Level = 'info' | 'warning' | 'error' | 'fatal';
/** Writes klog's line: I0102 15:04:05.000000       1 file.go:1] text. */
type Log = (level: Level, message: string, source?: string) => void;

function logger(process: Process): Log {
  return (level, message, source = 'server.go:1') => {
    const time = new Date(process.clock.wallMs()).toISOString();
    const stamp = `${time.slice(5, 7)}${time.slice(8, 10)} ${time.slice(11, 23)}000`;
    process.stderr
      .write(`${level[0]!.toUpperCase()}${stamp}       1 ${source}] ${message}\n`)
      .catch(() => process.telemetry.log(level === 'fatal' ? 'error' : level, message));
  };
}

const DEBUGGING_PATHS = ['/healthz', '/livez', '/metrics', '/readyz', '/version'];

function logAdmission(log: Log, config: ApiServerConfig): void {
  const { mutating, validating } = admissionFor(config);
  const loaded = (kind: string, names: readonly string[]): string =>
    `Loaded ${names.length} ${kind} admission controller(s) successfully in the following order: ${names.join(',')}.`;
  log('info', loaded('mutating', mutating), 'plugins.go:157');
  log('info', loaded('validating', validating), 'plugins.go:160');
  for (const name of unimplementedAdmissionPlugins(config))
    log('warning', `admission plugin ${name} has no effect in this lab`, 'plugins.go:160');
}

/** Tells the map on which port the server listens, and which hosts `--etcd-servers` names. */
function reportConnections({ telemetry, files }: Process, { config, etcd }: ServerSettings): void {
  const hosts = etcd.endpoints.map(hostOfUrl);
  telemetry.facts({ port: config.securePort, etcdHosts: hosts.map((host) => localAddressOf(files, host) ?? host) });
}

function makeServer(
  process: Process,
  settings: ServerSettings,
  log: Log,
  onReadiness: (isReady: boolean) => void,
): { server: ApiServer; stop: () => void } {
  const { clock, random, crypto, network } = process;
  const { identity, rootCas } = settings.etcd;
  const client = createEtcdClient({
    network: withDialBackOff(process, settings.etcd, (message) => log('warning', message, 'logging.go:55')),
    clock,
    random: random.fork('etcd-client'),
    endpoints: endpointUrls(settings.etcd),
    // Give an etcd call as long as a whole API request. A broken connection is detected separately.
    timeoutMs: settings.config.requestTimeoutMs + ETCD_CALL_MARGIN_MS,
    retriesReads: settings.config.release.has('retriesEtcdReads'),
    ...(identity && { identity }),
    ...(rootCas.length && { rootCas }),
  });
  const etcd = withEncryption(
    etcdConnection(client),
    () => settings.encryption?.value ?? [],
    (reason) => server.core.failures.write('error', `"failed to decrypt data" err=${JSON.stringify(reason)}`, 'transformer.go:163'),
  );
  const kubelets = createKubeletConnector(process, settings.kubelet.identity, settings.kubelet.rootCas);
  const { telemetry } = process;
  const { audit } = settings;
  const server: ApiServer = createApiServer({
    config: { ...settings.config, statusz: statuszPage('kube-apiserver', settings.config.release, process, DEBUGGING_PATHS) },
    etcd,
    clock,
    random,
    crypto,
    checkpoint: process.checkpoint,
    metrics: telemetry.metrics,
    capacity: process,
    kubelets,
    frontProxy: settings.frontProxy,
    connect: ({ scheme, ...target }) =>
      createHttpClient(network, clock, { ...target, ...(scheme === 'https' && !target.rootCas && { insecureSkipVerify: true }) }),
    probe: (port, path) => probeComponent(process, port, path),
    load: process.load,
    descriptions: () => process.asset('explain'),
    ...(audit && { audit }),
    log,
    onReadiness,
    span: (name, attributes, parent) => telemetry.span(name, attributes, parent),
  });
  reportLoad(process, () => server.load());
  reportConnections(process, settings);
  if (settings.encryption && settings.reloadsEncryption) pollEncryption(server.core, settings.encryption);
  const stopCompaction = startCompaction(etcd, clock, (message) => log('info', message));
  const stopConsistencyCheck = startConsistencyCheck(server.core);
  return {
    server,
    stop: () => {
      stopCompaction();
      stopConsistencyCheck();
      client.close();
    },
  };
}

/** Builds the TLS listener's options, so that each handshake uses the newest certificate and CAs. */
function listenOptions(process: Process, settings: ServerSettings, { core }: ApiServer): ListenOptions {
  const { bindAddress } = settings;
  const serving = followServingCertificate(process, settings.servingFiles, settings.serving, (problem) => core.log('error', problem));
  const authorities = followClientAuthorities(process, core, settings.authorityFiles);
  return {
    get identity() {
      return serving();
    },
    get clientCas() {
      return authorities();
    },
    clientAuth: 'request',
    onHandshakeError(client, reason) {
      if (core.logging.verbosity >= HANDSHAKE_VERBOSITY)
        core.failures.write('info', `http: TLS handshake error from ${client}: ${reason}`, 'secure_serving.go:300');
    },
    ...(bindAddress && bindAddress !== '0.0.0.0' && { address: bindAddress }),
  };
}

/** Reads from etcd, and returns its error if the read times out. Other errors pass quickly, and the post-start hooks log and retry them. */
const findLostQuorum = ({ core }: ApiServer): Promise<string | undefined> =>
  core.store.currentRevision().then(
    () => undefined,
    (error: unknown) => (isEtcdError(error, 'timeout') ? errorMessage(error) : undefined),
  );

function failWithoutStorage(log: Log, reason: string): number {
  log('fatal', `Error creating leases: error creating storage factory: ${reason}`, 'instance.go:226');
  return FATAL_EXIT_CODE;
}

const logFailure = (log: Log, reason: string): void => log('error', `"command failed" err=${JSON.stringify(reason)}`, 'run.go:72');

/** The kube-apiserver program. It exits with 0 after SIGTERM, with 1 for bad flags or files, and with 255 if it can't bootstrap in etcd. */
export const kubeApiserver: Program = async (started) => {
  const process = { ...withRelativePaths(started), network: resolvingNetwork(started) };
  const log = logger(process);
  let settings: ServerSettings;
  try {
    settings = await readSettings(process, (message) => log('info', message, 'serving.go:380'));
  } catch (error) {
    const why = errorMessage(error);
    if (error instanceof EtcdCredentialsError) return failWithoutStorage(log, why);
    // Flag errors are printed plainly, because the real server hasn't set up logging yet.
    if (error instanceof FlagError) await process.stderr.write(`Error: ${why}\n`);
    else logFailure(log, why);
    return 1;
  }
  try {
    return await serve(process, settings, log);
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
    logFailure(log, listenFailureText(settings.bindAddress, settings.config.securePort, error));
    return 1;
  }
};

async function serve(process: Process, settings: ServerSettings, log: Log): Promise<number> {
  const { config } = settings;
  if (!config.externalHost) log('info', `external host was not specified, using ${config.advertiseAddress}`, 'options.go:249');
  log('info', `Version: ${config.release.version}`, 'server.go:147');
  for (const warning of settings.warnings) log('warning', warning);
  exposeProcessMetrics(process);
  logAdmission(log, config);
  const reportReadiness = (isReady: boolean): void => process.telemetry.report({ type: 'readiness', isReady });
  let fail: (reason: string) => void = () => undefined;
  const failed = new Promise<'failed'>((resolve) => {
    fail = (reason) => {
      log('error', reason);
      resolve('failed');
    };
  });
  const { network, clock } = process;
  let isListening = false;
  // A server that was already listening when the lab's snapshot was taken doesn't wait for etcd, because a running server survives an etcd
  // outage.
  const isResumed = process.checkpoint.keep('listening', (): boolean => isListening || isResumed) ?? false;
  if (!isResumed && !(await reachEtcd(network, clock, settings.etcd, (message) => log('warning', message, 'logging.go:55'))))
    return failWithoutStorage(log, 'context deadline exceeded');
  const { server, stop } = makeServer(process, settings, log, reportReadiness);
  const allocatorProblem = isResumed || config.release.has('listensWithoutQuorum') ? undefined : await findLostQuorum(server);
  if (allocatorProblem) {
    logFailure(log, `cannot create cluster IP allocator: ${allocatorProblem}`);
    return 1;
  }
  const options = listenOptions(process, settings, server);
  const start = (): Promise<void> =>
    server.start().then(
      () => reportReadiness(true),
      (error: unknown) => fail(errorMessage(error)),
    );
  // After a resume, let the caches fill before listening, so that clients don't see them empty. The kernel holds new connections meanwhile.
  if (isResumed) await Promise.race([start(), clock.sleep(RESUME_WAIT_MS)]);
  const listener = await listenHttp(process.network, config.securePort, options, server.handler, (error) =>
    log('error', `apiserver panic'd on a request: ${errorMessage(error)}`),
  );
  log('info', `Serving securely on [::]:${config.securePort}`);
  const terminated = new Promise<'asked'>((resolve) => process.onSignal('TERM', () => resolve('asked')));
  isListening = true;
  if (!isResumed) void start();
  const ended = await Promise.race([terminated, failed]);
  if (ended === 'failed') return FATAL_EXIT_CODE;
  log('info', 'Received shutdown signal, shutting down gracefully');
  await server.stop();
  await process.clock.sleep(SHUTDOWN_GRACE_MS);
  listener.close();
  stop();
  return 0;
}

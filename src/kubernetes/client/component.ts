/**
 * The shared main function of leader-elected components, such as kube-scheduler and kube-controller-manager. It loads the kubeconfig,
 * serves the secure port, runs the election and handles SIGTERM.
 */
import { exposeProcessMetrics, NetworkError, randomUid, type Process, type Telemetry, type Identity } from '#host';
import { unusedFlagsWarning } from './component-flags.ts';
import { configuredRelease, flagzText } from './component-gates.ts';
import { statuszPage } from './statusz.ts';
import { listenFailureText, servingIdentity, serveComponent } from './component-server.ts';
import { explaining, readCaBundle } from './credential-files.ts';
import { eventRecorder } from './event-recorder.ts';
import { frontProxyRules } from './front-proxy.ts';
import { klogTelemetry } from './klog.ts';
import { inClusterConfig, readKubeconfig, restConfigOf, type RestConfig } from './kubeconfig.ts';
import { leaderElect, RENEW_DEADLINE_MS } from './leader-election.ts';
import { publishedClientCas } from './published-client-ca.ts';
import { rateLimitOf, throttling, type RateLimit, type Throttled } from './rate-limit.ts';
import { releaseOf, type Release } from '#releases';
import { restClient, type RestClient } from './rest-client.ts';
import { errorMessage, type Flags } from '#stdlib';

export interface LeadingContext {
  readonly release: Release;
  readonly client: RestClient;
  readonly telemetry: Telemetry;
  /** Aborts when the process is asked to terminate. */
  readonly signal: AbortSignal;
  /** Creates another client with the same credentials and a different user agent suffix. */
  readonly clientFor: (suffix: string, timeoutMs?: number) => RestClient;
  /** Applies the --kube-api-qps rate limit to a client that wasn't created by `clientFor`. */
  readonly throttled: Throttled;
}

export interface LeaderComponent {
  /** The component's name, such as `kube-scheduler`. Its Lease has the same name. */
  readonly name: string;
  readonly port: number;
  /** Supplies the missing value if only one of --kube-api-qps and --kube-api-burst is given. */
  readonly defaultRate: RateLimit;
  /** Called on becoming the leader. Starts the component's work and then resolves. An error makes the process exit with code 1. */
  readonly lead: (context: LeadingContext) => Promise<void>;
  /** The log's message if `lead` fails. */
  readonly startFailure?: string;
  /** Whether it handles SIGTERM, and tries to release the Lease before it exits. The scheduler does, and the controller managers don't. */
  readonly releasesLease?: boolean;
  /** What it has to finish before it joins the election. Until then, the check of this name fails in /readyz. */
  readonly preparation?: { readonly check: string; run(context: LeadingContext): Promise<void> };
}

class LeadError extends Error {}

export function userAgentOf(component: string, { version }: Release, suffix = ''): string {
  return `${component}/${version} (linux/amd64) kubernetes/0000000${suffix ? `/${suffix}` : ''}`;
}

const durationFlag = (flags: Flags, name: string): number | undefined => (flags.given(name) ? flags.durationMs(name) : undefined);

type ConfigAt = (path: string) => RestConfig;

function kubeconfigsOf(process: Process): ConfigAt {
  const read = new Map<string, RestConfig>();
  return (path) => {
    const config = read.get(path) ?? readKubeconfig(process, path);
    read.set(path, config);
    return config;
  };
}

/** `--master` replaces the kubeconfig's server, and also works without a kubeconfig. */
const masterConfig = (process: Process, path: string | undefined, server: string): RestConfig =>
  path ? readKubeconfig(process, path, { server }) : restConfigOf({}, process.files, '', process.crypto, { server });

/** Returns the serving certificate and key that a snapshot saved, or calls `create` if there are none or the certificate has expired. */
function checkpointedIdentity({ checkpoint, crypto, clock }: Process, create: () => Identity): Identity {
  const saved = checkpoint.keep(
    'serving',
    (): readonly [string, string] => (pems ??= [crypto.certificatesToPem(identity.chain), crypto.keyToPem(identity.key)]),
  );
  const chain = saved && crypto.certificatesFromPem(saved[0]);
  let pems = chain && chain[0]!.notAfterMs > clock.wallMs() ? saved : undefined;
  const identity: Identity = chain && pems ? { chain, key: crypto.keyFromPem(pems[1]) } : create();
  return identity;
}

async function serve(
  process: Process,
  flags: Flags,
  component: LeaderComponent,
  { telemetry, release, client }: LeadingContext,
  configAt: ConfigAt,
  isPrepared: () => boolean,
): Promise<void> {
  const { files, crypto, network, clock } = process;
  // Load both kubeconfigs, so that either one's errors are reported. Only the last is used, for both token reviews and access reviews.
  const configs = ['authentication', 'authorization'].flatMap((purpose) => {
    const path = flags.get(`${purpose}-kubeconfig`);
    return path ? explaining(`failed to get delegated ${purpose} kubeconfig`, () => configAt(path)) : [];
  });
  const config = configs.at(-1);
  const reviewer = config && restClient({ network, clock, files, config, userAgent: userAgentOf(component.name, release) });
  const clientCa = flags.get('client-ca-file');
  const proxyCa = flags.get('requestheader-client-ca-file');
  const port = flags.number('secure-port', component.port);
  if (port === 0) return;
  const lookupPath = clientCa || flags.on('authentication-skip-lookup', false) ? undefined : flags.get('authentication-kubeconfig');
  // With the same credentials, use the connection that the component opens anyway.
  const lookupClient = lookupPath === flags.get('kubeconfig') ? client : reviewer;
  const address = flags.get('bind-address') ?? '0.0.0.0';
  await serveComponent({
    network,
    telemetry,
    port,
    release,
    flagz: flagzText(component.name, release, flags),
    statusz: statuszPage(component.name, release, process, ['/healthz', '/livez', '/metrics', '/readyz']),
    address,
    identity: checkpointedIdentity(process, () =>
      servingIdentity(
        crypto,
        clock,
        files,
        component.name,
        process.hostname,
        flags.get('tls-cert-file'),
        flags.get('tls-private-key-file'),
      ),
    ),
    ...(clientCa && {
      clientCas: explaining('unable to load client CA provider', () => readCaBundle(process, 'client-ca-bundle', clientCa)),
    }),
    laterClientCas: lookupPath && lookupClient ? publishedClientCas(process, lookupClient, telemetry) : undefined,
    ...(proxyCa && {
      frontProxy: {
        ...frontProxyRules(flags, { hasDefaults: true }),
        cas: explaining('unable to create request header authentication config', () => readCaBundle(process, 'request-header', proxyCa)),
      },
    }),
    ...(reviewer && { reviewer }),
    readinessChecks: component.preparation && { [component.preparation.check]: isPrepared },
  }).catch((cause: unknown) => {
    throw cause instanceof NetworkError ? new Error(listenFailureText(address, port, cause), { cause }) : cause;
  });
}

/** Runs the election and leads. Resolves with `lost` if the Lease is lost, or `released` on termination. Rejects if `lead` fails. */
function elect(
  process: Process,
  flags: Flags,
  component: LeaderComponent,
  context: LeadingContext,
  identity: string,
): Promise<'lost' | 'released'> {
  const { clock, random, checkpoint } = process;
  const { telemetry, signal } = context;
  return new Promise((resolve, reject) => {
    const fail = (cause: unknown): void => reject(new LeadError(errorMessage(cause), { cause }));
    const lead = (): void => {
      // `component.lead` reads all its flags before its first await, so any flag that is still unread after this call is unused.
      try {
        component.lead(context).catch(fail);
      } catch (error) {
        return fail(error);
      }
      const warning = unusedFlagsWarning(flags);
      if (warning) telemetry.log('warning', warning);
    };
    if (!flags.on('leader-elect', true)) {
      telemetry.facts({ leader: true, displacedBy: '' });
      lead();
      signal.addEventListener('abort', () => resolve('released'), { once: true });
      return;
    }
    const lease = durationFlag(flags, 'leader-elect-lease-duration');
    const deadline = durationFlag(flags, 'leader-elect-renew-deadline');
    const retry = durationFlag(flags, 'leader-elect-retry-period');
    const client = context.clientFor('leader-election', (deadline ?? RENEW_DEADLINE_MS) / 2);
    leaderElect(
      {
        client,
        clock,
        random,
        telemetry,
        component: component.name,
        name: flags.get('leader-elect-resource-name') ?? component.name,
        namespace: flags.get('leader-elect-resource-namespace') ?? 'kube-system',
        identity,
        checkpoint,
        ...(lease !== undefined && { leaseDurationMs: lease }),
        ...(deadline !== undefined && { renewDeadlineMs: deadline }),
        ...(retry !== undefined && { retryPeriodMs: retry }),
        events: eventRecorder({
          client,
          clock,
          telemetry,
          component: component.name === 'kube-scheduler' ? 'default-scheduler' : component.name,
        }),
        releasesOnCancel: component.releasesLease,
        releasesWithoutRead: !context.release.has('readsLeaseBeforeRelease'),
        onStartedLeading: lead,
      },
      signal,
    ).then(resolve, reject);
  });
}

/** Runs a component and returns its exit code, which is 1 if it fails to start or loses the Lease. */
export async function runLeaderComponent(process: Process, flags: Flags, component: LeaderComponent): Promise<number> {
  const telemetry = klogTelemetry(process);
  exposeProcessMetrics(process);
  const terminating = new AbortController();
  // The controller managers don't handle signals. A signal can't end PID 1, so in a container Go's runtime exits with 2 instead.
  const terminatedCode = component.releasesLease ? 0 : 2;
  if (component.releasesLease || process.pid === 1)
    for (const signal of ['TERM', 'INT'] as const) process.onSignal(signal, () => terminating.abort(new Error(`received ${signal}`)));
  try {
    const release = configuredRelease(releaseOf(process), flags, (warning) => telemetry.log('warning', warning));
    const [path, server] = [flags.get('kubeconfig'), flags.get('master')];
    if (!path && !server && !process.env['KUBERNETES_SERVICE_HOST'])
      throw new Error('invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER environment variable');
    const configAt = kubeconfigsOf(process);
    const config = server
      ? masterConfig(process, path, server)
      : path
        ? configAt(path)
        : inClusterConfig(process.files, process.env, process.crypto);
    const { network, clock, files } = process;
    const limit = rateLimitOf(flags.number('kube-api-qps', 0), flags.number('kube-api-burst', 0), component.defaultRate);
    const throttled = throttling(limit, clock, telemetry);
    const clientFor = (suffix: string, timeoutMs?: number): RestClient =>
      throttled(
        restClient({
          network,
          clock,
          files,
          config: timeoutMs ? { ...config, timeoutMs } : config,
          userAgent: userAgentOf(component.name, release, suffix),
        }),
      );
    telemetry.log('info', `Starting version="${release.version}"`);
    const context = { release, client: clientFor(''), telemetry, signal: terminating.signal, clientFor, throttled };
    // Only a candidate has an identity, so one that resumes from a snapshot doesn't prepare again.
    let identity: string | undefined = process.checkpoint.keep('identity', (): string | undefined => identity);
    await serve(process, flags, component, context, configAt, () => identity !== undefined);
    if (identity === undefined && component.preparation) {
      telemetry.facts({ leader: false, displacedBy: '' });
      await component.preparation.run(context);
    }
    identity ??= `${process.hostname}_${randomUid(process.random)}`;
    const end = terminating.signal.aborted ? 'released' : await elect(process, flags, component, context, identity);
    if (end === 'released') {
      if (component.releasesLease) telemetry.log('info', 'Requested to terminate, exiting');
      return terminatedCode;
    }
    telemetry.log('error', component.name === 'kube-scheduler' ? '"Leaderelection lost"' : '"leaderelection lost"');
    return 1;
  } catch (error) {
    if (terminating.signal.aborted) return terminatedCode;
    const message = (error instanceof LeadError && component.startFailure) || 'command failed';
    telemetry.log('error', `"${message}" err=${JSON.stringify(errorMessage(error))}`);
    return 1;
  }
}

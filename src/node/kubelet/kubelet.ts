/**
 * The kubelet's entry point. It wires together the pod sources, pod workers, runtime events, probes, eviction and status reporting. In the
 * lab, containerd sets up the cgroups.
 */
import type { Pod } from '#api';
import { podQosClass } from '#api';
import {
  hasFlag,
  eventRecorder,
  klogLine,
  KubeconfigError,
  readKubeconfig,
  observedGenerationOf,
  restClient,
  throttling,
  withRelativePaths,
  type EventRecorder,
  type RestClient,
} from '#client';
import { releaseOf, type Release } from '#releases';
import type { nodeInside } from '#contracts';
import { NetworkError, RpcError, type Identity, type Process } from '#host';
import { isPodTerminal } from '#rules';
import { createAdmission } from './admission.ts';
import { apiReader } from './api-reader.ts';
import { bootstrapCertificate, expiryOf, followCertificate, rotateCertificate } from './client-certificate.ts';
import { readSettings, type KubeletSettings } from './configuration.ts';
import { removePodLogs } from './container-logs.ts';
import type { ImageHooks, KubeletContext } from './context.ts';
import { criClient, rpcText, type RuntimePod } from './cri-client.ts';
import { createEviction } from './eviction/index.ts';
import type { NodeFacts } from './field-values.ts';
import { createNodeReporter, type NodeReporter } from './node-reporter.ts';
import type { PodRecord } from './pod-record.ts';
import { createLabLimits } from './lab-limits.ts';
import {
  containerStatusesOf,
  finalPhase,
  finalStatusesOf,
  podStatusOf,
  restartsAll,
  suggestedPhase,
  type StatusInput,
} from './pod-status.ts';
import { createPodSync } from './pod-sync.ts';
import { createPodWorkers, type PodWorkers } from './pod-workers.ts';
import { createProbes, type Probes } from './probes.ts';
import { adoptCgroupDriver } from './cgroup-driver.ts';
import { withoutOlderFlags } from './older-flags.ts';
import { followRuntime } from './runtime-events.ts';
import { serveHealth, serveKubelet } from './server/index.ts';
import { createPodSources, type PodSources } from './pod-sources.ts';
import { runtimeProblem, startProblem, unreachableRuntime } from './start-problems.ts';
import { isStaticPod } from './pod-origin.ts';
import { createStatusManager, type StatusManager } from './status-manager.ts';
import { terminationMessage } from './termination-message.ts';
import { createVolumes } from './volumes/index.ts';

/** How often a pod worker checks whether its volumes are unmounted (the volume manager's podAttachAndMountRetryInterval). */
const UNMOUNT_POLL_MS = 300;

const RUNTIME_ATTEMPTS = 3;
const RUNTIME_RETRY_MS = 500;

const userAgentOf = ({ version }: Release): string => `kubelet/${version} (linux/amd64) kubernetes/60a317e`;

const silentRecorder: EventRecorder = { event: () => undefined };

function createContext(process: Process, settings: KubeletSettings, imageHooks: ImageHooks): KubeletContext {
  let client: RestClient | undefined;
  if (settings.kubeconfigPath) {
    let config = readKubeconfig(process, settings.kubeconfigPath);
    const made = restClient({
      network: process.network,
      clock: process.clock,
      files: process.files,
      // The credentials come from a getter, so that each new connection uses the newest certificate.
      config: {
        ...config,
        get identity() {
          return config.identity!;
        },
      },
      userAgent: userAgentOf(settings.release),
    });
    client = made;
    const onIdentity = (identity: Identity): void => {
      config = { ...config, identity };
      made.close();
    };
    followCertificate(process, onIdentity);
    if (settings.rotatesCertificates) void rotateCertificate(process, made, settings.nodeName, onIdentity);
  }
  const recorder = client
    ? eventRecorder({
        client,
        clock: process.clock,
        telemetry: process.telemetry,
        checkpoint: process.checkpoint,
        component: 'kubelet',
        host: settings.nodeName,
      })
    : silentRecorder;
  const labLimits = createLabLimits(process, recorder, imageHooks.labLimitOf);
  const context = {
    process,
    settings,
    cri: criClient(process, settings.criPort, settings.runtimeEndpoint),
    recorder,
    imageHooks,
    labLimits,
  };
  const throttled = client && throttling(settings.rateLimit, process.clock, process.telemetry)(client);
  return { ...context, client: throttled, heartbeatClient: client, api: throttled && apiReader(process, throttled) };
}

interface Parts {
  readonly context: KubeletContext;
  readonly probes: Probes;
  readonly statuses: StatusManager;
}

/**
 * Returns a function that computes and publishes a pod's status. `isFinal` marks the last status of a deleted pod, after its containers
 * have stopped.
 */
function reporter({ context, probes, statuses }: Parts): (record: PodRecord, runtime: RuntimePod | undefined, isFinal?: boolean) => void {
  return ({ pod, lifecycle, waiting, resize }, runtime, isFinal) => {
    lifecycle.observe(pod, runtime);
    if (!lifecycle.isActive) waiting.clear();
    context.labLimits.checkExits(pod, runtime);
    const uid = pod.metadata.uid!;
    const previous = statuses.get(uid) ?? pod.status;
    const nowMs = context.process.clock.wallMs();
    const isStarted: StatusInput['isStarted'] = (container, status) => !container.startupProbe || probes.startup(status.id) === true;
    const input: StatusInput = {
      release: context.settings.release,
      pod,
      rejected: lifecycle.failure,
      resize,
      runtime,
      waiting,
      isStarted,
      isReady: (container, status) => isStarted(container, status) && (!container.readinessProbe || probes.readiness(status.id) === true),
      terminationMessage: (status) => terminationMessage(context.process.files, uid, status),
      observed: observedGenerationOf(context.settings.release, pod),
      hostIp: context.settings.nodeIp,
      nowMs,
      previous: { ...previous, qosClass: previous?.qosClass ?? podQosClass(pod.spec) },
    };
    const containers = isFinal ? finalStatusesOf(input) : containerStatusesOf(input);
    // The containers that are killed to restart them all don't end the pod.
    const phase = restartsAll(input) && previous?.phase ? previous.phase : suggestedPhase(pod, containers);
    const status = podStatusOf(input, containers, lifecycle.advancePhase(isFinal ? finalPhase(containers) : phase));
    lifecycle.observeReadiness(status);
    statuses.set(uid, status);
  };
}

function nodeFactsOf({ settings }: KubeletContext): (runtime: RuntimePod | undefined) => NodeFacts {
  return (runtime) => {
    const sandbox = runtime?.sandboxes.find((candidate) => candidate.state === 'SANDBOX_READY');
    const podIp = sandbox?.hostNetwork ? settings.nodeIp : sandbox?.ip;
    return {
      nodeName: settings.nodeName,
      hostIp: settings.nodeIp,
      podIps: podIp ? [podIp] : [],
      allocatable: settings.allocatable,
    };
  };
}

const insideOf = (sources: PodSources, statuses: StatusManager, probes: Probes): nodeInside.Kubelet<Pod> => ({
  pods: sources.pods().map((pod) => ({
    ...pod,
    metadata: { ...pod.metadata, managedFields: [] },
    status: statuses.get(pod.metadata.uid!) ?? pod.status ?? {},
  })),
  probes: probes.list(),
});

/** Logs why the kubelet can't run, and returns its exit code. */
async function fail({ stderr, clock, pid }: Process, message: string): Promise<number> {
  await stderr.write(klogLine('error', clock.wallMs(), pid, 'run.go:72', `"command failed" err=${JSON.stringify(message)}`));
  return 1;
}

/** Returns the error if the container runtime is unusable. It retries briefly, in case the runtime is still starting. */
async function runtimeErrorOf({ clock }: Process, node: NodeReporter): Promise<RpcError | undefined> {
  for (let attempt = 1; ; attempt++) {
    const { runtimeError } = await node.observe();
    if (!(runtimeError instanceof RpcError) || !['Unimplemented', 'Unavailable'].includes(runtimeError.code)) return undefined;
    if (runtimeError.code === 'Unimplemented' || attempt === RUNTIME_ATTEMPTS) return runtimeError;
    await clock.sleep(RUNTIME_RETRY_MS);
  }
}

async function run(process: Process, settings: KubeletSettings, imageHooks: ImageHooks): Promise<number> {
  const context = createContext(process, settings, imageHooks);
  const terminated = new Promise<number>((resolve) => process.onSignal('TERM', () => resolve(0)));
  const volumes = createVolumes(context, () => workers.wakeAll());
  const probes = createProbes(context, context.recorder, (uid) => workers.noteProbe(uid));
  const statuses = createStatusManager({ context, apiPod: (uid) => sources.apiPod(uid) });
  const report = reporter({ context, probes, statuses });
  const isTerminal = (pod: Pod): boolean => isPodTerminal({ status: statuses.get(pod.metadata.uid!) ?? pod.status });
  const activePods = (): Pod[] => sources.pods().filter((pod) => !isTerminal(pod) && pod.metadata.deletionTimestamp === undefined);
  const eviction = createEviction({
    context,
    activePods,
    evict: (pod, rejection) => workers.evict(pod.metadata.uid!, rejection),
    onChange: () => node.reportNow(),
  });
  const node: NodeReporter = createNodeReporter(context, () => workers.wakeAll(), eviction.conditions, volumes.inUse);
  const facts = nodeFactsOf(context);
  const sync = createPodSync({
    context,
    volumes,
    probes,
    activePods,
    refusal: createAdmission({
      settings,
      activePods,
      isKnown: (uid) => statuses.get(uid) !== undefined,
      room: () => facts(undefined).allocatable,
      pressure: eviction.refusal,
    }),
    networkProblem: () => node.networkProblem(),
    facts,
    report,
    statusOf: ({ metadata }) => statuses.get(metadata.uid!),
  });
  const workers: PodWorkers = createPodWorkers({
    context,
    sync,
    report,
    onFinished: (uid) => volumes.releaseDisks(uid),
    onTerminating: (uid) => probes.hold(uid),
    async onTerminated(record, runtime) {
      const { pod } = record;
      const uid = pod.metadata.uid!;
      probes.remove(uid);
      report(record, runtime, !isStaticPod(pod));
      // Wait one poll interval, as a real kubelet does until its volume manager's separate loop has unmounted the volumes.
      if (pod.spec?.volumes?.length) await process.clock.sleep(UNMOUNT_POLL_MS);
      if (!isStaticPod(pod) && pod.metadata.deletionTimestamp !== undefined) {
        await statuses.flush(uid);
        await statuses.deletePod(pod);
      }
      for (const sandbox of runtime?.sandboxes ?? []) await context.cri.removePodSandbox(sandbox.id);
      volumes.tearDown(uid);
      removePodLogs(process.files, pod);
      statuses.forget(uid);
    },
    onEnded: (uid) => sources.ended(uid),
  });
  const sources: PodSources = createPodSources({ context, workers, statuses, nodeUid: () => node.nodeUid() });

  const runtimeError = await runtimeErrorOf(process, node);
  if (runtimeError?.code === 'Unavailable') return fail(process, unreachableRuntime(settings, 'connection refused'));
  if (runtimeError) return fail(process, runtimeProblem(settings, rpcText(runtimeError)));
  await adoptCgroupDriver(context);
  process.telemetry.onInspect(() => insideOf(sources, statuses, probes));
  sources.start();
  followRuntime(context, () => sources.pods(), workers, sources.runtimeChanged);
  node.start();
  eviction.start();
  if (settings.hasServer && !['0.0.0.0', '127.0.0.1', ...process.network.addresses].includes(settings.address))
    return fail(
      process,
      `Failed to listen and serve: listen tcp ${settings.address}:${settings.port}: bind: cannot assign requested address`,
    );
  await serveKubelet({ context, pods: () => sources.pods(), status: (uid) => statuses.get(uid), probeMetrics: () => probes.metricsText() });
  process.telemetry.log('info', 'Started kubelet');
  return terminated;
}

/**
 * The kubelet program, with the real flags (`--config`, `--kubeconfig`, `--node-ip` …). Like the real one, it exits with 1 if its
 * configuration or credentials are invalid.
 */
export const kubelet = async (started: Process, imageHooks: ImageHooks = {}): Promise<number> => {
  const process = withRelativePaths(started);
  const { telemetry, files, crypto, clock, kernel } = process;
  const say = (level: 'error' | 'warning', source: string, message: string): Promise<void> =>
    process.stderr.write(klogLine(level, clock.wallMs(), process.pid, source, message));
  if (hasFlag('version', process.argv)) {
    await process.stdout.write(`Kubernetes ${releaseOf(process).version}\n`);
    return 0;
  }
  if (!kernel) return fail(process, 'failed to run Kubelet: must be run as root');
  let settings: KubeletSettings;
  try {
    const extraAddresses = kernel.addresses.list().map(({ address }) => address);
    const machine = { ...kernel.facts, extraAddresses, hostname: process.hostname, release: releaseOf(process) };
    const warn = (message: string): void => void say('warning', 'server.go:290', message);
    settings = readSettings(withoutOlderFlags(process, warn), files, machine, warn);
  } catch (error) {
    return fail(process, (error as Error).message);
  }
  try {
    const expiry = expiryOf(process, settings);
    if (expiry)
      await say(
        'error',
        'bootstrap.go:266',
        `part of the existing bootstrap client certificate in ${settings.kubeconfigPath} is expired: ${expiry}`,
      );
    const problem = startProblem(settings, files, crypto, expiry !== undefined);
    if (problem) return await fail(process, problem);
    await serveHealth(process, settings);
    if (settings.kubeconfigPath && (expiry || !files.stat(settings.kubeconfigPath)))
      await bootstrapCertificate(process, settings, userAgentOf(settings.release));
    return await run(process, settings, imageHooks);
  } catch (error) {
    if (error instanceof NetworkError && error.code === 'EADDRINUSE') return fail(process, `Failed to listen and serve: ${error.message}`);
    if (!(error instanceof KubeconfigError)) throw error;
    telemetry.log('error', error.message);
    return fail(process, `failed to run Kubelet: invalid kubeconfig: ${error.message}`);
  }
};

/**
 * The kube-controller-manager program. It reads its flags, wins the leader election, and starts each controller with its own service
 * account.
 */
import {
  eventRecorder,
  explaining,
  informerFactory,
  LEADER_FLAGS,
  parseComponentFlags,
  parseCertificates,
  readFlagFile,
  readKeyPair,
  readPrivateKey,
  restClient,
  runLeaderComponent,
  SERVING_FLAGS,
  signalTree,
  startController,
  userAgentOf,
  withRelativePaths,
  type LeadingContext,
  type RestClient,
} from '#client';
import type { Process, Program } from '#host';
import type { Flags } from '#stdlib';
import { availableIn, releaseOf } from '#releases';
import { CONTROLLER_MANAGER_FLAGS } from './flag-types.ts';
import type { ControllerSettings, ManagerController } from './settings.ts';
import { AccountToken, existingAccounts } from './account-token.ts';

function readRootCa({ files, crypto }: Process, path: string): string {
  return explaining(`error parsing root-ca-file at ${path}`, () => {
    const pem = readFlagFile(files, path);
    parseCertificates(crypto, pem);
    return pem;
  });
}

/** Throws if an enabled controller can't use its key. The controllers read the files again whenever they sign. */
function checkKeys(process: Process, settings: ControllerSettings, enabled: readonly ManagerController[]): void {
  const { serviceAccountKeyFile, clusterSigningCertFile: certificate, clusterSigningKeyFile: key } = settings;
  const isEnabled = (wanted: string): boolean => enabled.some(({ name }) => name === wanted);
  if (serviceAccountKeyFile && isEnabled('serviceaccount-token-controller'))
    explaining('error reading key for service account token controller', () => readPrivateKey(process, serviceAccountKeyFile));
  if (!certificate || !key || !isEnabled('certificatesigningrequest-signing-controller')) return;
  const context = `failed to start kubernetes.io/kubelet-serving certificate controller: error reading CA cert file "${certificate}"`;
  explaining(context, () => readKeyPair(process, 'csr-controller', certificate, key));
}

/** Reads the controllers' settings from the flags. Throws if the root CA file is unusable. */
function settingsOf(flags: Flags, process: Process, { release, client }: LeadingContext): ControllerSettings {
  const rootCaFile = flags.get('root-ca-file');
  const attachmentCheckPeriodMs = flags.durationMs('attach-detach-reconcile-sync-period', 60_000);
  const checksAttachments = !flags.on('disable-attach-detach-reconcile-sync', false) && attachmentCheckPeriodMs >= 1_000;
  return {
    release,
    clusterName: flags.get('cluster-name') ?? 'kubernetes',
    rootCa: rootCaFile ? readRootCa(process, rootCaFile) : process.crypto.certificatesToPem(client.config.rootCas ?? []),
    allocateNodeCidrs: flags.on('allocate-node-cidrs', false),
    clusterCidr: flags.get('cluster-cidr') ?? '',
    serviceCidrs: flags.get('service-cluster-ip-range')?.split(',') ?? [],
    nodeCidrMaskSize: flags.number('node-cidr-mask-size', flags.number('node-cidr-mask-size-ipv4', 24)),
    nodeMonitorPeriodMs: flags.durationMs('node-monitor-period', 5_000),
    nodeMonitorGracePeriodMs: flags.durationMs('node-monitor-grace-period', 50_000),
    nodeStartupGracePeriodMs: flags.durationMs('node-startup-grace-period', 60_000),
    nodeEvictionRate: flags.number('node-eviction-rate', 0.1),
    secondaryNodeEvictionRate: flags.number('secondary-node-eviction-rate', 0.01),
    largeClusterSizeThreshold: flags.number('large-cluster-size-threshold', 50),
    unhealthyZoneThreshold: flags.number('unhealthy-zone-threshold', 0.55),
    terminatedPodThreshold: flags.number('terminated-pod-gc-threshold', 12_500),
    forcesDetach: !flags.on('disable-force-detach-on-timeout', false),
    attachmentCheckPeriodMs: checksAttachments ? attachmentCheckPeriodMs : undefined,
    clusterSigningCertFile: flags.get('cluster-signing-cert-file') ?? '',
    clusterSigningKeyFile: flags.get('cluster-signing-key-file') ?? '',
    clusterSigningDurationMs: flags.durationMs('cluster-signing-duration') || undefined,
    serviceAccountKeyFile: flags.get('service-account-private-key-file') ?? '',
  };
}

/** The names controllers had before 1.28, which `--controllers` still takes (kubeadm writes two of them). */
const OLD_NAMES: Readonly<Record<string, string>> = {
  attachdetach: 'persistentvolume-attach-detach-controller',
  bootstrapsigner: 'bootstrap-signer-controller',
  cronjob: 'cronjob-controller',
  'clusterrole-aggregation': 'clusterrole-aggregation-controller',
  csrapproving: 'certificatesigningrequest-approving-controller',
  csrcleaner: 'certificatesigningrequest-cleaner-controller',
  csrsigning: 'certificatesigningrequest-signing-controller',
  daemonset: 'daemonset-controller',
  deployment: 'deployment-controller',
  disruption: 'disruption-controller',
  endpoint: 'endpoints-controller',
  endpointslice: 'endpointslice-controller',
  endpointslicemirroring: 'endpointslice-mirroring-controller',
  'ephemeral-volume': 'ephemeral-volume-controller',
  garbagecollector: 'garbage-collector-controller',
  horizontalpodautoscaling: 'horizontal-pod-autoscaler-controller',
  job: 'job-controller',
  namespace: 'namespace-controller',
  nodeipam: 'node-ipam-controller',
  nodelifecycle: 'node-lifecycle-controller',
  'persistentvolume-binder': 'persistentvolume-binder-controller',
  'pv-protection': 'persistentvolume-protection-controller',
  'pvc-protection': 'persistentvolumeclaim-protection-controller',
  podgc: 'pod-garbage-collector-controller',
  replicaset: 'replicaset-controller',
  replicationcontroller: 'replicationcontroller-controller',
  resourcequota: 'resourcequota-controller',
  'root-ca-cert-publisher': 'root-ca-certificate-publisher-controller',
  serviceaccount: 'serviceaccount-controller',
  'serviceaccount-token': 'serviceaccount-token-controller',
  statefulset: 'statefulset-controller',
  tokencleaner: 'token-cleaner-controller',
  ttl: 'ttl-controller',
  'ttl-after-finished': 'ttl-after-finished-controller',
};

const currentName = (name: string): string => OLD_NAMES[name] ?? name;

/** Returns the words of `--controllers` that name none of these controllers. */
export function unknownControllers(controllers: readonly ManagerController[], words: readonly string[]): readonly string[] {
  const known = new Set(['*', ...controllers.map(({ name }) => name)]);
  return words.filter((word) => !known.has(currentName(word.replace(/^-/, ''))));
}

/** Returns the controllers that `--controllers` selects. `name` enables one, `-name` disables one, and `*` enables all default ones. */
export function enabledControllers(controllers: readonly ManagerController[], words: readonly string[]): readonly ManagerController[] {
  const asked = words.map((word) => (word.startsWith('-') ? `-${currentName(word.slice(1))}` : currentName(word)));
  return controllers.filter(({ name, disabledByDefault }) => {
    if (asked.includes(name)) return true;
    if (asked.includes(`-${name}`)) return false;
    return (asked.length === 0 || asked.includes('*')) && !disabledByDefault;
  });
}

/** It throws at once, instead of rejecting, if a file is unusable. */
function startAll(process: Process, flags: Flags, leading: LeadingContext, controllers: readonly ManagerController[]): Promise<void> {
  const { clock, random, crypto, files, network } = process;
  const { telemetry, signal } = leading;
  const settings = settingsOf(flags, process, leading);
  const informers = informerFactory({ client: leading.clientFor('shared-informers'), clock, random, telemetry, trimsManagedFields: true });
  const root = leading.client;
  const signals = signalTree(signal);
  const withAccounts = flags.on('use-service-account-credentials', false);
  const clients = new Map<string, Promise<RestClient>>();
  let accounts: Promise<string[]> | undefined;
  const existing = (): Promise<string[]> => (accounts ??= existingAccounts(leading));
  const clientOf = (account: string): Promise<RestClient> => {
    if (!withAccounts || account === '') return Promise.resolve(leading.clientFor(account));
    const known = clients.get(account);
    if (known) return known;
    const token = new AccountToken(process, { ...leading, signal: signals.fork().signal }, account);
    const made = token.ensureAccount(existing).then(() => {
      const { identity: _own, ...config } = root.config;
      const client = restClient({
        network,
        clock,
        files,
        config: { ...config, token: () => token.text },
        beforeRequest: () => token.ready(),
        userAgent: userAgentOf('kube-controller-manager', settings.release, `system:serviceaccount:kube-system:${account}`),
      });
      return leading.throttled(client);
    });
    clients.set(account, made);
    return made;
  };
  const wanted = flags.list('controllers');
  const available = availableIn(settings.release, controllers);
  for (const word of unknownControllers(available, wanted))
    telemetry.log('warning', `--controllers names "${word}", which is misspelled or a controller that the lab lacks`);
  const enabled = enabledControllers(available, wanted);
  checkKeys(process, settings, enabled);
  return Promise.all(
    enabled.map(async (controller) => {
      const account = controller.account ?? controller.name;
      const client = await clientOf(account);
      if (signal.aborted) return;
      const checkpoint = process.checkpoint.within(controller.name);
      const events = eventRecorder({ client, clock, telemetry, checkpoint, component: controller.eventSource ?? account });
      startController(controller, {
        client,
        informers,
        events,
        clock,
        random: random.fork(controller.name),
        crypto,
        files,
        telemetry,
        load: process.load,
        settings,
        signal: signals.fork().signal,
        checkpoint,
      });
    }),
  ).then(() => informers.start(signal));
}

/**
 * Builds the kube-controller-manager program for a list of controllers. Flags: `--kubeconfig`, `--authentication-kubeconfig`,
 * `--authorization-kubeconfig`, `--bind-address`, `--secure-port` (10257), `--leader-elect` …, `--controllers`, `--root-ca-file`,
 * `--cluster-cidr`, `--allocate-node-cidrs`, `--node-cidr-mask-size`, `--node-monitor-period`, `--node-monitor-grace-period`,
 * `--terminated-pod-gc-threshold`, `--use-service-account-credentials`, `--cluster-signing-cert-file`, `--cluster-signing-key-file`.
 */
export function controllerManager(controllers: readonly ManagerController[]): Program {
  return (started) => {
    const process = withRelativePaths(started);
    const tables = [SERVING_FLAGS, LEADER_FLAGS, CONTROLLER_MANAGER_FLAGS];
    const flags = parseComponentFlags('kube-controller-manager', releaseOf(process), process.argv, tables);
    return runLeaderComponent(process, flags, {
      name: 'kube-controller-manager',
      port: 10257,
      defaultRate: { qps: 20, burst: 30 },
      startFailure: 'Error starting controllers',
      lead: (leading) => startAll(process, flags, leading, controllers),
    });
  };
}

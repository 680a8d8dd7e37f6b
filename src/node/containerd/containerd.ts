/**
 * containerd 2.1 with its CRI plugin, served on a loopback port. After a restart, it finds running containers through its records and their
 * shims. After a power cut, it marks them all as exited.
 */
import type { cri, nodeInside } from '#contracts';
import { RpcError, serveRpc, type Kernel, type Process, type Program, type RpcClient, type RpcService, type RpcStream } from '#host';
import { CONTAINERD_VERSION } from '#releases';
import { resolvePath } from '#shell';
import { declareFlags, errorMessage, parseFlags } from '#stdlib';
import type { Catalog } from '#containerd/oci';
import { loseCgroupLater, runtimeConfigReader } from './cgroup-driver.ts';
import type { Cni } from './cni.ts';
import { readContainerdSettings, type ContainerdSettings } from './configuration.ts';
import { createContainerService, type ContainerService } from './container-service.ts';
import type { ContainerEvent, PodSandboxFilter, StatusResponse, VersionResponse } from './cri-types.ts';
import { withLog } from './cri-log.ts';
import { withSpans } from './cri-spans.ts';
import { createEventStream } from './event-stream.ts';
import { CONTENT_DIRECTORY } from './image-origin.ts';
import { createImageService, type ImageRecord } from './image-service.ts';
import { nativeService } from './native-service.ts';
import { openRecordStore } from './record-store.ts';
import { podUidOf, STATE_DIRECTORY, type ContainerRecord, type SandboxRecord } from './records.ts';
import { createSandboxService, type SandboxSettings } from './sandbox-service.ts';
import { createShims } from './shims.ts';
import { createStreamingService } from './streaming-service.ts';

const CRI_PORT: cri.Port = 10010;
const SOCKET = '/run/containerd/containerd.sock';

/**
 * The delay before changed records are synced to disk. Changes within it share one sync, like the batches of containerd's bolt database.
 * A sync costs more on a node with many pods, so the delay grows with the number of sandboxes.
 */
const SYNC_AFTER_MS = { least: 50, perSandbox: 25, most: 700 } as const;

/** Opens containerd's on-disk stores. If a sync fails, it logs a warning, and the record stays in memory until a later sync succeeds. */
const openStores = ({ files, telemetry, clock }: Process) => {
  const onTorn = (path: string): void => telemetry.log('warning', `dropped the unreadable record ${path}`);
  let isDue = false;
  const written = (): void => {
    const { least, perSandbox, most } = SYNC_AFTER_MS;
    if (!isDue) clock.after(Math.min(most, Math.max(least, perSandbox * stores.sandboxStore.list().length)), sync);
    isDue = true;
  };
  const sync = (): void => {
    isDue = false;
    files.sync().catch((error: unknown) => telemetry.log('warning', `metadata not synced: ${errorMessage(error)}`));
  };
  const podOf = ({ config }: SandboxRecord | ContainerRecord): string | undefined => podUidOf(config.labels);
  const stores = {
    sandboxStore: openRecordStore<SandboxRecord>(files, `${STATE_DIRECTORY}/sandboxes`, onTorn, written, podOf),
    containerStore: openRecordStore<ContainerRecord>(files, `${STATE_DIRECTORY}/containers`, onTorn, written, podOf),
    imageStore: openRecordStore<ImageRecord>(files, `${STATE_DIRECTORY}/images`, onTorn, written),
  };
  return stores;
};

/** Reads the command line and the configuration file. Throws an Error with containerd's text. */
function settingsOf({ argv, cwd, files, telemetry }: Process): ContainerdSettings {
  const flags = parseFlags(argv, declareFlags({ string: 'config,c log-level,l address,a root state' }), { dialect: 'go' });
  if (flags.args.length > 0) throw new Error(`No help topic for '${flags.args[0]!}'`);
  const path = flags.get('config');
  for (const name of flags.unread()) telemetry.log('warning', `The flag --${name} has no effect in this lab`);
  return readContainerdSettings(files, path ? resolvePath(cwd, path) : undefined);
}

/**
 * Creates the containerd program. `cni` runs the network plugins. It exits on SIGTERM, leaving containers running, or with 1 if it can't
 * start.
 */
export function containerd(catalog: Catalog, cni: Cni, podStartMs = 0): Program {
  return async (process) => {
    const { kernel, telemetry } = process;
    let settings: ContainerdSettings;
    try {
      if (!kernel) throw new Error('must be run as root');
      settings = settingsOf(process);
      if (process.network.sockets().some(({ state, local }) => state === 'LISTEN' && local.port === CRI_PORT))
        throw new Error(`failed to get listener for main endpoint: listen unix ${SOCKET}: bind: address already in use`);
    } catch (error) {
      await process.stderr.write(`containerd: ${errorMessage(error)}\n`);
      return 1;
    }
    for (const warning of settings.warnings) telemetry.log('warning', warning);
    const service = criService(process, kernel, catalog, cni, { ...settings, podStartMs });
    const served = settings.hasCri ? service : withoutCri(service);
    const ended = new Promise<number>((resolve) => process.onSignal('TERM', () => resolve(0)));
    await process.network.listen(CRI_PORT, { address: '127.0.0.1' }, (connection) => serveRpc(connection, served));
    if (!process.files.stat(SOCKET)) {
      process.files.makeDirectory('/run/containerd', { recursive: true });
      process.files.write(SOCKET, '', { mode: 0o660 });
    }
    telemetry.log('info', 'serving...', { address: SOCKET });
    return ended;
  };
}

/** Replaces every CRI method with one that fails, as on a gRPC server that doesn't have that service. */
function withoutCri({ unary = {}, streaming = {} }: RpcService): RpcService {
  const refusing = <Method>(methods: Readonly<Record<string, Method>>) =>
    Object.fromEntries<Method | (() => Promise<never>)>(
      Object.entries(methods).map(([method, serve]) => {
        if (method.startsWith('Native/')) return [method, serve];
        const message = `unknown service runtime.v1.${method.startsWith('Image/') ? 'Image' : 'Runtime'}Service`;
        return [method, () => Promise.reject(new RpcError('Unimplemented', message))];
      }),
    );
  return { unary: refusing(unary), streaming: refusing(streaming) };
}

function criService(process: Process, kernel: Kernel, catalog: Catalog, cni: Cni, settings: SandboxSettings): RpcService {
  const { telemetry, files, clock } = process;
  const environment = {
    files,
    kernel,
    binaryDirectories: settings.cniBinaryDirectories,
    configurationDirectory: settings.cniConfigurationDirectory,
  };
  const { sandboxStore, containerStore, imageStore } = openStores(process);
  const events = createEventStream();
  const emit = (type: ContainerEvent['type'], containerId: string, podSandboxId: string): void =>
    events.emit({
      type,
      containerId,
      podSandboxId,
      podUid: sandboxStore.get(podSandboxId)?.config.metadata.uid ?? '',
      createdAt: clock.wallMs(),
    });
  const shims = createShims(process, kernel, catalog);
  const contentDirectory = `${CONTENT_DIRECTORY}/k8s.io`;
  const contentInUse = () => containerStore.list().flatMap(({ content = [] }) => content);
  const images = createImageService({ catalog, store: imageStore, process, contentDirectory, contentInUse });
  const containers: ContainerService = createContainerService({
    process,
    store: containerStore,
    images,
    shims,
    sandboxOf: (id) => sandboxes.require(id),
    emit,
  });
  const follow = (sandbox: SandboxRecord): void => {
    if (sandbox.hasForeignCgroup && settings.hasSystemdCgroup === false)
      loseCgroupLater(process, sandbox.id, () => sandboxes.markNotReady(sandbox.id));
    shims.follow(
      sandbox,
      (state) => {
        if (state.containerId === sandbox.id && state.state === 'stopped') sandboxes.markNotReady(sandbox.id);
        else containers.onTask(state);
      },
      () => {
        containers.markLost(sandbox.id);
        sandboxes.markNotReady(sandbox.id);
      },
    );
  };
  const sandboxes = createSandboxService({
    process,
    environment,
    cni,
    shims,
    store: sandboxStore,
    images,
    settings,
    stopContainers: async (id) => void (await Promise.all(containers.ofSandbox(id).map((record) => containers.stop(record.id, 0)))),
    removeContainers: async (id) => void (await Promise.all(containers.ofSandbox(id).map((record) => containers.remove(record.id)))),
    follow,
    emit,
  });
  const shimOfSandbox = (id: string): RpcClient => {
    const client = shims.client(sandboxes.require(id));
    if (!client) throw new RpcError('Unavailable', `sandbox ${id} is not running`);
    return client;
  };
  const streaming = createStreamingService({
    clock,
    shimOfSandbox,
    shimOfContainer: (id) => shimOfSandbox(containers.require(id).podSandboxId),
  });

  recover(
    sandboxStore.list(),
    (record) => shims.client(record) !== undefined,
    follow,
    (id) => {
      containers.markLost(id);
      sandboxes.markNotReady(id);
    },
  );
  const networkProblem = (): string | undefined => cni.configurationProblem(environment);
  telemetry.onInspect((): nodeInside.Runtime => ({ networkProblem: networkProblem() }));
  const own: RpcService = {
    unary: {
      'Runtime/ListPodStatuses': async ({ labels }: PodSandboxFilter) => ({
        sandboxes: sandboxes.statuses(labels),
        containers: containers.statuses(labels),
      }),
      'Runtime/Version': async () => VERSION,
      'Runtime/RuntimeConfig': runtimeConfigReader(process, settings),
      'Runtime/Status': statusReader(process, networkProblem),
    },
    streaming: { 'Runtime/GetContainerEvents': (stream: RpcStream<never, ContainerEvent>) => events.serve(stream) },
  };
  const all = joined([own, sandboxes, containers, images, streaming, nativeService(process, kernel, catalog, images)]);
  return withSpans(withLog(all, telemetry), telemetry, {
    sandbox: (id) => sandboxStore.get(id),
    container: (id) => containerStore.get(id),
  });
}

const VERSION: VersionResponse = Object.freeze({
  version: '0.1.0',
  runtimeName: 'containerd',
  runtimeVersion: `v${CONTAINERD_VERSION}`,
  runtimeApiVersion: 'v1',
});

function joined(services: readonly RpcService[]): RpcService {
  return {
    unary: Object.assign({}, ...services.map(({ unary }) => unary)) as RpcService['unary'],
    streaming: Object.assign({}, ...services.map(({ streaming }) => streaming)) as RpcService['streaming'],
  };
}

/** At startup, reconnects to the shims that are still alive and marks the other sandboxes as lost. */
function recover(
  records: readonly SandboxRecord[],
  isAlive: (record: SandboxRecord) => boolean,
  follow: (record: SandboxRecord) => void,
  lost: (id: string) => void,
): void {
  for (const record of records) {
    if (isAlive(record)) follow(record);
    else lost(record.id);
  }
}

/** Serves the runtime's status, and logs each new reason why the network isn't ready. */
function statusReader({ telemetry }: Process, networkProblem: () => string | undefined): () => Promise<StatusResponse> {
  let logged: string | undefined;
  return () => {
    const problem = networkProblem();
    if (problem && problem !== logged)
      telemetry.log('error', 'failed to load cni configuration', { error: `cni config load failed: ${problem}` });
    logged = problem;
    return Promise.resolve(statusOf(problem === undefined));
  };
}

function statusOf(isNetworkReady: boolean): StatusResponse {
  return {
    conditions: [
      { type: 'RuntimeReady', status: true, reason: '', message: '' },
      isNetworkReady
        ? { type: 'NetworkReady', status: true, reason: '', message: '' }
        : {
            type: 'NetworkReady',
            status: false,
            reason: 'NetworkPluginNotReady',
            message: 'Network plugin returns error: cni plugin not initialized',
          },
    ],
  };
}

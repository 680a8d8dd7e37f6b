/**
 * The CRI's sandbox methods. A pod sandbox consists of a shim, a pause container and, unless the pod uses the host's network, a network
 * namespace with its own IP address.
 */
import type { cri } from '#contracts';
import { RpcError, type Process } from '#host';
import { errorMessage } from '#stdlib';
import { cgroupPathProblem, isForeignCgroup } from './cgroup-driver.ts';
import type { Cni, CniEnvironment } from './cni.ts';
import { PAUSE_IMAGE, type ContainerdSettings } from './configuration.ts';
import { initFailure, podGroupOf } from './control-group.ts';
import type {
  PodSandbox,
  PodSandboxConfig,
  PodSandboxFilter,
  PodSandboxReference,
  PodSandboxStatus,
  RunPodSandboxRequest,
} from './cri-types.ts';
import { idFrom, logDirectoryOf, matchesLabels, podUidOf, type SandboxRecord } from './records.ts';
import type { RecordStore } from './record-store.ts';
import { runtimeProblem } from './runtime-programs.ts';
import type { Shims } from './shims.ts';
import type { ImageService } from './image-service.ts';
import type { CreateTaskRequest } from './task.ts';

export interface SandboxServiceOptions {
  readonly process: Process;
  readonly environment: CniEnvironment;
  readonly cni: Cni;
  readonly shims: Shims;
  readonly store: RecordStore<SandboxRecord>;
  readonly images: ImageService;
  readonly settings: SandboxSettings;
  /** Stops a sandbox's containers. `removeContainers` removes them but keeps their logs. */
  readonly stopContainers: (sandboxId: string) => Promise<void>;
  readonly removeContainers: (sandboxId: string) => Promise<void>;
  /** Subscribes to the task events of a newly started shim. */
  readonly follow: (sandbox: SandboxRecord) => void;
  readonly emit: (
    type: 'CONTAINER_STARTED_EVENT' | 'CONTAINER_STOPPED_EVENT' | 'CONTAINER_DELETED_EVENT',
    id: string,
    sandboxId: string,
  ) => void;
}

export interface SandboxSettings extends ContainerdSettings {
  /** How long starting a sandbox takes. */
  readonly podStartMs: number;
}

export interface SandboxService {
  readonly unary: Readonly<Record<string, (request: never) => Promise<unknown>>>;
  require(id: string): SandboxRecord;
  /** Marks a sandbox as not ready, and returns whether it was ready before. */
  markNotReady(id: string): boolean;
  /** Statuses of the sandboxes with all of these labels. */
  statuses(labels: PodSandboxFilter['labels']): PodSandboxStatus[];
}

const toSandbox = (record: SandboxRecord): PodSandbox => ({
  id: record.id,
  metadata: record.config.metadata,
  state: record.state,
  createdAt: record.createdAt,
  labels: record.config.labels,
  annotations: record.config.annotations,
});

/** Builds a sandbox's /etc/resolv.conf. */
export function resolvConfOf(config: PodSandboxConfig): string {
  const lines: string[] = [];
  if (config.dnsSearches.length) lines.push(`search ${config.dnsSearches.join(' ')}`);
  for (const server of config.dnsServers) lines.push(`nameserver ${server}`);
  if (config.dnsOptions.length) lines.push(`options ${config.dnsOptions.join(' ')}`);
  return lines.map((line) => `${line}\n`).join('');
}

/** Pulls a custom sandbox image. The sandbox still runs the lab's own pause program. */
async function pullSandboxImage({ images, settings: { sandboxImage } }: SandboxServiceOptions): Promise<void> {
  // Accept a known pause version from any mirror without pulling it, because the lab's registry doesn't list the mirrors.
  if (/\/pause:3\.(\d|10)(\.1)?$/.test(sandboxImage)) return;
  try {
    await images.ensure(sandboxImage);
  } catch (error) {
    if (!(error instanceof RpcError)) throw error;
    throw new RpcError(
      error.code,
      `failed to get sandbox image "${sandboxImage}": failed to pull image "${sandboxImage}": ${errorMessage(error)}`,
    );
  }
}

export function createSandboxService(options: SandboxServiceOptions): SandboxService {
  const { process, environment, cni, shims, store, settings } = options;
  const attachmentOf = (record: Pick<SandboxRecord, 'id' | 'namespace' | 'config'>) => ({
    containerId: record.id,
    namespace: record.namespace,
    podNamespace: record.config.metadata.namespace,
    podName: record.config.metadata.name,
    ...(record.config.portMappings && { portMappings: record.config.portMappings }),
  });
  const require = (id: string): SandboxRecord => {
    const record = store.get(id);
    if (!record) throw new RpcError('NotFound', `an error occurred when try to find sandbox: not found`);
    return record;
  };
  const setUpNetwork = (record: SandboxRecord): string => {
    if (record.config.hostNetwork) return '';
    try {
      return cni.add(environment, attachmentOf(record)).address;
    } catch (error) {
      const reason = cni.configurationProblem(environment) ? 'cni plugin not initialized' : (error as Error).message;
      throw new RpcError('Unknown', `failed to setup network for sandbox "${record.id}": ${reason}`);
    }
  };
  const pauseTask = (record: SandboxRecord): CreateTaskRequest => ({
    containerId: record.id,
    name: 'pause',
    image: PAUSE_IMAGE,
    argv: ['/pause'],
    env: {},
    cwd: '/',
    mounts: [],
    hostname: record.config.hostname,
    resolvConf: '',
    privileged: false,
    sandboxId: record.id,
    memoryLimitBytes: 0,
    ...podGroupOf(record.config),
    stdin: false,
    tty: false,
    logPath: '',
  });
  const run = async ({ config }: RunPodSandboxRequest): Promise<PodSandboxReference> => {
    if (settings.sandboxImage !== PAUSE_IMAGE) await pullSandboxImage(options);
    if (settings.podStartMs > 0) await process.clock.sleep(settings.podStartMs);
    const { namespace, name, uid, attempt } = config.metadata;
    const taken = store.list().find(({ config: { metadata } }) => metadata.uid === uid && metadata.attempt === attempt);
    if (taken) {
      const key = `${name}_${namespace}_${uid}_${attempt}`;
      throw new RpcError('Unknown', `failed to reserve sandbox name "${key}": name "${key}" is reserved for "${taken.id}"`);
    }
    const id = idFrom(process.random.bytes(32));
    const netns = config.hostNetwork ? 'host' : `cni-${uid}-${attempt}`;
    options.images.preload(PAUSE_IMAGE);
    const problem = runtimeProblem(process, settings) ?? cgroupPathProblem(settings, config, id);
    if (problem) throw new RpcError('Unknown', `failed to start sandbox "${id}": failed to create containerd task: ${problem}`);
    const failure = initFailure(config.sharedLimits?.memoryLimitBytes || config.memoryLimitBytes || 0);
    if (failure) throw new RpcError('Unknown', `failed to start sandbox "${id}": ${failure}`);
    const draft: SandboxRecord = {
      id,
      config,
      state: 'SANDBOX_NOTREADY',
      createdAt: process.clock.wallMs(),
      ip: '',
      namespace: netns,
      shim: undefined,
      ...(isForeignCgroup(settings, config) && { hasForeignCgroup: true }),
    };
    const ip = setUpNetwork(draft);
    process.files.makeDirectory(logDirectoryOf(config), { recursive: true });
    let record: SandboxRecord = { ...draft, ip };
    store.put(record);
    try {
      record = { ...record, shim: await shims.start(id, netns) };
      store.put(record);
      const client = shims.client(record);
      if (!client) throw new Error('the shim ended at once');
      await client.call('Task/Create', pauseTask(record));
      await client.call('Task/Start', { containerId: id });
    } catch (error) {
      await tearDown(record);
      store.remove(id);
      throw error;
    }
    record = { ...record, state: 'SANDBOX_READY' };
    store.put(record);
    options.follow(record);
    options.emit('CONTAINER_STARTED_EVENT', id, id);
    return { podSandboxId: id };
  };
  const tearDown = async (record: SandboxRecord): Promise<void> => {
    await shims.end(record);
    if (!record.config.hostNetwork) cni.remove(environment, attachmentOf(record));
  };
  const stop = async (id: string): Promise<void> => {
    const record = store.get(id);
    if (!record) return;
    await options.stopContainers(id);
    await tearDown(record);
    const wasReady = record.state === 'SANDBOX_READY';
    store.put({ ...record, state: 'SANDBOX_NOTREADY', ip: wasReady ? record.ip : '', shim: undefined });
    if (wasReady) options.emit('CONTAINER_STOPPED_EVENT', id, id);
  };
  const statusOf = (record: SandboxRecord): PodSandboxStatus =>
    Object.assign(toSandbox(record), { ip: record.ip, hostNetwork: record.config.hostNetwork });
  return {
    require,
    statuses: (labels) =>
      store
        .list(podUidOf(labels))
        .filter((record) => matchesLabels(record.config.labels, labels))
        .map(statusOf),
    markNotReady(id) {
      const record = store.get(id);
      if (!record || record.state === 'SANDBOX_NOTREADY') return false;
      store.put({ ...record, state: 'SANDBOX_NOTREADY' });
      options.emit('CONTAINER_STOPPED_EVENT', id, id);
      return true;
    },
    unary: {
      'Runtime/RunPodSandbox': run,
      'Runtime/UpdatePodSandboxResources': async ({ podSandboxId, annotations, ...resources }: cri.UpdatePodSandboxRequest) => {
        const record = require(podSandboxId);
        const config = { ...record.config, ...resources, annotations: { ...record.config.annotations, ...annotations } };
        // The pause container has no limits of its own, and its update carries those of the pod's cgroup.
        const unlimited = { cpuRequestMillis: 0, cpuLimitMillis: 0, memoryLimitBytes: 0 };
        await shims.client(record)?.call('Task/Update', { containerId: podSandboxId, ...unlimited, ...podGroupOf(config) });
        store.put({ ...require(podSandboxId), config });
        return {};
      },
      'Runtime/StopPodSandbox': async ({ podSandboxId }: PodSandboxReference) => {
        await stop(podSandboxId);
        return {};
      },
      'Runtime/RemovePodSandbox': async ({ podSandboxId }: PodSandboxReference) => {
        await stop(podSandboxId);
        await options.removeContainers(podSandboxId);
        if (store.get(podSandboxId)) {
          store.remove(podSandboxId);
          options.emit('CONTAINER_DELETED_EVENT', podSandboxId, podSandboxId);
        }
        return {};
      },
      'Runtime/PodSandboxStatus': async ({ podSandboxId }: PodSandboxReference) => {
        return { status: statusOf(require(podSandboxId)) };
      },
      'Runtime/ListPodSandbox': async (filter: PodSandboxFilter) => ({
        items: store
          .list()
          .filter(
            (record) =>
              (filter.id === undefined || record.id === filter.id) && (filter.state === undefined || record.state === filter.state),
          )
          .filter((record) => matchesLabels(record.config.labels, filter.labels))
          .map(toSandbox),
      }),
    },
  };
}

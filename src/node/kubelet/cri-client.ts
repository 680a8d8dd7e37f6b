/** The kubelet's CRI client. It has typed calls, and groups sandboxes and containers by pod. */
import type { cri } from '#contracts';
import { createRpcClient, NetworkError, RpcError, type Network, type Process, type RpcClient, type RpcStream } from '#host';
import { errorMessage } from '#stdlib';

/** The labels and annotations that identify the kubelet's containers in the runtime. */
export const LABEL_POD_NAME = 'io.kubernetes.pod.name';
export const LABEL_POD_NAMESPACE = 'io.kubernetes.pod.namespace';
export const LABEL_POD_UID = 'io.kubernetes.pod.uid';
export const LABEL_CONTAINER_NAME = 'io.kubernetes.container.name';
export const ANNOTATION_HASH = 'io.kubernetes.container.hash';
export const ANNOTATION_TERMINATION_PATH = 'io.kubernetes.container.terminationMessagePath';
export const ANNOTATION_TERMINATION_POLICY = 'io.kubernetes.container.terminationMessagePolicy';
/** The container's applied resources as JSON. They can differ from the spec during a resize. */
export const ANNOTATION_RESOURCES = 'io.kubernetes.container.resources';
export const ANNOTATION_GRACE_PERIOD = 'io.kubernetes.pod.terminationGracePeriod';

/** A pod's sandboxes and containers in the runtime, with the newest attempt first. */
export interface RuntimePod {
  readonly uid: string;
  readonly name: string;
  readonly namespace: string;
  readonly sandboxes: readonly cri.PodSandboxStatus[];
  readonly containers: readonly cri.ContainerStatus[];
}

/** Typed CRI calls. Reject with RpcError. */
export interface CriClient {
  readonly rpc: RpcClient;
  version(): Promise<cri.VersionResponse>;
  status(): Promise<cri.StatusResponse>;
  runPodSandbox(config: cri.PodSandboxConfig): Promise<string>;
  stopPodSandbox(podSandboxId: string): Promise<void>;
  removePodSandbox(podSandboxId: string): Promise<void>;
  createContainer(podSandboxId: string, config: cri.ContainerConfig): Promise<string>;
  startContainer(containerId: string): Promise<void>;
  stopContainer(containerId: string, timeoutSeconds: number): Promise<void>;
  updateContainer(request: cri.UpdateContainerRequest): Promise<void>;
  updatePodSandbox(request: cri.UpdatePodSandboxRequest): Promise<void>;
  removeContainer(containerId: string): Promise<void>;
  execSync(
    containerId: string,
    command: readonly string[],
    timeoutSeconds: number,
    hook?: cri.ExecSyncRequest['hook'],
  ): Promise<cri.ExecSyncResponse>;
  exec(request: cri.ExecRequest): Promise<RpcStream<cri.ExecMessage, cri.ExecMessage>>;
  imageStatus(image: string): Promise<cri.Image | undefined>;
  pullImage(image: string, definition?: cri.ImageRequest['definition']): Promise<string>;
  listImages(): Promise<readonly cri.Image[]>;
  listStats(): Promise<readonly cri.ContainerStats[]>;
  events(): Promise<RpcStream<cri.ContainerEvent, never>>;
  pod(uid: string): Promise<RuntimePod | undefined>;
  pods(): Promise<RuntimePod[]>;
  /** Returns the UIDs of all pods that have a sandbox. It's cheaper than `pods`. */
  podUids(): Promise<ReadonlySet<string>>;
}

/** Formats an error as gRPC does. `stripUnknown` omits the prefix for the code Unknown, as the kubelet does in some messages. */
export function rpcText(error: unknown, stripUnknown = false): string {
  if (!(error instanceof RpcError)) return errorMessage(error);
  return stripUnknown && error.code === 'Unknown' ? error.message : `rpc error: code = ${error.code} desc = ${error.message}`;
}

const RUNTIME_TIMEOUT_MS = 120_000;
/** The deadline for a pull, far above the pull time of any catalog image. A real pull has none, and only times out if it stalls. */
const PULL_TIMEOUT_MS = 600_000;

type Instance = cri.PodSandboxStatus | cri.ContainerStatus;

/**
 * Sorts instances newest first. The attempt number counts before the creation time, because the machine's clock may have been set back
 * between attempts.
 */
const newestFirst = (a: Instance, b: Instance): number => b.metadata.attempt - a.metadata.attempt || b.createdAt - a.createdAt;

/** Returns gRPC's message for a runtime whose socket can't be opened. */
export const dialProblem = (endpoint: string, reason: string): string =>
  `connection error: desc = "transport: Error while dialing: dial unix ${endpoint.replace('unix://', '')}: ${reason}"`;

/** A port stands in for the runtime's socket, so errors name `endpoint` instead. */
export function criClient(process: Process, port: number, endpoint: string): CriClient {
  const dial: Network['dial'] = (...target) =>
    process.network.dial(...target).catch((error: unknown) => {
      throw error instanceof NetworkError ? new RpcError('Unavailable', dialProblem(endpoint, error.message), { cause: error }) : error;
    });
  const rpc = createRpcClient({ ...process.network, dial }, process.clock, '127.0.0.1', port);
  const call = <T>(method: string, request: unknown, timeoutMs = RUNTIME_TIMEOUT_MS): Promise<T> =>
    rpc.call<T>(`Runtime/${method}`, request, { timeoutMs });
  const gather = async (labels: Record<string, string>): Promise<RuntimePod[]> => {
    const { sandboxes, containers: statuses } = await call<cri.PodStatuses>('ListPodStatuses', { labels });
    const pods = new Map<
      string,
      { uid: string; name: string; namespace: string; sandboxes: cri.PodSandboxStatus[]; containers: cri.ContainerStatus[] }
    >();
    const podOf = (uid: string, name: string, namespace: string) => {
      let pod = pods.get(uid);
      if (!pod) pods.set(uid, (pod = { uid, name, namespace, sandboxes: [], containers: [] }));
      return pod;
    };
    for (const sandbox of sandboxes) podOf(sandbox.metadata.uid, sandbox.metadata.name, sandbox.metadata.namespace).sandboxes.push(sandbox);
    for (const status of statuses) {
      const uid = status.labels[LABEL_POD_UID];
      if (uid) podOf(uid, status.labels[LABEL_POD_NAME] ?? '', status.labels[LABEL_POD_NAMESPACE] ?? '').containers.push(status);
    }
    for (const pod of pods.values()) {
      pod.sandboxes.sort(newestFirst);
      pod.containers.sort(newestFirst);
    }
    return [...pods.values()];
  };
  return {
    rpc,
    version: () => call('Version', {}),
    status: () => call('Status', {}),
    runPodSandbox: async (config) => (await call<cri.PodSandboxReference>('RunPodSandbox', { config })).podSandboxId,
    stopPodSandbox: (podSandboxId) => call('StopPodSandbox', { podSandboxId }),
    removePodSandbox: (podSandboxId) => call('RemovePodSandbox', { podSandboxId }),
    createContainer: async (podSandboxId, config) =>
      (await call<cri.ContainerReference>('CreateContainer', { podSandboxId, config })).containerId,
    startContainer: (containerId) => call('StartContainer', { containerId }),
    stopContainer: (containerId, timeoutSeconds) =>
      call('StopContainer', { containerId, timeoutSeconds }, RUNTIME_TIMEOUT_MS + timeoutSeconds * 1000),
    updateContainer: (request) => call('UpdateContainerResources', request),
    updatePodSandbox: (request) => call('UpdatePodSandboxResources', request),
    removeContainer: (containerId) => call('RemoveContainer', { containerId }),
    execSync: (containerId, command, timeoutSeconds, hook) =>
      call('ExecSync', { containerId, command, timeoutSeconds, hook }, RUNTIME_TIMEOUT_MS + timeoutSeconds * 1000),
    async exec(request) {
      const stream = await rpc.stream<cri.ExecMessage, cri.ExecRequest | cri.ExecMessage>(
        request.attach ? 'Runtime/Attach' : 'Runtime/Exec',
        { timeoutMs: Infinity },
      );
      await stream.send(request);
      return stream;
    },
    imageStatus: async (image) => (await rpc.call<{ image?: cri.Image }>('Image/ImageStatus', { image })).image,
    pullImage: async (image, definition) =>
      (
        await rpc.call<{ imageRef: string }>(
          'Image/PullImage',
          { image, ...(definition && { definition }) },
          { timeoutMs: PULL_TIMEOUT_MS },
        )
      ).imageRef,
    listImages: async () => (await rpc.call<{ images: cri.Image[] }>('Image/ListImages', {})).images,
    listStats: async () => (await call<{ stats: cri.ContainerStats[] }>('ListContainerStats', {})).stats,
    events: () => rpc.stream('Runtime/GetContainerEvents', { timeoutMs: Infinity }),
    pod: async (uid) => (await gather({ [LABEL_POD_UID]: uid }))[0],
    pods: () => gather({}),
    podUids: async () => new Set((await call<{ items: cri.PodSandbox[] }>('ListPodSandbox', {})).items.map((item) => item.metadata.uid)),
  };
}

/**
 * The types of the Container Runtime Interface (CRI v1), which the kubelet calls on containerd. The lab uses a loopback port instead of
 * unix:///run/containerd/containerd.sock.
 *
 * Unary methods: `Runtime/Version`, `Status`, `RunPodSandbox`, `StopPodSandbox`, `RemovePodSandbox`, `PodSandboxStatus`, `ListPodSandbox`,
 * `CreateContainer`, `StartContainer`, `StopContainer`, `RemoveContainer`, `ListContainers`, `ContainerStatus`, `ExecSync`,
 * `ContainerStats`, `ListContainerStats`; `Image/ListImages`, `ImageStatus`, `PullImage`, `RemoveImage`.
 * Streaming: `Runtime/GetContainerEvents`, `Runtime/Exec`, `Runtime/Attach`, `Runtime/PortForward`.
 */

/** The loopback port that the lab uses in place of the runtime's Unix socket. */
export type Port = 10010;

/** A sandbox is ready as long as its pause container runs. */
export type PodSandboxState = 'SANDBOX_READY' | 'SANDBOX_NOTREADY';

export type ContainerState = 'CONTAINER_CREATED' | 'CONTAINER_RUNNING' | 'CONTAINER_EXITED' | 'CONTAINER_UNKNOWN';

export interface PodSandboxMetadata {
  readonly name: string;
  readonly uid: string;
  readonly namespace: string;
  readonly attempt: number;
}

export interface PodSandboxConfig {
  readonly metadata: PodSandboxMetadata;
  /** The kernel parameters to set in the sandbox's namespaces, by name. */
  readonly sysctls?: Readonly<Record<string, string>>;
  readonly hostname: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
  /** Shares the machine's network namespace. */
  readonly hostNetwork: boolean;
  /** The pod's cgroup as a path, from a kubelet with the cgroupfs driver. Without it, the pod is in a systemd slice. */
  readonly cgroupParent?: string;
  readonly portMappings?: readonly PortMapping[];
  /** The memory limit of the pod's cgroup. Set only if every container has a memory limit. */
  readonly memoryLimitBytes?: number;
  /** All containers together have to stay within these pod-level limits. */
  readonly sharedLimits?: Limits;
  readonly sharedCpuRequestMillis?: number;
  /** The pod's QoS class, which decides the systemd slice that holds its cgroup. */
  readonly qosClass?: string;
  readonly dnsServers: readonly string[];
  readonly dnsSearches: readonly string[];
  readonly dnsOptions: readonly string[];
}

/** CPU and memory limits. 0 means no limit. */
export interface Limits {
  readonly cpuLimitMillis: number;
  readonly memoryLimitBytes: number;
}

/** Forwards a host port to the sandbox. */
export interface PortMapping {
  readonly protocol: 'TCP' | 'UDP' | 'SCTP';
  readonly containerPort: number;
  readonly hostPort: number;
  /** If empty, the port is bound on all of the machine's addresses. */
  readonly hostIp: string;
}

export interface PodSandbox {
  readonly id: string;
  readonly metadata: PodSandboxMetadata;
  readonly state: PodSandboxState;
  /** The wall-clock time in epoch milliseconds. */
  readonly createdAt: number;
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
}

export interface PodSandboxStatus extends PodSandbox {
  /** The pod's IP address. Empty with host networking. */
  readonly ip: string;
  readonly hostNetwork: boolean;
}

export interface ContainerMetadata {
  readonly name: string;
  readonly attempt: number;
}

/** Mounts a file or directory from the node into a container. */
export interface CriMount {
  readonly containerPath: string;
  readonly hostPath: string;
  readonly readOnly: boolean;
  /** Whether the mount is backed by a tmpfs. */
  readonly isInMemory?: boolean;
  /** The image to mount for an image volume, which has no `hostPath`. */
  readonly image?: { readonly reference: string; readonly subPath: string };
}

/** The settings for creating a container. CPU is in millicores and memory in bytes. A limit of 0 means none. */
export interface ContainerConfig {
  readonly metadata: ContainerMetadata;
  /** Image reference as resolved by PullImage. */
  readonly image: string;
  /** If empty, the image's entrypoint is used. */
  readonly command: readonly string[];
  readonly args: readonly string[];
  readonly workingDir: string;
  readonly env: readonly { readonly key: string; readonly value: string }[];
  readonly mounts: readonly CriMount[];
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
  /** Path of the log below the sandbox's log directory. */
  readonly logPath: string;
  readonly stdin: boolean;
  /** Closes stdin when the first attached client closes its input. */
  readonly stdinOnce?: boolean;
  readonly tty: boolean;
  readonly privileged: boolean;
  readonly security?: ContainerSecurity;
  readonly cpuRequestMillis: number;
  readonly oomScoreAdj?: number;
  readonly cpuLimitMillis: number;
  readonly memoryLimitBytes: number;
  /** Not in the real CRI: data that's passed through to the image's simulated program. Neither the kubelet nor the runtime reads it. */
  readonly imageData?: unknown;
}

/** `Runtime/UpdateContainerResources`: new limits for a running container, and the annotations that record them. */
export interface UpdateContainerRequest {
  readonly containerId: string;
  readonly cpuRequestMillis: number;
  readonly cpuLimitMillis: number;
  readonly memoryLimitBytes: number;
  readonly annotations: Readonly<Record<string, string>>;
}

/** `Runtime/UpdatePodSandboxResources`: new pod-level resources, and the annotations that record them. */
export interface UpdatePodSandboxRequest extends Pick<PodSandboxConfig, 'sharedLimits' | 'sharedCpuRequestMillis' | 'annotations'> {
  readonly podSandboxId: string;
}

/** Which processes a container sees: its own, its pod's, the machine's, or those of the container `targetId`. */
export type PidMode = 'CONTAINER' | 'POD' | 'NODE' | 'TARGET';

/** A container's LinuxContainerSecurityContext. Omitted fields use the image's or the runtime's default. */
export interface ContainerSecurity {
  readonly runAsUser?: number;
  readonly runAsGroup?: number;
  readonly supplementalGroups?: readonly number[];
  /** `Merge` adds the groups that the image's /etc/group gives the user. */
  readonly supplementalGroupsPolicy?: 'Merge' | 'Strict';
  readonly readOnlyRootFilesystem?: boolean;
  /** Capability names without the `CAP_` prefix, or `ALL`. */
  readonly addCapabilities?: readonly string[];
  readonly dropCapabilities?: readonly string[];
  readonly pidMode?: PidMode;
  readonly targetId?: string;
  readonly noNewPrivs?: boolean;
  readonly apparmor?: SecurityProfile;
  readonly seccomp?: SecurityProfile;
  /** In a user namespace, this is the node's ID for the container's root user. */
  readonly firstHostId?: number;
}

export interface SecurityProfile {
  /** `RuntimeDefault`, `Unconfined` or `Localhost`. */
  readonly profileType: string;
  /** An AppArmor profile's name, or a seccomp profile's path. */
  readonly localhostRef?: string;
}

/** The user that a container's first process started as. */
export interface ContainerUser {
  readonly uid: number;
  readonly gid: number;
  readonly supplementalGroups: readonly number[];
}

/** A container as `ListContainers` returns it. Times are in epoch milliseconds. */
export interface Container {
  readonly id: string;
  readonly podSandboxId: string;
  readonly metadata: ContainerMetadata;
  readonly image: string;
  /** The image's reference by digest. */
  readonly imageRef: string;
  readonly state: ContainerState;
  readonly createdAt: number;
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
}

export interface ContainerStatus extends Container {
  /** Wall-clock milliseconds, or 0 if the container hasn't started. */
  readonly startedAt: number;
  readonly finishedAt: number;
  readonly exitCode: number;
  /** `Completed`, `Error`, `OOMKilled`, `StartError` … */
  readonly reason: string;
  readonly message: string;
  /** What couldn't continue when the lab resumed. This field and `CONTAINER_RESUMED_EVENT`, which announces it, are the lab's own. */
  readonly resumeProblem?: string;
  readonly mounts: readonly CriMount[];
  /** Path of the log file on the machine. */
  readonly logPath: string;
  /** The user that the container runs as. Undefined until it has started. */
  readonly user?: ContainerUser;
}

/** One message of `Runtime/GetContainerEvents`; the time in wall milliseconds. */
export interface ContainerEvent {
  readonly type:
    | 'CONTAINER_CREATED_EVENT'
    | 'CONTAINER_STARTED_EVENT'
    | 'CONTAINER_STOPPED_EVENT'
    | 'CONTAINER_DELETED_EVENT'
    | 'CONTAINER_RESUMED_EVENT';
  readonly containerId: string;
  readonly podSandboxId: string;
  /** UID of the sandbox's pod (`podSandboxStatus.metadata.uid`); empty once the sandbox is removed. */
  readonly podUid: string;
  readonly createdAt: number;
}

/** The response to `Runtime/ListPodStatuses`, which saves listing the sandboxes and containers and then requesting each one's status. */
export interface PodStatuses {
  readonly sandboxes: readonly PodSandboxStatus[];
  readonly containers: readonly ContainerStatus[];
}

export interface Image {
  readonly id: string;
  readonly repoTags: readonly string[];
  readonly repoDigests: readonly string[];
  readonly sizeBytes: number;
  /** The user ID that the image runs as. 0 is root. */
  readonly uid: number;
  /**
   * The user name in the image's `USER`. Empty if `USER` is numeric or missing, and undefined if the lab doesn't know the real image's
   * user.
   */
  readonly username?: string;
  readonly annotations?: Readonly<Record<string, string>>;
}

/** How often and for how long a CPU limit has throttled a container. */
export interface CpuThrottling {
  readonly periods: number;
  readonly throttledPeriods: number;
  readonly throttledSeconds: number;
}

/** A container's total CPU time and current usage in bytes. */
export interface ContainerStats {
  readonly id: string;
  readonly metadata: ContainerMetadata;
  readonly labels: Readonly<Record<string, string>>;
  readonly timestampMs: number;
  readonly cpuUsageNanoseconds: number;
  /** The recent CPU usage, in billionths of a CPU. */
  readonly cpuUsageNanoCores?: number;
  /** What the container's processes have written to the disk. */
  readonly writtenBytes?: number;
  /** Set only for a container with a CPU limit. */
  readonly throttling?: CpuThrottling;
  readonly memoryWorkingSetBytes: number;
  readonly rootFsUsedBytes: number;
}

/** First message of the Exec and Attach streams. */
export interface ExecRequest {
  readonly containerId: string;
  readonly command: readonly string[];
  readonly stdin: boolean;
  readonly stdout: boolean;
  readonly stderr: boolean;
  readonly tty: boolean;
  /** Attach to the running main process instead of starting `command`. */
  readonly attach?: boolean;
}

/** The messages that follow an ExecRequest, in both directions. */
export type ExecMessage =
  | { readonly stdin: Uint8Array }
  | { readonly stdinEnd: true }
  | { readonly resize: { readonly columns: number; readonly rows: number } }
  | { readonly stdout: Uint8Array }
  | { readonly stderr: Uint8Array }
  | { readonly exitCode: number };

export interface VersionResponse {
  readonly version: string;
  readonly runtimeName: string;
  readonly runtimeVersion: string;
  readonly runtimeApiVersion: string;
}

export interface RuntimeCondition {
  readonly type: 'RuntimeReady' | 'NetworkReady';
  readonly status: boolean;
  readonly reason: string;
  readonly message: string;
}

/** The response to `Runtime/Status`, whose request is `{}`. */
export interface StatusResponse {
  readonly conditions: readonly RuntimeCondition[];
}

/** The response to `Runtime/RuntimeConfig`, whose request is `{}`. */
export interface RuntimeConfigResponse {
  readonly cgroupDriver: 'systemd' | 'cgroupfs';
}

export interface RunPodSandboxRequest {
  readonly config: PodSandboxConfig;
}

/**
 * The response to `Runtime/RunPodSandbox`. Also the request for `StopPodSandbox`, `RemovePodSandbox` and `PodSandboxStatus`, which returns
 * `{ status: PodSandboxStatus }`.
 */
export interface PodSandboxReference {
  readonly podSandboxId: string;
}

/** The request for `Runtime/ListPodSandbox`, which returns `{ items: PodSandbox[] }`. Omitted fields match everything. */
export interface PodSandboxFilter {
  readonly id?: string;
  readonly state?: PodSandboxState;
  readonly labels?: Readonly<Record<string, string>>;
}

export interface CreateContainerRequest {
  readonly podSandboxId: string;
  readonly config: ContainerConfig;
}

/**
 * The response to `CreateContainer`. Also the request for `StartContainer`, `RemoveContainer`, `ContainerStatus` (returns `{ status:
 * ContainerStatus }`) and `ContainerStats` (returns `{ stats: ContainerStats }`).
 */
export interface ContainerReference {
  readonly containerId: string;
}

/** `Runtime/StopContainer`: TERM, and KILL after `timeoutSeconds`. */
export interface StopContainerRequest extends ContainerReference {
  readonly timeoutSeconds: number;
}

/**
 * The request for `Runtime/ListContainers` (returns `{ containers: Container[] }`) and `ListContainerStats` (returns `{ stats:
 * ContainerStats[] }`).
 */
export interface ContainerFilter {
  readonly id?: string;
  readonly podSandboxId?: string;
  readonly state?: ContainerState;
  readonly labels?: Readonly<Record<string, string>>;
}

/** The request for `Runtime/ExecSync`. The call fails with `DeadlineExceeded` if the command times out, and a timeout of 0 means none. */
export interface ExecSyncRequest extends ContainerReference {
  readonly command: readonly string[];
  readonly timeoutSeconds: number;
  /** The lab's own field. After a resume, a request for the same hook continues its command. */
  readonly hook?: 'postStart' | 'preStop' | undefined;
}

export interface ExecSyncResponse {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
}

/**
 * The request for `Image/ImageStatus` (returns `{ image?: Image }`), `Image/PullImage` (returns `{ imageRef: string }`) and
 * `Image/RemoveImage`.
 */
export interface ImageRequest {
  readonly image: string;
  /** Not in the real CRI: for a pull from lab.local, the data of the ConfigMap that defines the image. */
  readonly definition?: Readonly<Record<string, string>>;
}

/**
 * The first message of the `Runtime/PortForward` stream. Later messages are `{ data: Uint8Array }`, and carry the bytes of one connection
 * into the sandbox's network namespace.
 */
export interface PortForwardRequest {
  readonly podSandboxId: string;
  readonly port: number;
}

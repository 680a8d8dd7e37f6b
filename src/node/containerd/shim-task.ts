/** One container inside its shim: its root file system, main process and log. task-sessions.ts serves its clients. */
import {
  cleanPath,
  MACHINE_PROCESSES,
  RootProgress,
  type Child,
  type Clock,
  type Kernel,
  type Mount,
  type Process,
  type RpcStream,
  type SavedLayer,
  type SavedProgress,
  type Program,
} from '#host';
import { RpcError } from '#host';
import { environmentOf, type Catalog, type ContainerSetup, type ResolvedImage } from '#containerd/oci';
import { baseName } from '#stdlib';
import { groupFiles, groupSettings, initFailure } from './control-group.ts';
import { userOf } from './container-user.ts';
import { openContainerLog, throttledOutput } from './container-log.ts';
import type { CriMount, ExecMessage, ExecRequest } from './cri-types.ts';
import { customImageOf, imageFiles, type ImageOrigin } from './image-origin.ts';
import { procMounts } from './proc-files.ts';
import {
  ExecError,
  findExecutable,
  generatedFile,
  hostMount,
  imageVolumes,
  LazyMount,
  MissingCommandError,
  sandboxMounts,
  type Executable,
} from './root-filesystem.ts';
import { startRefusal } from './refused-start.ts';
import { resuming, withOrphans } from './resumed-command.ts';
import { AttachedClients, runExec } from './task-sessions.ts';
import { createStreams, NO_STREAMS, pump } from './task-streams.ts';
import type { CreateTaskRequest, TaskState, TaskExecRequest, UpdateTaskRequest } from './task.ts';
import { confine } from './confinement.ts';

/** A task in a snapshot. Its layers are the root file system's, followed by those of the image's volumes. */
export interface SavedTask {
  readonly state: TaskState;
  readonly layers: readonly (SavedLayer | undefined)[];
  /** It's missing up to format 7. */
  readonly progress?: SavedProgress | undefined;
}

export interface ShimTask {
  readonly request: CreateTaskRequest;
  readonly progress: RootProgress;
  state(): TaskState;
  layers(): readonly unknown[];
  /** Starts the container's main process, and returns its PID. Throws RpcError with runc's message if the command can't start. */
  start(): number;
  update(resources: UpdateTaskRequest): void;
  kill(signal: 'TERM' | 'KILL' | 'STOP' | 'CONT' | 'HUP' | 'INT'): void;
  exec(request: TaskExecRequest, stream: RpcStream<ExecMessage, ExecMessage>): Promise<void>;
  attach(request: ExecRequest, stream: RpcStream<ExecMessage, ExecMessage>): Promise<void>;
}

const CREATE_FAILED =
  'failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: ';

/** The exit code after an OOM kill. It's reported even if the program exits before the signal arrives. */
const KILLED_EXIT_CODE = 137;
/** The baseline CPU and memory usage of a container whose image declares none. */
const DEFAULT_USAGE = { cpuMillis: 1, memoryBytes: 8 * 1024 ** 2 } as const;

function pidNamespaceOf({ containerId, sandboxId, security }: CreateTaskRequest): string {
  if (security?.pidMode === 'POD') return sandboxId;
  if (security?.pidMode === 'NODE') return MACHINE_PROCESSES;
  return security?.pidMode === 'TARGET' ? security.targetId! : containerId;
}

const setupMounts = (kernel: Kernel, setup: ContainerSetup | undefined): Mount[] =>
  Object.entries(setup?.files ?? {}).map(([path, text]) => new LazyMount(kernel, generatedFile(path, 0o444, text), undefined));

function environmentFor(request: CreateTaskRequest, resolved: ResolvedImage, home: string): Record<string, string> {
  const ofImage: Record<string, string> = environmentOf(resolved);
  // The variables are in the order in which containerd and runc add them.
  return {
    ...('PATH' in ofImage && { PATH: ofImage['PATH'] }),
    HOSTNAME: request.hostname,
    ...(request.tty && { TERM: 'xterm' }),
    ...ofImage,
    ...request.env,
    HOME: request.env['HOME'] ?? ofImage['HOME'] ?? home,
  };
}

const createdState = (containerId: string): TaskState => ({
  containerId,
  pid: 0,
  state: 'created',
  exitCode: 0,
  startedAt: 0,
  exitedAt: 0,
});

export interface TaskContext {
  readonly process: Process;
  readonly kernel: Kernel;
  readonly catalog: Catalog;
  /** Network namespace of the sandbox. */
  readonly namespace: string;
  /** Whether the task belongs to a pod, whose sandbox is a pause container. One that `ctr run` starts is its own sandbox. */
  readonly isInPod?: boolean;
  readonly onChange: (state: TaskState) => void;
}

/**
 * Converts a CRI mount to a host path mount or an image volume. Throws RpcError if an image volume's subPath isn't a directory of the
 * image.
 */
function mountOf({ catalog, kernel, process }: TaskContext, mount: CriMount, { volumeOrigins }: CreateTaskRequest): Mount {
  if (!mount.image) return hostMount(kernel, mount);
  const { reference, subPath } = mount.image;
  const files = imageFiles(
    kernel,
    catalog,
    catalog.resolve(reference, process.crypto, customImageOf(kernel.root, volumeOrigins?.[reference])),
  );
  const source = cleanPath(`/${subPath}`);
  const kind = files.stat(source)?.kind;
  if (kind === 'directory') return { path: mount.containerPath, files, source, readOnly: true };
  const reason = kind ? 'only directory subpath is supported' : 'no such file or directory';
  throw new RpcError(
    'Unknown',
    `failed to mount image volume: ImageVolumeMountFailed: failed to ensure image subpath "${subPath}" in "${reference}": ${reason}`,
  );
}

/**
 * Returns the control plane component that a container counts as if it runs a program such as etcd from a hostPath volume, whatever its
 * image is.
 */
const mountedComponent = ({ machineName = '' }: Executable, namespace: string): string | undefined =>
  namespace === 'host' && /^(?:etcd$|kube-)/.test(machineName) ? machineName : undefined;

function resolveImage({ catalog, kernel, process, namespace }: TaskContext, reference: string, origin?: ImageOrigin): ResolvedImage {
  const resolved = catalog.resolve(reference, process.crypto, customImageOf(kernel.root, origin));
  const { inPodNetwork } = resolved.image;
  return inPodNetwork && namespace !== 'host' ? { ...resolved, image: inPodNetwork } : resolved;
}

/** Creates a task, or resumes a saved one. If the saved task was running, its command continues with the files that it had written. */
export function createTask(context: TaskContext, request: CreateTaskRequest, saved?: SavedTask): ShimTask {
  const { process, kernel, namespace, onChange } = context;
  const clock: Clock = process.clock;
  const resolved = resolveImage(context, request.image, request.origin);
  const base = imageFiles(kernel, context.catalog, resolved);
  const setup = resolved.image.setUpContainer?.(request);
  const { security = {} } = request;
  const { credentials, home, capabilities } = userOf(base, resolved.image.uid ?? 0, security, request.privileged, resolved.image.gid);
  const volumes = security.readOnlyRootFilesystem
    ? imageVolumes(kernel, base, resolved.image.volumes ?? [], request.mounts, saved?.layers.slice(1))
    : [];
  const root = kernel.overlay(
    base,
    [
      ...volumes,
      ...procMounts(kernel, request, () => groupFiles(kernel, controlGroup)),
      ...sandboxMounts(kernel, request, request.mounts),
      ...setupMounts(kernel, setup),
      ...request.mounts.map((mount) => mountOf(context, mount, request)),
    ],
    { readOnly: security.readOnlyRootFilesystem === true, name: request.containerId, layer: saved?.layers[0] },
  );
  const env = environmentFor(request, resolved, home);
  let child: Child | undefined;
  let wasKilled = false;
  const main = context.isInPod && request.containerId === request.sandboxId ? NO_STREAMS : createStreams(request, () => child);
  const attached = new AttachedClients(process, request, main);
  let state: TaskState = saved?.state ?? createdState(request.containerId);
  const report = (resumeProblem: string): void => {
    state = { ...state, resumeProblem };
    onChange(state);
  };
  const progress = new RootProgress(report, saved?.progress);
  const mainProgress = progress.child('main');
  // The kubelet repeats its request to stop after a resume, but a script that is handling the signal mustn't get it twice.
  const hasStopSignal = progress.get('isStopping') === true && mainProgress.has('trapped TERM');
  const onOutOfMemory = (message?: string): void => void (state = { ...state, isOutOfMemory: true, message });
  let controlGroup = groupSettings(kernel, request, onOutOfMemory);
  const update = (resources: UpdateTaskRequest): void => {
    controlGroup = groupSettings(kernel, { ...request, ...resources }, onOutOfMemory);
    kernel.usage.configure(controlGroup);
  };
  const spawnOptions = {
    credentials,
    boundingCapabilities: capabilities,
    pidNamespace: pidNamespaceOf(request),
    hostname: request.hostname,
    env,
    cwd: request.cwd,
    namespace,
    ...confine(kernel.root, root, credentials.uid, request),
  };

  const executableOf = (argv: readonly string[], isMain: boolean, variables = env, cwd = request.cwd): Executable => {
    try {
      return findExecutable(root, resolved, argv, variables, cwd, process.machineProgram);
    } catch (error) {
      const program = error instanceof MissingCommandError ? setup?.missingCommand(argv[0]!, isMain) : undefined;
      if (!program) throw error;
      return { program, argv };
    }
  };

  const mainProgram = ({ program }: Executable): Program => {
    if (state.state !== 'running') return program;
    if (!saved?.progress) return resuming(program, root, state);
    return withOrphans(program, progress, (argv, variables, cwd) => executableOf(argv, false, variables, cwd));
  };

  const start = (): number => {
    const failure = initFailure(request.memoryLimitBytes);
    if (failure) throw new RpcError('Unknown', failure);
    const refusal = state.state === 'running' ? undefined : startRefusal(kernel.root, base, request);
    if (refusal) throw new RpcError('Unknown', `${CREATE_FAILED}${refusal}: unknown`);
    let executable;
    try {
      executable = executableOf(progress.get('argv') ?? request.argv, true);
      // Remember a script's interpreter, because the script's file may be gone at a resume.
      if (executable.argv !== request.argv) progress.remember('argv', executable.argv);
    } catch (error) {
      if (error instanceof ExecError) throw new RpcError('Unknown', `${CREATE_FAILED}${error.message}: unknown`);
      throw error;
    }
    const log = request.logPath ? openContainerLog(process, request.logPath) : undefined;
    const pumps = main.outputs.map(([name, { reader }]) => {
      const lines = log?.stream(name, progress);
      return pump(
        throttledOutput(reader, clock, () => child?.state !== 'dead'),
        (chunk) => {
          lines?.write(chunk);
          attached.write(name, chunk);
        },
      ).then(() => lines?.end());
    });
    const { isSystem = false, networkDaemon, usage = DEFAULT_USAGE } = resolved.image;
    const isDaemon = request.argv[0] === networkDaemon;
    const component = networkDaemon && !isDaemon ? undefined : (resolved.image.component ?? mountedComponent(executable, namespace));
    child = process.spawn(mainProgram(executable), {
      controlGroup,
      baseUsage: { cpuMillis: usage.cpuMillis, memoryBytes: Math.min(usage.memoryBytes, controlGroup.memoryLimitBytes || Infinity) },
      command: executable.argv[0]!,
      name: baseName(executable.argv[0]!),
      argv: executable.argv.slice(1),
      ...spawnOptions,
      ...(setup && { env: { ...env, ...setup.mainEnv } }),
      ...main.stdio,
      ...(component && { component, containerId: request.containerId }),
      ...(isDaemon && namespace === 'host' && capabilities.includes('NET_ADMIN') && { privileged: true }),
      isSystem,
      progress: mainProgress,
      checkpointKey: `container/${request.containerId}`,
    });
    const { pid } = child;
    const user = { uid: credentials.uid, gid: credentials.gid, supplementalGroups: credentials.groups };
    state = { ...state, pid, state: 'running', startedAt: state.startedAt || clock.wallMs(), user };
    onChange(state);
    void child.exit.then(async (status) => {
      // Kill the container's remaining processes, because none may outlive the main one.
      for (const member of kernel.usage.readGroup(controlGroup.name)?.pids ?? []) kernel.signal(member, 'KILL');
      root.discard();
      for (const { files } of volumes) files.discard();
      for (const [, { writer }] of main.outputs) writer.close();
      await Promise.all(pumps);
      state = { ...state, state: 'stopped', exitCode: state.isOutOfMemory ? KILLED_EXIT_CODE : status.code, exitedAt: clock.wallMs() };
      // If this cluster is autosaved, force a save before the exit is reported, so that a finished command isn't rerun after a resume.
      if (!wasKilled) process.checkpoint.noteWrite();
      onChange(state);
      attached.end();
    });
    return pid;
  };

  const exec: ShimTask['exec'] = (wanted, stream) =>
    runExec({ process, state, spawnOptions, controlGroup, progress, find: (argv) => executableOf(argv, false) }, wanted, stream);
  const attach: ShimTask['attach'] = (wanted, stream) => attached.serve(state, wanted, stream);
  const layers = (): unknown[] =>
    state.state === 'stopped' ? [] : [root, ...volumes.map(({ files }) => files)].map((each) => each.saveLayer());
  const resume = (): void => {
    try {
      start();
    } catch (error) {
      // Report a failed start instead of throwing. It can fail because the container has removed its own executable.
      if (!(error instanceof RpcError)) throw error;
      progress.report(`the container's command couldn't start again: ${error.message}`);
      root.discard();
      state = { ...state, state: 'stopped', exitCode: 128, exitedAt: clock.wallMs() };
    }
  };
  if (state.state === 'running') resume();
  const kill: ShimTask['kill'] = (signal) => {
    wasKilled = true;
    if (signal === 'TERM') progress.remember('isStopping', true);
    if (signal !== 'TERM' || !hasStopSignal) child?.kill(signal);
  };
  return { request, progress, layers, update, state: () => state, start, kill, exec, attach };
}

/** The sessions that clients open in a running container: `exec` starts a command there, and `attach` joins the main process's streams. */
import { RpcError, type Child, type Process, type RootProgress, type RpcStream, type SpawnOptions } from '#host';
import { baseName } from '#stdlib';
import type { ExecMessage, ExecRequest } from './cri-types.ts';
import { idFrom } from './records.ts';
import { ExecError, type Executable } from './root-filesystem.ts';
import { createStreams, pump, takeInput } from './task-streams.ts';
import type { CreateTaskRequest, TaskExecRequest, TaskState } from './task.ts';

type Stream = RpcStream<ExecMessage, ExecMessage>;
type Listener = (stream: 'stdout' | 'stderr', chunk: Uint8Array) => void;

/** A task as it is when a command starts in it. */
interface ExecTarget {
  readonly process: Process;
  readonly state: TaskState;
  /** What all of the container's processes share. */
  readonly spawnOptions: Partial<SpawnOptions> & { readonly env: Record<string, string> };
  readonly controlGroup: NonNullable<SpawnOptions['controlGroup']>;
  readonly progress: RootProgress;
  /** Throws ExecError if the container has no such command. */
  find(argv: readonly string[]): Executable;
}

const execFailed = (id: string, message: string): string =>
  `failed to exec in container: failed to start exec "${id}": OCI runtime exec failed: exec failed: unable to start container process: ${message}: unknown`;

/** How long a command with a terminal waits for the client's window size before it starts. */
const SIZE_WAIT_MS = 100;

export async function runExec(task: ExecTarget, wanted: TaskExecRequest, stream: Stream): Promise<void> {
  const { process, state, spawnOptions, controlGroup, progress } = task;
  const { env } = spawnOptions;
  if (state.state !== 'running')
    throw new RpcError(
      'FailedPrecondition',
      `failed to exec in container: failed to load task: no running task found: task ${state.containerId} not found: not found`,
    );
  let executable;
  try {
    executable = task.find(wanted.command);
  } catch (error) {
    if (error instanceof ExecError) throw new RpcError('Unknown', execFailed(idFrom(process.random.bytes(32)), error.message));
    throw error;
  }
  const { stdio, pty, input, outputs } = createStreams(wanted, () => started);
  let onSize = (): void => undefined;
  const sized = pty && Promise.race([new Promise<void>((resolve) => (onSize = resolve)), process.clock.sleep(SIZE_WAIT_MS)]);
  const { program } = executable;
  const started: Child = process.spawn(sized ? (own) => sized.then(own.yield).then(() => program(own)) : program, {
    ...spawnOptions,
    controlGroup,
    env: wanted.tty ? { ...env, TERM: 'xterm' } : env,
    isUser: wanted.isUser === true,
    progress: wanted.hook && progress.child(wanted.hook),
    name: baseName(executable.argv[0]!),
    argv: executable.argv.slice(1),
    ...stdio,
  });
  const pumps = outputs.map(([name, { reader }]) =>
    pump(reader, (chunk) => stream.send(name === 'stdout' ? { stdout: chunk } : { stderr: chunk })),
  );
  // A disconnect kills the command, but the end of input doesn't.
  takeInput(stream, async (message) => {
    if ('stdin' in message) await input?.write(message.stdin);
    else if ('stdinEnd' in message) input?.close();
    else if ('resize' in message) pty?.resize(message.resize);
    onSize();
  }).then(
    () => input?.close(),
    () => {
      pty?.hangUp();
      started.kill('KILL');
    },
  );
  const status = await started.exit;
  for (const [, { writer }] of outputs) writer.close();
  await Promise.all(pumps);
  await stream.send({ exitCode: status.code });
}

/** The clients that are attached to a task's main process. */
export class AttachedClients {
  readonly #listeners = new Set<Listener>();
  readonly #ends: (() => void)[] = [];

  constructor(
    private readonly process: Process,
    private readonly request: CreateTaskRequest,
    private readonly main: Pick<ReturnType<typeof createStreams>, 'input' | 'pty'>,
  ) {}

  write(name: 'stdout' | 'stderr', chunk: Uint8Array): void {
    for (const listener of this.#listeners) listener(name, chunk);
  }

  /** Call this when the container has exited. */
  end(): void {
    for (const end of this.#ends.splice(0)) end();
  }

  /** Resolves when the container has exited or the client has left. */
  async serve(state: TaskState, wanted: ExecRequest, stream: Stream): Promise<void> {
    const { process, request, main } = this;
    if (state.state !== 'running')
      throw new RpcError(
        'FailedPrecondition',
        `container is in ${state.state === 'created' ? 'CONTAINER_CREATED' : 'CONTAINER_EXITED'} state`,
      );
    const listener: Listener = (name, chunk) => {
      if (name === 'stdout' ? wanted.stdout : wanted.stderr)
        stream.send(name === 'stdout' ? { stdout: chunk } : { stderr: chunk }).catch(() => this.#listeners.delete(listener));
    };
    this.#listeners.add(listener);
    const ended = new Promise<void>((resolve) => this.#ends.push(resolve));
    let detach: () => void = () => undefined;
    const detached = new Promise<void>((resolve) => (detach = resolve));
    const gone = takeInput(stream, async (message) => {
      if ('stdin' in message && wanted.stdin) await main.input?.write(message.stdin);
      else if ('resize' in message) main.pty?.resize(message.resize);
      else if (!('stdinEnd' in message) || !wanted.stdin) return;
      // The end of input detaches the client. With stdinOnce and no TTY, it closes the container's stdin instead, and output keeps flowing.
      else if (request.stdinOnce && !wanted.tty) main.input?.close();
      else detach();
    });
    // If the client only closes its sending side, wait for the container to exit. If it disconnects, return right away.
    const left = gone.then(
      () => ended,
      (error: unknown) => process.telemetry.log('info', `attach ended: ${String(error)}`),
    );
    await Promise.race([ended, left, detached]);
    this.#listeners.delete(listener);
  }
}

/**
 * containerd-shim-runc-v2, one per sandbox. It's the parent of the containers and a child of systemd, so containers outlive containerd. It
 * serves the task API on a loopback port, which it prints to stdout.
 */
import {
  NetworkError,
  RpcError,
  serveRpc,
  type Connection,
  type Kernel,
  type Process,
  type Program,
  type RpcService,
  type RpcStream,
} from '#host';
import type { Catalog } from '#containerd/oci';
import type { ExecMessage, ExecRequest } from './cri-types.ts';
import type { ShimTask } from './shim-task.ts';
import { ShimTasks } from './shim-tasks.ts';
import type {
  CreateTaskRequest,
  KillTaskRequest,
  StartTaskResponse,
  TaskPortForward,
  TaskReference,
  TaskState,
  UpdateTaskRequest,
} from './task.ts';

const NOT_CONNECTED = 1;

/**
 * Returns a program that relays one port-forward connection. It runs as a separate process in the sandbox's network namespace, as socat
 * would.
 */
function forwarder(port: number, stream: RpcStream<{ data: Uint8Array }, { data: Uint8Array }>): Program {
  return async (process) => {
    let connection: Connection;
    try {
      connection = await process.network.dial('127.0.0.1', port, { timeoutMs: 5_000 });
    } catch (error) {
      if (error instanceof NetworkError) return NOT_CONNECTED;
      throw error;
    }
    const encoder = new TextEncoder();
    const out = async (): Promise<void> => {
      for (let message = await connection.receive(); message !== undefined; message = await connection.receive())
        if (typeof message === 'string' || message instanceof Uint8Array)
          await stream.send({ data: typeof message === 'string' ? encoder.encode(message) : message });
    };
    const into = async (): Promise<void> => {
      for (let message = await stream.receive(); message !== undefined; message = await stream.receive())
        await connection.send(message.data);
      connection.close();
    };
    // When either side closes, close the other.
    into().catch(() => connection.reset());
    await out().catch(() => stream.cancel());
    stream.end();
    return 0;
  };
}

interface ShimParts {
  readonly process: Process;
  readonly kernel: Kernel;
  readonly catalog: Catalog;
  readonly namespace: string;
  readonly shutDown: () => void;
}

async function shimService({ process, kernel, catalog, namespace, shutDown }: ShimParts): Promise<RpcService> {
  const watchers = new Set<(state: TaskState) => void>();
  const taskOf = (containerId: string): ShimTask => {
    const task = tasks.get(containerId);
    if (!task) throw new RpcError('NotFound', `task ${containerId}: not found`);
    return task;
  };
  const tasks = new ShimTasks({
    process,
    kernel,
    catalog,
    namespace,
    isInPod: true,
    onChange(state: TaskState) {
      for (const emit of watchers) emit(state);
    },
  });
  await tasks.resume();
  return {
    unary: {
      'Task/Create': async (request: CreateTaskRequest) => {
        tasks.create(request);
        return {};
      },
      'Task/Start': async ({ containerId }: TaskReference): Promise<StartTaskResponse> => ({ pid: taskOf(containerId).start() }),
      'Task/Kill': async ({ containerId, signal }: KillTaskRequest) => {
        taskOf(containerId).kill(signal);
        return {};
      },
      'Task/Update': async (request: UpdateTaskRequest) => {
        tasks.update(taskOf(request.containerId), request);
        return {};
      },
      'Task/Delete': async ({ containerId }: TaskReference) => {
        tasks.delete(containerId);
        return {};
      },
      'Task/State': async () => ({ tasks: [...tasks.values()].map((task) => task.state()) }),
      'Task/Shutdown': async () => {
        for (const task of tasks.values()) task.kill('KILL');
        process.clock.after(0, shutDown);
        return {};
      },
    },
    streaming: {
      'Task/Events': async (stream: RpcStream<never, TaskState>) => {
        const emit = (state: TaskState): void => {
          stream.send(state).catch(() => watchers.delete(emit));
        };
        watchers.add(emit);
        for (const task of tasks.values()) emit(task.state());
        try {
          while ((await stream.receive()) !== undefined);
        } finally {
          watchers.delete(emit);
        }
      },
      'Task/Exec': async (stream: RpcStream<ExecRequest & ExecMessage, ExecMessage>) => {
        const request = await stream.receive();
        if (!request) throw new RpcError('InvalidArgument', 'the first message says what to execute');
        const task = taskOf(request.containerId);
        await (request.attach ? task.attach(request, stream as never) : task.exec(request, stream as never));
      },
      'Task/PortForward': async (stream: RpcStream<TaskPortForward, never>) => {
        const request = await stream.receive();
        if (!request) throw new RpcError('InvalidArgument', 'the first message names the port');
        const child = process.spawn(forwarder(request.port, stream as never), { name: 'socat', namespace });
        const status = await child.exit;
        if (status.code === NOT_CONNECTED)
          throw new RpcError(
            'Unknown',
            `failed to execute portforward in network namespace "/var/run/netns/${namespace}": failed to connect to localhost:${request.port} inside namespace "${namespace}", IPv4: dial tcp4 127.0.0.1:${request.port}: connect: connection refused IPv6 dial tcp6: address localhost: no suitable address found `,
          );
      },
    },
  };
}

/** The shim's program; argv: `-namespace k8s.io -id <sandbox> -netns <network namespace>`. */
export function shim(catalog: Catalog): Program {
  return async (process) => {
    const { kernel } = process;
    if (!kernel) throw new Error('containerd-shim-runc-v2 needs a privileged process');
    const socket = { argv: process.argv, port: 0 };
    Object.assign(
      socket,
      process.checkpoint.keep('socket', () => socket),
    );
    // Restore a resumed shim's original arguments, so that `ps` shows them.
    if (process.checkpoint.isResumed) void process.exec(() => Promise.resolve(0), { name: process.name, argv: socket.argv });
    const namespace = socket.argv[socket.argv.indexOf('-netns') + 1]!;
    let shutDown: () => void = () => undefined;
    const done = new Promise<void>((resolve) => (shutDown = resolve));
    // Ignore these signals, so a hangup or shutdown doesn't kill the containers before the runtime stops them.
    process.onSignal('TERM', () => undefined);
    process.onSignal('HUP', () => undefined);
    const service = await shimService({ process, kernel, catalog, namespace, shutDown: () => shutDown() });
    const listener = await process.network.listen(socket.port, { address: '127.0.0.1' }, (connection) => serveRpc(connection, service));
    socket.port = listener.port;
    await process.stdout.write(`${listener.port}\n`);
    process.stdout.close();
    await done;
    return 0;
  };
}

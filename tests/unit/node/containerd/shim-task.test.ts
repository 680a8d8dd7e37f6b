import { describe, expect, it } from 'vitest';
import type { cri } from '#contracts';
import { MACHINE_PROCESSES, NO_CHECKPOINT, type Program, type RpcStream, type SpawnOptions } from '#host';
import type { CatalogImage } from '#images';
import { executableText } from '#shell';
import { createTask, type TaskContext } from '../../../../src/node/containerd/shim-task.ts';
import type { CreateTaskRequest } from '../../../../src/node/containerd/task.ts';
import { app, catalogWith, outputOf, rootProcess, taskRequest, typed } from './app.ts';

const MIB = 1024 ** 2;

/** Creates a task. `image` changes the image `app`, or is the program that the task runs. */
async function taskOf(more: Partial<CreateTaskRequest> = {}, image: Partial<CatalogImage> | Program = {}, namespace = 'host') {
  const bench = await rootProcess();
  const { process, kernel, simulation, files } = bench;
  const states: string[] = [];
  const spawned: SpawnOptions[] = [];
  if (namespace !== 'host') kernel.namespaces.create(namespace, '10.244.1.2');
  const context: TaskContext = {
    process: {
      ...process,
      spawn: (program, options) => (spawned.push(options), process.spawn(program, options)),
      machineProgram: () => async () => 0,
    },
    kernel,
    namespace,
    onChange: ({ state }) => void states.push(state),
    catalog: catalogWith(typeof image === 'function' ? { programs: { ...app.programs, '/bin/wait': image } } : image),
  };
  const task = createTask(context, taskRequest(more));
  /** Connects a client. It sends `messages` and then stays connected, unless the last one is an Error or undefined. */
  const connect = async (
    method: 'exec' | 'attach',
    wanted: Partial<cri.ExecRequest>,
    ...messages: (cri.ExecMessage | Error | undefined)[]
  ) => {
    const sent: cri.ExecMessage[] = [];
    const receive = async () => {
      await process.clock.sleep(1);
      if (messages.length === 0) return new Promise(() => undefined);
      const next = messages.shift();
      if (next instanceof Error) throw next;
      return next;
    };
    const stream = { receive, send: async (message: cri.ExecMessage) => void sent.push(message) } as RpcStream<
      cri.ExecMessage,
      cri.ExecMessage
    >;
    let isDone = false;
    void task[method]({ containerId: 'c', command: [], stdin: true, stdout: true, stderr: true, tty: false, ...wanted }, stream).then(
      () => (isDone = true),
    );
    await simulation.run(200);
    return () => ({ ...outputOf(sent), isDone });
  };
  const log = () => files.readText('/logs/0.log').replace(/^\S+ /gm, '');
  return {
    ...bench,
    context,
    task,
    states,
    spawned,
    connect,
    log,
    start: () => (task.start(), simulation.run(10)),
    report: () => JSON.parse(log().slice('stdout P '.length)),
  };
}

describe('the main process', () => {
  it('has its output logged and its states reported', async () => {
    const { task, start, log, states, process } = await taskOf({ argv: ['exit', '3'] });
    const nowMs = process.clock.wallMs();
    await start();
    expect([log(), states, task.layers()]).toEqual(['stdout F out\nstderr P err\n', ['running', 'stopped'], []]);
    expect(task.state()).toMatchObject({ exitCode: 3, startedAt: nowMs, exitedAt: nowMs, user: { uid: 0, gid: 0 } });
  });

  it.each([
    [false, {}],
    [true, { TERM: 'xterm' }],
  ])("gets the request's arguments, variables and user (TTY: %s)", async (tty, terminal) => {
    const { start, report } = await taskOf(
      { argv: ['report', 'x'], env: { B: 'pod' }, cwd: '/data', tty, security: { runAsUser: 4242 } },
      { env: { A: 'image', B: 'image' } },
    );
    await start();
    expect(report()).toMatchObject({ argv: ['x'], cwd: '/data', hostname: 'pod', credentials: { uid: 4242 }, isPrivileged: false });
    expect(report().env).toEqual({ PATH: expect.any(String), HOSTNAME: 'pod', A: 'image', B: 'pod', HOME: '/', ...terminal });
  });

  it.each<[string, Partial<CreateTaskRequest>]>([
    ['container init was OOM-killed', { memoryLimitBytes: MIB }],
    ['during container init: invalid environment variable', { env: { A: '\0' } }],
    ['during container init: exec: "none"', { argv: ['none'] }],
  ])('fails to start with: %s', async (message, more) => expect((await taskOf(more)).task.start).toThrow(message));

  it('takes the other processes with it when it exits', async () => {
    const { task, start, connect, simulation } = await taskOf();
    await start();
    const session = await connect('exec', { command: ['stubborn'] });
    task.kill('TERM');
    await simulation.run(10);
    expect([task.state().exitCode, session().exitCode]).toEqual([0, 137]);
  });

  it('is killed when it exceeds its updated memory limit', async () => {
    const { task, start, simulation } = await taskOf({}, async ({ clock, holdMemory }) => {
      await clock.sleep(100);
      holdMemory(64 * MIB);
      await clock.sleep(100);
      return 0;
    });
    await start();
    task.update({ containerId: 'c', cpuRequestMillis: 0, cpuLimitMillis: 0, memoryLimitBytes: 32 * MIB });
    await simulation.run(1_000);
    expect(task.state()).toMatchObject({ state: 'stopped', exitCode: 137, isOutOfMemory: true });
  });

  it.each([
    [undefined, 'c'],
    ['POD', 's'],
    ['NODE', MACHINE_PROCESSES],
    ['TARGET', 't'],
  ] as const)('with the PID mode %s joins the namespace %s', async (pidMode, pidNamespace) => {
    const { start, spawned } = await taskOf({ security: { pidMode, targetId: 't' } });
    await start();
    expect(spawned).toMatchObject([{ pidNamespace, isSystem: false, baseUsage: { memoryBytes: 8 * MIB } }]);
  });

  const DAEMON = { component: 'flannel', networkDaemon: 'wait' };
  const ETCD = { files: { '/bin/etcd': { content: executableText('machine/etcd'), mode: 0o755 } } };

  it.each<[string, string, Partial<CatalogImage>, string, string[], string | undefined, boolean]>([
    ['a network daemon with NET_ADMIN', 'wait', DAEMON, 'host', ['NET_ADMIN'], 'flannel', true],
    ['a network daemon without NET_ADMIN', 'wait', DAEMON, 'host', [], 'flannel', false],
    ['a network daemon in the pod network', 'wait', DAEMON, 'pod', ['NET_ADMIN'], 'flannel', false],
    ["a network daemon's init container", 'report', DAEMON, 'host', ['NET_ADMIN'], undefined, false],
    ["the machine's etcd", 'etcd', ETCD, 'host', [], 'etcd', false],
    ["the machine's etcd in the pod network", 'etcd', ETCD, 'pod', [], undefined, false],
    ["an image's variant for the pod network", 'wait', { component: 'etcd', inPodNetwork: app }, 'pod', [], undefined, false],
  ])('of %s gets the right component and privileges', async (_title, command, image, namespace, addCapabilities, component, privileged) => {
    const { start, spawned } = await taskOf({ argv: [command], security: { addCapabilities } }, image, namespace);
    await start();
    expect([spawned[0]!.component, spawned[0]!.privileged]).toEqual([component, privileged]);
  });
});

describe('the root file system', () => {
  const rootOf = async (more: Partial<CreateTaskRequest>, image: Partial<CatalogImage> = {}) => {
    const { start, spawned } = await taskOf(more, image);
    await start();
    return spawned[0]!.files!;
  };
  const imageVolume = (subPath: string) => ({
    mounts: [{ containerPath: '/v', hostPath: '', readOnly: false, image: { reference: 'app', subPath } }],
  });

  it("may be read-only, except for the image's volumes", async () => {
    const root = await rootOf({ security: { readOnlyRootFilesystem: true } }, { volumes: ['/data'] });
    root.write('/data/new', 'new');
    expect([root.list('/data'), root.readText('/etc/hostname')]).toEqual([['new', 'seed'], 'pod\n']);
    expect(() => root.write('/new', '')).toThrow(/read-only/i);
  });

  it("mounts an image's directory read-only", async () => {
    const root = await rootOf(imageVolume('data'));
    expect(root.readText('/v/seed')).toBe('seed');
    expect(() => root.write('/v/new', '')).toThrow(/read-only/i);
    await expect(rootOf(imageVolume('data/seed'))).rejects.toThrow('only directory subpath is supported');
    await expect(rootOf(imageVolume('none'))).rejects.toThrow('no such file or directory');
  });

  it("gets an image's extra files, variables and fallback commands", async () => {
    const missingCommand =
      (_command: string, isMain: boolean): Program =>
      async ({ env, files, stdout }) => {
        await stdout.write(`${isMain} ${env['MAIN']} ${files.readText('/extra')}\n`);
        return isMain ? new Promise(() => undefined) : 0;
      };
    const { start, log, connect } = await taskOf(
      { argv: ['none'] },
      { setUpContainer: () => ({ files: { '/extra': () => 'extra' }, mainEnv: { MAIN: 'set' }, missingCommand }) },
    );
    await start();
    expect([log(), (await connect('exec', { command: ['none'] }))().stdout]).toEqual([
      'stdout F true set extra\n',
      'false undefined extra\n',
    ]);
  });
});

describe('exec', () => {
  it.each<[string, Partial<cri.ExecRequest>, (cri.ExecMessage | Error | undefined)[], object]>([
    ['returns both streams and the exit code', { command: ['exit', '4'] }, [], { stdout: 'out\n', stderr: 'err', exitCode: 4 }],
    ['passes input on until it ends', { command: ['cat'] }, [typed('a'), { stdinEnd: true }], { stdout: 'a', exitCode: 0 }],
    ['ends the input when the client closes its side', { command: ['cat'] }, [typed('a'), undefined], { stdout: 'a', exitCode: 0 }],
    ['gives no input without stdin', { command: ['cat'], stdin: false }, [], { stdout: '', exitCode: 0 }],
    ['kills the command when the client disconnects', { command: ['stubborn'] }, [new Error('reset')], { exitCode: 137 }],
    [
      'waits for the window size',
      { command: ['report'], tty: true },
      [{ resize: { columns: 99, rows: 9 } }],
      { stdout: expect.stringMatching(/"TERM":"xterm".*"columns":99/) },
    ],
    ['starts without a window size after a while', { command: ['exit', '0'], tty: true }, [], { stdout: 'out\r\nerr', stderr: '' }],
    ['interrupts the command on Ctrl+C', { command: ['wait'], tty: true }, [typed(''), typed(''), typed('\x03')], { exitCode: 130 }],
  ])('%s', async (_title, wanted, messages, expected) => {
    const { start, connect } = await taskOf();
    await start();
    expect((await connect('exec', wanted, ...messages))()).toMatchObject(expected);
  });
});

describe('attach', () => {
  const END = { stdinEnd: true } as const;

  it.each<
    [string, Partial<CreateTaskRequest>, Partial<cri.ExecRequest>, (cri.ExecMessage | Error | undefined)[], [string, boolean, string]]
  >([
    ['detaches at the end of input', {}, {}, [typed('a'), END], ['a', true, 'running']],
    ['closes stdin instead with stdinOnce', { stdinOnce: true }, {}, [typed('a'), END], ['a', true, 'stopped']],
    ['detaches from a terminal even with stdinOnce', { stdinOnce: true, tty: true }, { tty: true }, [END], ['', true, 'running']],
    ["ignores the input of a client that hasn't asked for stdin", {}, { stdin: false }, [typed('a'), END], ['', false, 'running']],
    ["sends no output that the client hasn't asked for", {}, { stdout: false }, [typed('a')], ['', false, 'running']],
    ['stays when the client only closes its side', {}, {}, [undefined], ['', false, 'running']],
    ['returns when the client disconnects', {}, {}, [new Error('reset')], ['', true, 'running']],
  ])('%s', async (_title, more, wanted, messages, expected) => {
    const { task, start, connect } = await taskOf({ argv: ['cat'], stdin: true, ...more });
    await start();
    const { stdout, isDone } = (await connect('attach', wanted, ...messages))();
    expect([stdout, isDone, task.state().state]).toEqual(expected);
  });

  it('resizes the terminal, and sends nothing to a client that has detached', async () => {
    const { start, connect, spawned } = await taskOf({ argv: ['cat'], stdin: true, tty: true });
    await start();
    const first = await connect('attach', { tty: true }, { resize: { columns: 99, rows: 9 } }, END);
    const second = await connect('attach', { tty: true }, typed('a'));
    expect([spawned[0]!.terminal?.columns, first().stdout, second().stdout]).toEqual([99, '', 'a']);
  });

  it('needs a running container, as exec does', async () => {
    const { task, start } = await taskOf({ argv: ['report'] });
    const request = [{ command: ['report'] }, {}] as [never, never];
    await expect(task.attach(...request)).rejects.toThrow('container is in CONTAINER_CREATED state');
    await start();
    await expect(task.attach(...request)).rejects.toThrow('container is in CONTAINER_EXITED state');
    await expect(task.exec(...request)).rejects.toThrow('no running task found');
  });
});

it("marks a resumed task as exited with 128 if its command can't start", async () => {
  const { context, task } = await taskOf();
  const resumed = createTask(context, taskRequest({ argv: ['none'] }), { state: { ...task.state(), state: 'running' }, layers: [] });
  expect(resumed.state()).toMatchObject({ state: 'stopped', exitCode: 128 });
  expect(resumed.state().resumeProblem).toContain("the container's command couldn't start again: ");
});

it.each([
  ['forces a save if the process exits by itself', 'report', 1],
  ['forces no save if the process is killed', 'wait', 0],
])('%s', async (_title, command, expected) => {
  const { context, simulation } = await taskOf();
  let saves = 0;
  const process = { ...context.process, checkpoint: { ...NO_CHECKPOINT, noteWrite: () => void saves++ } };
  const task = createTask({ ...context, process }, taskRequest({ argv: [command] }));
  task.start();
  await simulation.run(10);
  task.kill('KILL');
  await simulation.run(10);
  expect([task.state().state, saves]).toEqual(['stopped', expected]);
});

it('frees the writable layer when the container exits', async () => {
  const { task, start, spawned, kernel, simulation } = await taskOf();
  await start();
  spawned[0]!.files!.write('/file', 'content');
  expect(kernel.layerBytes('c')).toBeGreaterThan(0);
  task.kill('KILL');
  await simulation.run(10);
  expect(kernel.layerBytes('c')).toBe(0);
});

it("marks only a user's exec as the user's process, and reports a missing command as runc does", async () => {
  const { task, start, connect, spawned } = await taskOf();
  await start();
  for (const more of [{}, { isUser: true }]) await connect('exec', { command: ['report'], ...more });
  expect(spawned.slice(1).map(({ isUser }) => isUser)).toEqual([false, true]);
  await expect(task.exec({ command: ['none'] } as never, {} as never)).rejects.toThrow(
    'OCI runtime exec failed: exec failed: unable to start container process: exec: "none"',
  );
});

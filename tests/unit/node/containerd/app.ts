/** A tiny image, and shortcuts for running it through the CRI or as a single task. */
import { inspectSandboxes } from '#containerd';
import type { cri } from '#contracts';
import type { Process, Program } from '#host';
import { createCatalog, pause, type CatalogImage } from '#images';
import type { CreateTaskRequest } from '../../../../src/node/containerd/task.ts';
import { createTestSimulation } from '../../create-test-simulation.ts';
import { containerConfig, createBench, sandboxConfig } from './machine.ts';

const report: Program = async ({ argv, env, cwd, hostname, credentials, stdout, kernel, terminal }) => {
  await stdout.write(
    JSON.stringify({ argv, env, cwd, hostname, credentials, isPrivileged: kernel !== undefined, columns: terminal?.columns }),
  );
  return 0;
};
const waitFor =
  (code?: number): Program =>
  (process) =>
    new Promise((exit) => process.onSignal('TERM', () => code !== undefined && exit(code)));

export const app: CatalogImage = {
  repository: 'docker.io/library/app',
  releases: [
    { version: '1', tags: ['1', 'latest'] },
    { version: '2', tags: ['2'] },
  ],
  sizeBytes: 100_000_000,
  cmd: ['wait'],
  files: { '/data/seed': 'seed' },
  programs: {
    '/bin/report': report,
    '/bin/wait': waitFor(0),
    '/bin/stubborn': waitFor(),
    /** Writes to both streams, and exits with its argument. */
    '/bin/exit': async ({ argv, stdout, stderr }) => {
      await stdout.write('out\n');
      await stderr.write('err');
      return Number(argv[0]);
    },
    '/bin/cat': async ({ argv: [path], files, stdin, stdout }) => {
      if (path) await stdout.write(files.readText(path));
      else for (let chunk = await stdin.read(); chunk; chunk = await stdin.read()) await stdout.write(chunk);
      return 0;
    },
  },
};

export const catalogWith = (more: Partial<CatalogImage> = {}) => createCatalog([{ ...app, ...more }]);

export const taskRequest = (more: Partial<CreateTaskRequest> = {}): CreateTaskRequest => ({
  containerId: 'c',
  sandboxId: 's',
  name: 'app',
  image: 'app',
  argv: ['wait'],
  env: {},
  cwd: '/',
  mounts: [],
  hostname: 'pod',
  resolvConf: '',
  privileged: false,
  memoryLimitBytes: 0,
  stdin: false,
  tty: false,
  logPath: '/logs/0.log',
  ...more,
});

/** A privileged process on an otherwise empty machine. */
export async function rootProcess() {
  const simulation = createTestSimulation('runtime');
  const machine = await simulation.powerOn({ name: 'worker-1', address: '10.0.0.20', zone: 'a' });
  const started = new Promise<Process>((resolve) =>
    machine.spawn((own) => (resolve(own), new Promise(() => undefined)), { name: 'test', component: 'test', privileged: true }),
  );
  const settle = <T>(promise: Promise<T>): Promise<T> => simulation.settle(promise, 60_000, 'the answer');
  return { simulation, machine, settle, process: await settle(started), kernel: machine.kernel, files: machine.files };
}

/** Merges the messages of an exec or attach stream. */
export function outputOf(messages: readonly cri.ExecMessage[]) {
  const output = { stdout: '', stderr: '', exitCode: undefined as number | undefined };
  for (const message of messages) {
    if ('stdout' in message) output.stdout += new TextDecoder().decode(message.stdout);
    if ('stderr' in message) output.stderr += new TextDecoder().decode(message.stderr);
    if ('exitCode' in message) output.exitCode = message.exitCode;
  }
  return output;
}

export const typed = (text: string): cri.ExecMessage => ({ stdin: new TextEncoder().encode(text) });

/** containerd with the image `app` pulled. `more` changes that image. */
export async function appBench(more: Partial<CatalogImage> = {}) {
  const bench = await createBench([pause, { ...app, ...more }]);
  const { simulation, machine, call } = bench;
  await call('Image/PullImage', { image: 'app' });
  const sandbox = async (name = 'web', config: Partial<cri.PodSandboxConfig> = {}) =>
    (await call<cri.PodSandboxReference>('Runtime/RunPodSandbox', { config: sandboxConfig(name, config) })).podSandboxId;
  const create = async (podSandboxId: string, config: Partial<cri.ContainerConfig> = {}) =>
    (await call<cri.ContainerReference>('Runtime/CreateContainer', { podSandboxId, config: containerConfig('app', 'app', config) }))
      .containerId;
  /** Opens a stream and sends these messages. `received` fills as the simulation runs, and `done` settles when the stream ends. */
  const open = async <T = cri.ExecMessage>(method: string, ...messages: object[]) => {
    const stream = await simulation.settle(bench.cri.stream<T, object>(method, { timeoutMs: Infinity }), 1_000, method);
    const received: T[] = [];
    const read = async (): Promise<void> => {
      for (const message of messages) await stream.send(message);
      for (let message = await stream.receive(); message; message = await stream.receive()) received.push(message);
    };
    const done = read().then(
      () => 'ended',
      (error: Error) => error.message,
    );
    await simulation.run(10);
    return { stream, received, done: () => simulation.settle(done, 5_000, method) };
  };
  return {
    simulation,
    machine,
    call,
    sandbox,
    create,
    open,
    async run(podSandboxId: string, config: Partial<cri.ContainerConfig> = {}): Promise<string> {
      const containerId = await create(podSandboxId, config);
      await call('Runtime/StartContainer', { containerId });
      await simulation.run(10);
      return containerId;
    },
    status: async (containerId: string) => (await call<{ status: cri.ContainerStatus }>('Runtime/ContainerStatus', { containerId })).status,
    sandboxStatus: async (podSandboxId: string) =>
      (await call<{ status: cri.PodSandboxStatus }>('Runtime/PodSandboxStatus', { podSandboxId })).status,
    processes: (name: string) => machine.kernel.processes().filter((each) => each.name === name),
    journal: () => machine.recorder.journal('containerd').map(({ message }) => message),
    inspect: () => inspectSandboxes(bench.process),
    /** Kills containerd, and starts it with this config.toml. */
    async restart(configuration = ''): Promise<void> {
      machine.signal('containerd', 'KILL');
      machine.files.makeDirectory('/etc/containerd', { recursive: true });
      machine.files.write('/etc/containerd/config.toml', configuration);
      await simulation.run(10);
      await bench.start();
    },
  };
}

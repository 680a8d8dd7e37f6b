/** ctr, containerd's own client. It lists objects, pulls, imports and removes images, and runs a container in the foreground. */
import { formatReference, parseReference } from '#containerd/oci';
import type { containerd, cri } from '#contracts';
import { createRpcClient, forwardInput, readAll, readIfFile, RpcError, withFlags, type Process, type Program, type RpcClient } from '#host';
import { CONTAINERD_VERSION } from '#releases';
import { resolvePath } from '#shell';
import { declareFlags, errorMessage, FlagError, formatTable, ignoreFailure, parseFlags, type FlagNames, type Flags } from '#stdlib';

/** The loopback port that the lab uses instead of the runtime's Unix socket (`WellKnownPorts.cri`). */
export const CRI_PORT = 10010;
const KUBERNETES = 'k8s.io';
const MEDIA_TYPE = 'application/vnd.oci.image.index.v1+json';

interface Invocation {
  readonly process: Process;
  readonly runtime: RpcClient;
  readonly namespace: string;
  readonly flags: Flags;
}

interface Command {
  /** Matches the command's name and its aliases, such as `images ls` and `i list`. */
  readonly words: RegExp;
  readonly flags?: FlagNames;
  /** Resolves to the output, or to an exit code. */
  readonly run: (invocation: Invocation) => Promise<string | number> | string;
}

const listing = ({ flags }: Invocation, headings: string, rows: readonly (readonly string[])[]): string =>
  flags.on('quiet') ? rows.map(([name]) => `${name}\n`).join('') : formatTable([headings.split(' '), ...rows], { minWidth: 4, padding: 4 });

async function listImages(invocation: Invocation): Promise<string> {
  const { runtime, namespace } = invocation;
  const { images } = await runtime.call<{ images: cri.Image[] }>('Native/Image/ListImages', { namespace });
  const rows = images.flatMap(({ repoTags, id, sizeBytes }) =>
    repoTags.map((tag) => [tag, MEDIA_TYPE, id, `${(sizeBytes / 2 ** 20).toFixed(1)} MiB`]),
  );
  return listing(invocation, 'REF TYPE DIGEST SIZE', rows);
}

const listContainers =
  (headings: string, rowOf: (container: cri.Container) => string[]): Command['run'] =>
  async (invocation) => {
    if (invocation.namespace !== KUBERNETES) return listing(invocation, headings, []);
    const { containers } = await invocation.runtime.call<{ containers: cri.Container[] }>('Runtime/ListContainers', {});
    return listing(invocation, headings, containers.map(rowOf));
  };

async function pullImage({ runtime, namespace, flags }: Invocation): Promise<string> {
  const [image] = flags.args;
  if (!image) throw new FlagError('please provide an image reference to pull');
  if (!/^[^/]+[.:][^/]+\/.+:.+/.test(image))
    throw new FlagError(`failed to resolve reference "${image}": ctr needs the registry and the tag, as in docker.io/library/nginx:latest`);
  const { imageRef } = await runtime.call<{ imageRef: string }>('Native/Image/PullImage', { namespace, image }, { timeoutMs: Infinity });
  return `${image}\tsaved\n${MEDIA_TYPE} ${imageRef}\nCompleted pull from OCI Registry (${image})\n`;
}

async function removeImages({ process, runtime, namespace, flags }: Invocation): Promise<number> {
  for (const image of flags.args) {
    const status = await runtime.call<{ image?: cri.Image }>('Native/Image/ImageStatus', { namespace, image });
    if (!status.image) throw new RpcError('NotFound', `image "${image}": not found`);
    await runtime.call('Native/Image/RemoveImage', { namespace, image });
    await process.stdout.write(`${image}\n`);
  }
  return 0;
}

/** Imports a file that the lab's `docker save` wrote, or standard input. */
async function importImages({ process, runtime, namespace, flags }: Invocation): Promise<string> {
  const [path] = flags.args;
  if (!path) throw new FlagError('please provide an image to import');
  const text = path === '-' ? await readAll(process.stdin) : readIfFile(process.files, resolvePath(process.cwd, path));
  if (text === undefined) throw new FlagError(`open ${path}: no such file or directory`);
  let images: readonly { readonly image: string }[];
  try {
    images = (JSON.parse(text) as typeof images).map((each) => ({ ...each, image: formatReference(parseReference(each.image)) }));
  } catch (error) {
    throw new FlagError(`unrecognized image format: ${errorMessage(error)}`);
  }
  for (const each of images) await runtime.call('Native/Image/ImportImage', { ...each, namespace }, { timeoutMs: Infinity });
  return images.map(({ image }) => `${image}\tsaved\n`).join('');
}

/** Reads a value of --mount, such as `type=bind,src=/etc,dst=/host,options=rbind:ro`. */
function mountOf({ files, cwd }: Process, text: string): cri.CriMount {
  const fields = new Map(text.split(',').map((field) => [field.split('=')[0]!, field.split('=').slice(1).join('=')]));
  const unknown = [...fields.keys()].find((key) => !/^(type|src|source|dst|destination|options)$/.test(key));
  if (unknown !== undefined) throw new FlagError(`mount option "${unknown}" not supported`);
  const source = fields.get('src') ?? fields.get('source');
  const containerPath = fields.get('dst') ?? fields.get('destination');
  const options = fields.get('options')?.split(':') ?? [];
  if (
    fields.get('type') !== 'bind' ||
    !source ||
    !containerPath?.startsWith('/') ||
    !options.every((each) => /^(r?bind|ro|rw)$/.test(each))
  )
    throw new FlagError("the lab's ctr has only bind mounts, as in --mount type=bind,src=/etc,dst=/host,options=rbind:ro");
  const hostPath = resolvePath(cwd, source);
  if (!files.stat(hostPath)) throw new FlagError(`error mounting "${hostPath}" to rootfs at "${containerPath}": no such file or directory`);
  return { hostPath, containerPath, readOnly: options.includes('ro') };
}

async function runContainer({ process, runtime, namespace, flags }: Invocation): Promise<number> {
  const [image, name, ...argv] = flags.args;
  if (!image || !name) throw new FlagError(`${image ? 'container id' : 'image ref'} must be provided`);
  if (flags.on('detach')) throw new FlagError("the lab's ctr runs containers only in the foreground");
  const mounts = flags.list('mount').map((text) => mountOf(process, text));
  if (!flags.on('rm') || !flags.on('net-host'))
    await process.stderr.write("(The lab's ctr always runs a container with --rm and --net-host.)\n");
  const request = { namespace, name, image, argv, mounts, privileged: flags.on('privileged'), tty: flags.on('tty') };
  return runInForeground(process, runtime, flags.list('env'), request);
}

/** Runs a container, and resolves to its exit code. Each of `variables` has the form NAME=VALUE. */
export async function runInForeground(
  process: Process,
  runtime: RpcClient,
  variables: readonly string[],
  request: Omit<containerd.NativeRunRequest, 'env' | 'stdin'>,
): Promise<number> {
  const env = Object.fromEntries(variables.map((pair) => [pair.split('=')[0]!, pair.split('=').slice(1).join('=')]));
  // Connect a terminal's input only with --tty. Otherwise the container would swallow the lines that were pasted after this command.
  const input = { tty: request.tty, stdin: request.tty || !process.stdin.terminal };
  const stream = await runtime.stream<cri.ExecMessage, containerd.NativeRunRequest | containerd.NativeInput>('Native/Run', {
    timeoutMs: Infinity,
  });
  await stream.send({ ...request, env, ...input });
  const stopInput = forwardInput(process, input, (message) => stream.send(message));
  // Let the container clean up. If this process died instead, containerd would kill it.
  process.onSignal('TERM', () => void ignoreFailure(stream.send({ signal: 'TERM' }), 'the loop below reports a broken stream'));
  try {
    for (let message = await stream.receive(); message; message = await stream.receive()) {
      if ('stdout' in message) await process.stdout.write(message.stdout);
      else if ('stderr' in message) await process.stderr.write(message.stderr);
      else if ('exitCode' in message) return message.exitCode;
    }
    return 1;
  } finally {
    stopInput();
    process.onSignal('TERM', undefined);
  }
}

const QUIET: FlagNames = { bool: 'quiet,q' };
const COMMANDS: readonly Command[] = [
  { words: /^version$/, run: () => `Client:\n  Version:  ${CONTAINERD_VERSION}\nServer:\n  Version:  ${CONTAINERD_VERSION}\n` },
  {
    words: /^(ns|namespaces?)( ls| list)?$/,
    flags: QUIET,
    run: (invocation) =>
      listing(invocation, 'NAME LABELS', [
        ['default', ''],
        [KUBERNETES, ''],
      ]),
  },
  {
    words: /^(c|containers?)( ls| list)?$/,
    flags: QUIET,
    run: listContainers('CONTAINER IMAGE RUNTIME', ({ id, image }) => [id, image, 'io.containerd.runc.v2']),
  },
  {
    words: /^(t|tasks?)( ls| list)?$/,
    flags: QUIET,
    run: listContainers('TASK STATUS', ({ id, state }) => [id, state.replace('CONTAINER_', '')]),
  },
  { words: /^(i|images?)( ls| list)?$/, flags: QUIET, run: listImages },
  { words: /^(i|images?) pull$/, run: pullImage },
  { words: /^(i|images?) (rm|remove|del|delete)$/, run: removeImages },
  { words: /^(i|images?) import$/, run: importImages },
  { words: /^run$/, flags: { bool: 'rm net-host privileged tty,t detach,d', array: 'env mount' }, run: runContainer },
];

/** ctr's global flags. `--address` is ignored, because ctr always connects to this machine's runtime. */
const FLAGS = { bool: 'debug', string: 'address,a namespace,n' } as const;

export const ctr: Program = withFlags(FLAGS, { dialect: 'go', keepsUnknown: true }, async (process, global) => {
  const { args } = global;
  const length = args[0] === 'run' ? 1 : 2;
  const command = COMMANDS.find(({ words }) => words.test(args.slice(0, length).join(' ')));
  const runtime = createRpcClient(process.network, process.clock, '127.0.0.1', CRI_PORT);
  try {
    if (!command)
      throw new FlagError(
        `the lab's ctr doesn't support "${args.join(' ')}"; it can list objects, pull, import and remove images, and run containers`,
      );
    const flags = parseFlags(args.slice(length), [FLAGS, command.flags ?? {}].flatMap(declareFlags), { dialect: 'go' });
    const namespace = flags.get('namespace') ?? global.get('namespace') ?? process.env['CONTAINERD_NAMESPACE'] ?? 'default';
    const result = await command.run({ process, runtime, namespace, flags });
    if (typeof result === 'number') return result;
    await process.stdout.write(result);
    return 0;
  } catch (error) {
    if (!(error instanceof RpcError || error instanceof FlagError)) throw error;
    const isDown = error instanceof RpcError && error.code === 'Unavailable';
    await process.stderr.write(`ctr: ${isDown ? 'cannot access socket /run/containerd/containerd.sock: ' : ''}${error.message}\n`);
    return 1;
  } finally {
    runtime.close();
  }
});

/** `kubectl cp` copies files to and from a container by running tar in it. */
import { discardWriter, createPipe, NetworkError, readerOf, type ByteReader, type ByteWriter, type Process } from '#host';
import { archiveOf, baseName, directoryName, entriesOf, joinPath, resolvePath, treeOf } from '#shell';
import type { Pod } from '#api';
import { defineFlag } from '../common-flags.ts';
import type { Command, Invocation } from '../command.ts';
import { CommandError, RemoteExitError, UsageError } from '../errors.ts';
import { containerOf, podOf } from '../pods.ts';
import type { Session } from '../session.ts';
import { runRemote } from './exec.ts';

interface FileSpec {
  readonly pod: string;
  readonly namespace: string;
  readonly path: string;
}

/** Parses `[namespace/]pod:path` or a local path. */
function parseFileSpec(session: Session, text: string): FileSpec {
  const colon = text.indexOf(':');
  if (colon < 0) return { pod: '', namespace: '', path: text };
  if (colon === 0) throw new CommandError('filespec must match the canonical format: [[namespace/]pod:]file/path');
  const place = text.slice(0, colon).split('/');
  if (place.length > 2) throw new CommandError('filespec must match the canonical format: [[namespace/]pod:]file/path');
  return { pod: place.at(-1)!, namespace: place.length === 2 ? place[0]! : session.namespace, path: text.slice(colon + 1) };
}

/** Runs commands, such as tar, in the container that files are copied from or to. */
class Container {
  constructor(
    private readonly session: Session,
    private readonly pod: Pod,
    private readonly name: string,
  ) {}

  /** Runs a command in the container, and returns its exit code and standard output. */
  async run(
    command: readonly string[],
    input?: Uint8Array,
    stderr = this.session.process.stderr,
  ): Promise<{ code: number; bytes: Uint8Array }> {
    const chunks: Uint8Array[] = [];
    const encoder = new TextEncoder();
    const stdout: ByteWriter = {
      write: (chunk) => Promise.resolve(void chunks.push(typeof chunk === 'string' ? encoder.encode(chunk) : chunk)),
      close: () => undefined,
    };
    const stdin: ByteReader = input ? readerOf(input) : createPipe().reader;
    const process: Process = Object.create(this.session.process, {
      stdin: { value: stdin },
      stdout: { value: stdout },
      stderr: { value: stderr },
    }) as Process;
    const query: [string, string][] = [
      ...command.map((part): [string, string] => ['command', part]),
      ['container', this.name],
      ...(input ? [['stdin', 'true'] as [string, string]] : []),
      ['stderr', 'true'],
      ['stdout', 'true'],
    ];
    const path = `/api/v1/namespaces/${this.pod.metadata.namespace ?? ''}/pods/${this.pod.metadata.name}/exec`;
    const code = await runRemote({ ...this.session, client: this.session.client, process }, path, query, {
      stdin: input !== undefined,
      tty: false,
    });
    const bytes = new Uint8Array(chunks.reduce((sum, chunk) => sum + chunk.length, 0));
    let at = 0;
    for (const chunk of chunks) {
      bytes.set(chunk, at);
      at += chunk.length;
    }
    return { code, bytes };
  }

  /** Like `run`, but throws RemoteExitError if the command fails. */
  async runOrThrow(command: readonly string[], input?: Uint8Array): Promise<Uint8Array> {
    const { code, bytes } = await this.run(command, input);
    if (code !== 0) throw new RemoteExitError(`command terminated with exit code ${code}`, code);
    return bytes;
  }
}

async function upload({ session, flags }: Invocation, container: Container, from: string, to: string): Promise<void> {
  const { files, cwd } = session.process;
  const source = resolvePath(cwd, from);
  if (!files.stat(source)) throw new CommandError(`${from} doesn't exist in local filesystem`);
  const isDirectory = (await container.run(['test', '-d', to], undefined, discardWriter)).code === 0;
  const target = isDirectory ? joinPath(to, baseName(source)) : to.replace(/(.)\/$/, '$1');
  const directory = directoryName(target);
  await container.runOrThrow(
    [
      'tar',
      ...(flags.on('no-preserve') ? ['--no-same-permissions', '--no-same-owner'] : []),
      '-xmf',
      '-',
      ...(target.includes('/') ? ['-C', directory] : []),
    ],
    archiveOf(treeOf(files, source, baseName(target))),
  );
}

/** Retries after a network error, up to `times` times. */
async function retried<T>(times: number, action: () => Promise<T>): Promise<T> {
  for (let left = times; ; left--) {
    try {
      return await action();
    } catch (error) {
      if (!(error instanceof NetworkError) || left <= 0) throw error;
    }
  }
}

async function download({ session, flags }: Invocation, container: Container, from: string, to: string): Promise<void> {
  const { files, cwd } = session.process;
  const archive = await retried(flags.number('retries'), () => container.runOrThrow(['tar', 'cf', '-', from]));
  const prefix = from.replace(/^\/+/, '').replace(/\/+$/, '');
  const given = resolvePath(cwd, to);
  const root = files.stat(given)?.kind === 'directory' ? joinPath(given, baseName(prefix)) : given;
  for await (const { name, kind, content, mode, target } of entriesOf(readerOf(archive))) {
    const path = resolvePath(root, name.slice(prefix.length).replace(/^\/+/, '') || '.');
    if (path !== root && !path.startsWith(`${root}/`)) {
      await session.err(`warning: file "${name}" is outside target destination, skipping\n`);
      continue;
    }
    if (kind === 'link') await session.err(`warning: skipping symlink: "${path}" -> "${target}"\n`);
    else if (kind === 'directory') files.makeDirectory(path, { recursive: true });
    else {
      files.makeDirectory(directoryName(path), { recursive: true });
      files.write(path, content, { mode });
    }
  }
}

async function run(invocation: Invocation): Promise<void> {
  const { session, flags, args, path } = invocation;
  if (args.length !== 2) throw new UsageError('source and destination are required', path);
  const [from, to] = [parseFileSpec(session, args[0]!), parseFileSpec(session, args[1]!)];
  if (from.pod !== '' && to.pod !== '') throw new CommandError('one of src or dest must be a local file specification');
  if (from.pod === '' && to.pod === '') throw new CommandError('one of src or dest must be a remote file specification');
  if (from.path === '' || to.path === '') throw new CommandError('filepath can not be empty');
  const remote = from.pod ? from : to;
  const pod = await podOf({ ...session, client: session.client, namespace: remote.namespace }, remote.pod);
  const container = new Container(session, pod, await containerOf(session, pod, flags.text('container'), false));
  if (from.pod) await download(invocation, container, from.path, to.path);
  else await upload(invocation, container, from.path, to.path);
}

export const cp: Command = {
  name: 'cp',
  short: 'Transfer files between this machine and a container that has tar',
  group: 'Troubleshooting and Debugging Commands',
  usage: '<file-spec-src> <file-spec-dest> [options]',
  completes: 'files',
  flags: [
    defineFlag('container', 'string', 'The container to use, if the pod has several.', { short: 'c' }),
    defineFlag('no-preserve', 'bool', 'Give the copies in the container the default owner and mode.'),
    defineFlag('retries', 'int', 'How many times to try again if a download from the container fails.', { initial: '0' }),
  ],
  run,
};

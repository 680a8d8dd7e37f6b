/** `etcdctl snapshot save` streams one member's database into a file. `status` and `restore` delegate to etcdutl. */
import { FileError } from '#host';
import { resolvePath } from '#shell';
import { formatDuration } from '#stdlib';
import { CommandError, EXIT, type Command } from '../command.ts';
import { clientCaller, logLine } from '../failure.ts';
import { humanBytes } from '../printers/index.ts';

const save: Command = {
  name: 'snapshot save',
  usage: '<filename>',
  summary: "Back up one member's data to a file",
  async run({ args, client, endpoints, process, print, release }) {
    const [path] = args;
    if (path === undefined || args.length > 1) throw new CommandError('snapshot save expects one argument', EXIT.badArgs);
    if (endpoints.length !== 1)
      throw new CommandError(`snapshot must be requested to one selected node, not multiple [${endpoints.join(' ')}]`, EXIT.badArgs);
    const target = resolvePath(process.cwd, path);
    if (path === '' || process.files.stat(target)?.kind === 'directory') {
      const why = path === '' ? 'no such file or directory' : 'file exists';
      throw new CommandError(`could not rename ${path}.part to ${path} (rename ${path}.part ${path}: ${why})`, EXIT.interrupted);
    }
    const log = (fields: Record<string, string | number>): Promise<void> => process.stderr.write(logLine(process, 'info', fields));
    const part = `${target}.part`;
    try {
      process.files.write(part, '', { mode: 0o600 });
    } catch (error) {
      if (error instanceof FileError)
        throw new CommandError(`could not open ${path}.part (open ${path}.part: ${error.message})`, EXIT.interrupted);
      throw error;
    }
    await log({ caller: 'snapshot/v3_snapshot.go:65', msg: 'created temporary db file', path: `${path}.part` });
    await log({ logger: 'client', caller: clientCaller(process, 'maintenance.go:212'), msg: 'opened snapshot stream; downloading' });
    await log({ caller: 'snapshot/v3_snapshot.go:73', msg: 'fetching snapshot', endpoint: endpoints[0]! });
    const pieces: string[] = [];
    const isDetailed = release.has('etcdctlDetailedOutput');
    const startedMs = process.clock.monotonicMs();
    let version = '';
    for await (const chunk of client().snapshot()) {
      pieces.push(chunk.blob);
      version = chunk.version ?? '';
    }
    await log({ logger: 'client', caller: clientCaller(process, 'maintenance.go:220'), msg: 'completed snapshot read; closing' });
    process.files.write(part, pieces.join(''), { mode: 0o600 });
    const size = process.files.stat(part)!.sizeBytes;
    await log({
      caller: 'snapshot/v3_snapshot.go:88',
      msg: 'fetched snapshot',
      endpoint: endpoints[0]!,
      size: humanBytes(size),
      ...(isDetailed ? { took: formatDuration(process.clock.monotonicMs() - startedMs), 'etcd-version': version } : { took: 'now' }),
    });
    process.files.rename(part, target);
    await process.files.sync();
    await log({ caller: 'snapshot/v3_snapshot.go:97', msg: 'saved', path });
    await print(`Snapshot saved at ${path}`);
    if (isDetailed && version !== '') await print(`Server version ${version}`);
  },
};

const movedToEtcdutl = (verb: 'status' | 'restore', summary: string): Command => ({
  name: `snapshot ${verb}`,
  usage: '<filename> [options]',
  summary: `${summary} (deprecated)`,
  until: 'etcdctlOfflineCommandsRemoved',
  flags: [],
  async run({ args, process, run, flags }) {
    await process.stderr.write(`Deprecated: Use \`etcdutl snapshot ${verb}\` instead.\n\n`);
    return run(
      ['etcdutl', 'snapshot', verb, ...args, ...(flags.given('write-out') ? [`--write-out=${flags.text('write-out')}`] : [])],
      process.env,
    );
  },
});

/** Flags of `snapshot restore`, handed on to etcdutl. */
const RESTORE_FLAGS = [
  'bump-revision',
  'data-dir',
  'initial-advertise-peer-urls',
  'initial-cluster',
  'initial-cluster-token',
  'mark-compacted',
  'name',
  'skip-hash-check',
  'wal-dir',
] as const;
const SWITCHES: readonly string[] = ['mark-compacted', 'skip-hash-check'];

const restore: Command = {
  ...movedToEtcdutl('restore', 'Turn a backup into a new data directory'),
  flags: RESTORE_FLAGS.map((name) => ({
    name,
    type: SWITCHES.includes(name) ? 'bool' : 'string',
    initial: SWITCHES.includes(name) ? 'false' : '',
    usage: '',
  })),
  async run({ args, process, run, flags }) {
    await process.stderr.write('Deprecated: Use `etcdutl snapshot restore` instead.\n\n');
    // etcdutl 3.5 requires --data-dir, but an empty value means the default.
    const given = RESTORE_FLAGS.filter((name) => name === 'data-dir' || flags.given(name)).map((name) => `--${name}=${flags.text(name)}`);
    return run(['etcdutl', 'snapshot', 'restore', ...given, '--', ...args], process.env);
  },
};

export const snapshotCommands: readonly Command[] = [
  save,
  movedToEtcdutl('status', "Show a backup's hash, revision, key count and size"),
  restore,
];

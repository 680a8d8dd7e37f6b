/** etcdutl's commands and flags, with their help. */
import type { Release } from '#releases';
import { commandHelp, commandTree, dispatch, FlagError, parseFlags, unknownCommand, type FlagHelp, type Flags } from '#stdlib';

export const DEFAULT_PEER_URL = 'http://localhost:2380';

interface Command {
  readonly name: string;
  readonly summary: string;
  /** The arguments, as the usage line shows them. A group has none. */
  readonly usage?: string;
  readonly flags?: readonly FlagHelp[];
}

const RESTORE_FLAGS: readonly FlagHelp[] = [
  { name: 'bump-revision', type: 'uint', help: 'add this to the revision, so that clients never see it go backward' },
  { name: 'data-dir', type: 'string', help: 'the directory to create' },
  { name: 'initial-advertise-peer-urls', type: 'string', initial: DEFAULT_PEER_URL, help: 'where the other members will reach this one' },
  {
    name: 'initial-cluster',
    type: 'string',
    initial: `default=${DEFAULT_PEER_URL}`,
    help: 'all members of the restored cluster, as NAME=PEER_URL',
  },
  {
    name: 'initial-cluster-token',
    type: 'string',
    initial: 'etcd-cluster',
    help: "a word that all restored members share, and that goes into the cluster's ID",
  },
  { name: 'initial-memory-map-size', type: 'uint', help: 'how many bytes of the database to map at first (no effect in the lab)' },
  { name: 'mark-compacted', type: 'bool', help: 'make watchers list again; use it together with --bump-revision' },
  { name: 'name', type: 'string', initial: 'default', help: 'which member of --initial-cluster this one is' },
  { name: 'skip-hash-check', type: 'bool', help: 'accept a file whose checksum is missing or wrong' },
  { name: 'wal-dir', type: 'string', help: 'where the write-ahead log goes, if not into the data directory' },
];

const COMMANDS: readonly Command[] = [
  {
    name: 'defrag',
    summary: "Reclaim free space in a stopped member's data directory",
    usage: '',
    flags: [{ name: 'data-dir', type: 'string', help: "the member's data directory" }],
  },
  {
    name: 'hashkv',
    summary: 'Compute a checksum of the keys and revisions in a file',
    usage: '<filename>',
    flags: [{ name: 'rev', type: 'int', help: 'stop at this revision instead of the latest' }],
  },
  { name: 'snapshot', summary: 'Inspect or restore a backup' },
  { name: 'snapshot restore', summary: 'Turn a backup into a new data directory', usage: '<filename>', flags: RESTORE_FLAGS },
  { name: 'snapshot status', summary: "Show a backup's hash, revision, key count and size", usage: '<filename>' },
  { name: 'version', summary: 'Show which etcdutl release is installed', usage: '' },
];

const TIMEOUT_FLAG: FlagHelp = {
  name: 'timeout',
  type: 'duration',
  initial: '10s',
  help: "how long defrag waits for a running member's lock, or 0 for no limit",
};

const sharedFlags = (release: Release, name: string): FlagHelp[] => [
  ...(release.has('etcdutlLockTimeout') ? [TIMEOUT_FLAG] : []),
  { name: 'help', short: 'h', type: 'bool', help: `help for ${name}` },
  { name: 'write-out', short: 'w', type: 'string', initial: 'simple', help: 'print as simple, table, json or fields' },
];

interface CommandLine {
  /** The command's full name, such as `snapshot restore`. */
  readonly name: string;
  readonly flags: Flags;
  /** The text to print instead of running a command. */
  readonly help: string | undefined;
  readonly warning: string | undefined;
}

/** Throws FlagError for an unknown command or flag. */
export function readCommandLine(release: Release, argv: readonly string[]): CommandLine {
  const available = COMMANDS.filter(({ name }) => name !== 'hashkv' || release.has('etcdutlHashKv'));
  const everyFlag = [...sharedFlags(release, ''), ...available.flatMap(({ flags = [] }) => flags)];
  const { command, path, rest, unknown, warning } = dispatch(commandTree('etcdutl', available), argv, { flagsOf: () => everyFlag });
  if (unknown !== undefined) throw new FlagError(unknownCommand(path, unknown, command.commands));
  const { name = '', summary = '', usage, flags: own = [] } = command.entry ?? {};
  const specs = [...own, ...sharedFlags(release, command.name)];
  const flags = parseFlags(rest, specs);
  if (usage !== undefined && !flags.on('help')) return { name, flags, warning, help: undefined };
  const commands = command.commands.map((each) => ({ name: each.name, summary: each.entry!.summary }));
  const about = usage === undefined ? [] : [summary];
  return { name, flags, warning, help: commandHelp({ path, about, usage, commands, flags: specs, globalFlags: [] }) };
}

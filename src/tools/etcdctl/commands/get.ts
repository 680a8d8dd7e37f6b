/** `etcdctl get` reads a key, a range or a prefix. */
import type { etcd } from '#contracts';
import type { Flags } from '#stdlib';
import { CommandError, EXIT, prefixEnd, type Command } from '../command.ts';
import type { FlagSpec } from '../flags.ts';

export const GET_FLAGS: readonly FlagSpec[] = Object.freeze([
  {
    name: 'consistency',
    type: 'string',
    initial: 'l',
    usage: 'l (linearizable) needs a quorum and is current; s (serializable) asks one member and may be stale',
  },
  { name: 'count-only', initial: 'false', type: 'bool', usage: 'count the keys instead of fetching them (needs -w fields)' },
  {
    name: 'from-key',
    initial: 'false',
    type: 'bool',
    usage: 'read this key and all that sort after it',
  },
  { name: 'keys-only', initial: 'false', type: 'bool', usage: 'leave out the values' },
  { name: 'limit', initial: '0', type: 'int', usage: 'stop after this many keys, or 0 for all' },
  { name: 'max-create-rev', initial: '0', type: 'int', usage: 'skip keys created after this revision', since: 'etcdctlRevisionFilters' },
  { name: 'max-mod-rev', initial: '0', type: 'int', usage: 'skip keys last changed after this revision', since: 'etcdctlRevisionFilters' },
  { name: 'min-create-rev', initial: '0', type: 'int', usage: 'skip keys created before this revision', since: 'etcdctlRevisionFilters' },
  { name: 'min-mod-rev', initial: '0', type: 'int', usage: 'skip keys last changed before this revision', since: 'etcdctlRevisionFilters' },
  { name: 'order', type: 'string', initial: '', usage: 'sort direction: ASCEND (the default) or DESCEND' },
  { name: 'prefix', initial: 'false', type: 'bool', usage: 'read every key that starts with this one, such as /registry/pods/' },
  { name: 'print-value-only', initial: 'false', type: 'bool', usage: 'leave out the keys (for -w simple)' },
  { name: 'rev', initial: '0', type: 'int', usage: 'read the data as it was at this revision' },
  { name: 'sort-by', type: 'string', initial: '', usage: 'what to sort on: KEY, VALUE, VERSION, CREATE or MODIFY' },
] as const);

/** Returns the key range for the arguments and --prefix or --from-key. Throws CommandError. */
export function rangeOf(command: string, args: readonly string[], flags: Flags): { key: string; rangeEnd?: string } {
  const isPrefix = flags.on('prefix');
  const isFromKey = flags.on('from-key');
  if (isPrefix && isFromKey) throw new CommandError('`--prefix` and `--from-key` cannot be set at the same time, choose one', EXIT.badArgs);
  if (args.length === 0 || args.length > 2)
    throw new CommandError(`${command} command needs one argument as key and an optional argument as range_end`, EXIT.badArgs);
  const [key = '', rangeEnd] = args;
  if (rangeEnd !== undefined) {
    if (isPrefix || isFromKey)
      throw new CommandError('too many arguments, only accept one argument when `--prefix` or `--from-key` is set', EXIT.badArgs);
    return { key, rangeEnd };
  }
  // With --prefix or --from-key, an empty key means every key.
  if (isPrefix) return key === '' ? { key: '\0', rangeEnd: '\0' } : { key, rangeEnd: prefixEnd(key) };
  if (isFromKey) return { key: key === '' ? '\0' : key, rangeEnd: '\0' };
  return { key };
}

const TARGETS: Readonly<Record<string, NonNullable<etcd.RangeRequest['sortTarget']>>> = {
  CREATE: 'CREATE',
  KEY: 'KEY',
  MODIFY: 'MOD',
  VALUE: 'VALUE',
  VERSION: 'VERSION',
};

function sortOf(flags: Flags): Pick<etcd.RangeRequest, 'sortOrder' | 'sortTarget'> {
  const order = flags.text('order').toUpperCase();
  const by = flags.text('sort-by').toUpperCase();
  if (order !== '' && order !== 'ASCEND' && order !== 'DESCEND')
    throw new CommandError(`bad sort order ${flags.text('order')}`, EXIT.badFeature);
  const sortTarget = by === '' ? undefined : TARGETS[by];
  if (by !== '' && !sortTarget) throw new CommandError(`bad sort target ${flags.text('sort-by')}`, EXIT.badFeature);
  if (order === '' && !sortTarget) return {};
  return { sortOrder: order === '' ? (sortTarget === 'KEY' ? 'NONE' : 'ASCEND') : order, sortTarget: sortTarget ?? 'KEY' };
}

function revisionFilter(flags: Flags, kind: 'Create' | 'Mod'): Partial<etcd.RangeRequest> {
  const min = flags.number(`min-${kind.toLowerCase()}-rev`);
  const max = flags.number(`max-${kind.toLowerCase()}-rev`);
  if (max > 0 && min > max) throw new CommandError(`getMin${kind}Rev(=${min}) > getMax${kind}Rev(=${max})`, EXIT.badFeature);
  return min > 0 || max > 0 ? { [`min${kind}Revision`]: min, [`max${kind}Revision`]: max } : {};
}

export function getRequest(args: readonly string[], flags: Flags): etcd.RangeRequest {
  const consistency = flags.text('consistency');
  if (consistency !== 'l' && consistency !== 's')
    throw new CommandError(`unknown consistency flag ${JSON.stringify(consistency)}`, EXIT.badFeature);
  const range = rangeOf('get', args, flags);
  if (flags.on('keys-only') && flags.on('count-only'))
    throw new CommandError('`--keys-only` and `--count-only` cannot be set at the same time, choose one', EXIT.badArgs);
  return {
    ...range,
    ...sortOf(flags),
    ...revisionFilter(flags, 'Create'),
    ...revisionFilter(flags, 'Mod'),
    ...(flags.number('limit') > 0 && { limit: flags.number('limit') }),
    ...(flags.number('rev') > 0 && { revision: flags.number('rev') }),
    ...(consistency === 's' && { serializable: true }),
    ...(flags.on('keys-only') && { keysOnly: true }),
    ...(flags.on('count-only') && { countOnly: true }),
  };
}

/** Throws etcd's error for a request that it can't answer without having read the whole range. */
function requireStreamable(request: etcd.RangeRequest): void {
  const { sortOrder = 'NONE', sortTarget, minCreateRevision, maxCreateRevision, minModRevision, maxModRevision } = request;
  const refusal = (what: string): Error => new CommandError(`rpc error: code = Unimplemented desc = RangeStream does not support ${what}`);
  if (sortOrder === 'DESCEND' || (sortOrder === 'ASCEND' && sortTarget !== 'KEY')) throw refusal('custom sort orders');
  if ([minCreateRevision, maxCreateRevision, minModRevision, maxModRevision].some(Boolean)) throw refusal('revision filters');
}

export const get: Command = {
  name: 'get',
  usage: '[options] <key> [range_end]',
  summary: 'Read keys and their values',
  flags: [
    ...GET_FLAGS,
    {
      name: 'stream',
      initial: 'false',
      type: 'bool',
      usage: 'read the range in parts, sorted by key (the lab sends one part)',
      since: 'etcdctlRangeStream',
    },
  ],
  async run({ flags, args, printer, client, timeoutMs, process }) {
    const request = getRequest(args, flags);
    if (flags.on('stream')) requireStreamable(request);
    const isValueOnly = flags.on('print-value-only');
    if (flags.on('count-only') && printer.format !== 'fields')
      throw new CommandError('--count-only is only for `--write-out=fields`', EXIT.badArgs);
    if (isValueOnly && printer.format !== 'simple')
      throw new CommandError('print-value-only is only for `--write-out=simple`', EXIT.badArgs);
    await process.stdout.write(printer.get(await client().range(request, { timeoutMs }), isValueOnly));
  },
};

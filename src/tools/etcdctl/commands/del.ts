/** `etcdctl del`: removes a key, a range, a prefix. */
import type { etcd } from '#contracts';
import { quoteGo, type Flags } from '#stdlib';
import type { Command } from '../command.ts';
import type { FlagSpec } from '../flags.ts';
import { rangeOf } from './get.ts';

export const DEL_FLAGS: readonly FlagSpec[] = Object.freeze([
  {
    name: 'from-key',
    initial: 'false',
    type: 'bool',
    usage: 'delete this key and all that sort after it',
  },
  { name: 'prefix', initial: 'false', type: 'bool', usage: 'delete every key that starts with this one' },
  { name: 'prev-kv', initial: 'false', type: 'bool', usage: 'also print what was deleted' },
  { name: 'range', initial: 'false', type: 'bool', usage: 'confirm that two arguments mean a whole range' },
] as const);

export const delRequest = (args: readonly string[], flags: Flags): etcd.DeleteRangeRequest => ({
  ...rangeOf('del', args, flags),
  ...(flags.on('prev-kv') && { prevKv: true }),
});

/** The user has this long to cancel the deletion of a range. */
const RANGE_DELAY_MS = 2_000;

export const del: Command = {
  name: 'del',
  usage: '[options] <key> [range_end]',
  summary: 'Delete one key, or the range from key up to but not including range_end',
  flags: DEL_FLAGS,
  async run({ flags, args, printer, client, timeoutMs, process, release, interrupted }) {
    const request = delRequest(args, flags);
    if (args.length > 1 && !flags.on('range') && release.has('etcdctlRangeDeleteDelay')) {
      await process.stderr.write(
        `Warning: Keys between ${quoteGo(args[0]!)} and ${quoteGo(args[1]!)} will be deleted. Please interrupt the command within next 2 seconds to cancel. You can provide \`--range\` flag to avoid the delay.\n`,
      );
      await process.clock.sleep(RANGE_DELAY_MS);
      if (interrupted.aborted) return;
    }
    await process.stdout.write(printer.del(await client().deleteRange(request, { timeoutMs })));
  },
};

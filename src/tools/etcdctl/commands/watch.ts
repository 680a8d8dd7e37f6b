/** `etcdctl watch` prints changes as they happen. With `--` it runs a program for each, and with -i it reads watch requests from stdin. */
import type { EtcdWatch } from '#etcd/client';
import { isEtcdError } from '#etcd/errors';
import { readLines, RpcError } from '#host';
import { FlagError, type Flags } from '#stdlib';
import { CommandError, EXIT, prefixEnd, type Command, type Context } from '../command.ts';
import { readFlags, type FlagSpec } from '../flags.ts';
import { argify } from './txn.ts';

const WATCH_FLAGS: readonly FlagSpec[] = Object.freeze([
  { name: 'interactive', short: 'i', initial: 'false', type: 'bool', usage: 'read watch and progress commands from stdin' },
  { name: 'prefix', initial: 'false', type: 'bool', usage: 'watch every key that starts with this one' },
  { name: 'prev-kv', initial: 'false', type: 'bool', usage: 'also print the value before each change' },
  { name: 'progress-notify', initial: 'false', type: 'bool', usage: 'report the current revision now and then, even if nothing changes' },
  { name: 'rev', initial: '0', type: 'int', usage: 'first replay the changes from this revision on' },
] as const);

function open({ client, interrupted, process }: Context, keys: readonly string[], flags: Flags): Promise<EtcdWatch> {
  const [key, rangeEnd] = keys;
  if (key === undefined || keys.length > 2) throw new CommandError('bad number of arguments', EXIT.badArgs);
  if (rangeEnd !== undefined && flags.on('prefix'))
    throw new CommandError('`range_end` and `--prefix` are mutually exclusive', EXIT.badArgs);
  const end = flags.on('prefix') ? prefixEnd(key) : rangeEnd;
  const request = {
    key: key === '' && flags.on('prefix') ? '\0' : key,
    ...(end !== undefined && { rangeEnd: end }),
    ...(flags.number('rev') > 0 && { startRevision: flags.number('rev') }),
    ...(flags.on('prev-kv') && { prevKv: true }),
    ...(flags.on('progress-notify') && { progressNotify: true }),
  };
  return client()
    .watch(request, { signal: interrupted, requireLeader: true })
    .catch((error: unknown) => reportCancellation(process, error));
}

/** Prints the server's reason for canceling the watch and throws CommandError. Rethrows other errors. */
async function reportCancellation(process: Context['process'], error: unknown): Promise<never> {
  if (!(error instanceof RpcError)) throw error;
  if (error.code !== 'OutOfRange' && error.code !== 'Canceled' && !isEtcdError(error, 'noLeader')) throw error;
  await process.stderr.write(`watch was canceled (${error.message})\n`);
  throw new CommandError('watch is canceled by the server', EXIT.interrupted);
}

async function follow(context: Context, watch: EtcdWatch, args: readonly string[]): Promise<void> {
  const { printer, process, run, flags } = context;
  try {
    for (let answer = await watch.receive(); answer; answer = await watch.receive()) {
      const isProgress = answer.events.length === 0;
      if (isProgress && (flags.on('progress-notify') || flags.on('interactive')))
        await process.stdout.write(`progress notify: ${answer.header.revision}\n`);
      if (!isProgress) await process.stdout.write(printer.watch(answer));
      if (args.length === 0) continue;
      for (const { type, kv } of answer.events) {
        await run(args, {
          ETCD_WATCH_REVISION: String(answer.header.revision),
          ETCD_WATCH_EVENT_TYPE: `"${type}"`,
          ETCD_WATCH_KEY: JSON.stringify(kv.key),
          ETCD_WATCH_VALUE: JSON.stringify(kv.value),
        });
      }
    }
  } catch (error) {
    await reportCancellation(process, error);
  }
}

async function interactive(context: Context): Promise<void> {
  const watches: EtcdWatch[] = [];
  const running: Promise<void>[] = [];
  for await (const line of readLines(context.process.stdin)) {
    const [verb, ...rest] = argify(line);
    const invalid = (why: string): Promise<void> => context.process.stderr.write(`Invalid command ${line} (${why})\n`);
    if (verb === undefined) await context.process.stderr.write(`Invalid command: ${line} (watch and progress supported)\n`);
    else if (verb === 'progress') for (const watch of watches) await watch.requestProgress();
    else if (verb !== 'watch') await invalid('only support watch');
    else if (rest.length === 0) await invalid('command type or key is not provided');
    else {
      try {
        const flags = readFlags(rest, WATCH_FLAGS, {});
        const watch = await open(context, flags.args, flags);
        watches.push(watch);
        running.push(follow(context, watch, []));
      } catch (error) {
        if (!(error instanceof FlagError) && !(error instanceof CommandError)) throw error;
        await invalid(error.message);
      }
    }
  }
  for (const watch of watches) watch.cancel();
  await Promise.all(running);
  throw new CommandError('error reading watch request line: EOF', EXIT.invalidInput);
}

export const watch: Command = {
  name: 'watch',
  usage: '[options] [key or prefix] [range_end] [--] [exec-command arg1 arg2 ...]',
  summary: 'Print each change to a key as it happens',
  flags: WATCH_FLAGS,
  async run(context) {
    const { flags, args, process } = context;
    if (flags.on('interactive')) return interactive(context);
    const positionals = flags.dashAt < 0 ? [] : args.slice(flags.dashAt);
    let keys = args.slice(0, args.length - positionals.length);
    const fromEnv = process.env['ETCDCTL_WATCH_KEY'];
    if (keys.length === 0 && fromEnv)
      keys = [fromEnv, ...(process.env['ETCDCTL_WATCH_RANGE_END'] ? [process.env['ETCDCTL_WATCH_RANGE_END']] : [])];
    await follow(context, await open(context, keys, flags), positionals);
  },
};

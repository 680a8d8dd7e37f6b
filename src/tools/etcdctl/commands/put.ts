/** `etcdctl put` writes a key. The value comes from the command line or standard input. */
import type { etcd } from '#contracts';
import { TEXT_LENGTH_MAX, MemoryExhausted, type ByteReader, type Process } from '#host';
import { concatBytes, type Flags } from '#stdlib';
import { textOf } from '#stdlib/template';
import { CommandError, EXIT, idOf, type Command } from '../command.ts';
import type { FlagSpec } from '../flags.ts';

export const PUT_FLAGS: readonly FlagSpec[] = Object.freeze([
  { name: 'ignore-lease', initial: 'false', type: 'bool', usage: 'keep the lease that the key already has' },
  { name: 'ignore-value', initial: 'false', type: 'bool', usage: 'keep the value, for example to change only the lease' },
  { name: 'lease', type: 'string', initial: '0', usage: 'delete the key when the lease with this hex ID ends' },
  { name: 'prev-kv', initial: 'false', type: 'bool', usage: 'also print what was overwritten' },
] as const);

async function readValue(input: ByteReader): Promise<string> {
  const chunks: Uint8Array[] = [];
  for (let length = 0, chunk = await input.read(); chunk; chunk = await input.read()) {
    if ((length += chunk.length) > TEXT_LENGTH_MAX) throw new MemoryExhausted();
    chunks.push(chunk);
  }
  return textOf(concatBytes(chunks));
}

/** Builds the request from the command line. Pass `process` if the value may come from standard input. */
export async function putRequest(args: readonly string[], flags: Flags, process?: Process): Promise<etcd.PutRequest> {
  const [key, given] = args;
  if (key === undefined) throw new CommandError('put command needs 1 argument and input from stdin or 2 arguments', EXIT.badArgs);
  const ignoreValue = flags.on('ignore-value');
  if (ignoreValue && args.length > 1) throw new CommandError("put command needs only 1 argument when 'ignore-value' is set", EXIT.badArgs);
  if (args.length > 2) throw new CommandError('too many arguments, only accept 2 arguments: (key, value)', EXIT.badArgs);
  const lease = idOf(flags.text('lease'), 'lease ID', EXIT.badArgs);
  let value = given ?? '';
  if (given === undefined && !ignoreValue) {
    value = process && !process.stdin.terminal ? await readValue(process.stdin) : '';
    if (value === '') throw new CommandError('put command needs 1 argument and input from stdin or 2 arguments', EXIT.badArgs);
  }
  return {
    key,
    value,
    ...(lease !== '0' && { lease }),
    ...(flags.on('prev-kv') && { prevKv: true }),
    ...(ignoreValue && { ignoreValue }),
    ...(flags.on('ignore-lease') && { ignoreLease: true }),
  };
}

export const put: Command = {
  name: 'put',
  usage: '[options] <key> <value> (<value> can also be given from stdin)',
  summary: 'Write a value under a key',
  flags: PUT_FLAGS,
  async run({ flags, args, printer, client, timeoutMs, process }) {
    await process.stdout.write(printer.put(await client().put(await putRequest(args, flags, process), { timeoutMs })));
  },
};

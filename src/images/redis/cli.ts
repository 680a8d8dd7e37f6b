/** redis-cli runs the command in its arguments, or one per input line. Replies are formatted for a terminal, and raw for a pipe. */
import { NetworkError, readAll, type Process, type Program } from '#host';
import { OptionError, promptedLines, readOptions, UsageError, type GivenOptions, type OptionSpec } from '#shell';
import { errorMessage } from '#stdlib';
import { connectRedis, type RedisClient } from './client.ts';
import { parseInlineCommand, isError, type Reply } from './resp.ts';

interface Options {
  readonly host: string;
  readonly port: number;
  readonly password: string | undefined;
  readonly database: number;
  readonly isRaw: boolean;
  readonly repeat: number;
  readonly args: readonly string[];
}

/** redis-cli's options. Those about TLS, the protocol version and the reply format are accepted, but have no effect. */
const SPEC: OptionSpec = {
  flags: 'cevx2346',
  values: 'hpsarnuitdD',
  long: { pass: 'a', version: 'v' },
  longFlags: ['raw', 'no-raw', 'help', 'scan', 'pipe', 'no-auth-warning', 'verbose', 'csv', 'json', 'tls', 'insecure'],
  longValues: ['user', 'pattern', 'count', 'cacert', 'cert', 'key', 'sni'],
  stopAtOperand: true,
};

/** Reads the connection and output options from the command line. Throws UsageError. */
function readCliOptions({ env, stdout }: Process, given: GivenOptions): Options {
  const uri = given.value('u');
  const parts = uri === undefined ? [] : /^(?:redis|valkey)s?:\/\/(?:(?:[^:@]*:)?([^@]*)@)?([^:/]*)(?::(\d+))?(?:\/(\d*))?$/.exec(uri);
  if (!parts) throw new UsageError('Invalid URI scheme');
  const [, password, host, port, database] = parts;
  const number = (letter: string, fallback: string): number => {
    const text = given.value(letter) ?? fallback;
    if (!/^-?\d+$/.test(text)) throw new UsageError(`Invalid value for -${letter}: '${text}'`);
    return Number(text);
  };
  return {
    host: host || (given.value('h') ?? '127.0.0.1'),
    port: number('p', port ?? '6379'),
    password: given.value('a') ?? (password || env['REDISCLI_AUTH']),
    database: number('n', database || '0'),
    isRaw: (given.last('raw', 'no-raw')?.name ?? (stdout.terminal ? 'no-raw' : 'raw')) === 'raw',
    repeat: number('r', '1'),
    args: given.has('scan') ? ['KEYS', given.value('pattern') ?? '*'] : given.operands,
  };
}

/** A reply as redis-cli prints it on a terminal. */
export function formatReply(reply: Reply, indent = ''): string {
  if (reply === null) return '(nil)\n';
  if (typeof reply === 'number') return `(integer) ${reply}\n`;
  if (typeof reply === 'string') return `${JSON.stringify(reply)}\n`;
  if (isError(reply)) return `(error) ${reply.error}\n`;
  if (!Array.isArray(reply)) return `${(reply as { simple: string }).simple}\n`;
  const items = reply as readonly Reply[];
  if (!items.length) return '(empty array)\n';
  const width = String(items.length).length;
  return items
    .map((item, at) => `${at ? indent : ''}${String(at + 1).padStart(width)}) ${formatReply(item, `${indent}${' '.repeat(width + 2)}`)}`)
    .join('');
}

/** A reply as redis-cli prints it into a pipe. */
function rawReply(reply: Reply): string {
  if (reply === null) return '\n';
  if (typeof reply === 'number' || typeof reply === 'string') return `${reply}\n`;
  if (isError(reply)) return `${reply.error}\n\n`;
  if (!Array.isArray(reply)) return `${(reply as { simple: string }).simple}\n`;
  const items = reply as readonly Reply[];
  return items.length ? items.map(rawReply).join('') : '\n';
}

const reasonOf = (error: unknown): string => {
  if (!(error instanceof NetworkError)) return errorMessage(error);
  if (error.code === 'ECONNREFUSED') return 'Connection refused';
  return error.code === 'ETIMEDOUT' ? 'Connection timed out' : error.message;
};

/** Runs one command, and returns whether it succeeded. INFO's reply is printed unquoted. */
async function command(process: Process, client: RedisClient, args: readonly string[], isRaw: boolean): Promise<boolean> {
  const reply = await client.call(args);
  const isText = ['info', 'lolwut'].includes(args[0]!.toLowerCase()) && typeof reply === 'string';
  await process.stdout.write(isText ? `${reply}\n`.replace(/\r\n/g, '\n') : isRaw ? rawReply(reply) : formatReply(reply));
  if (['subscribe', 'psubscribe'].includes(args[0]!.toLowerCase())) {
    for (let more = await client.next(); more !== undefined; more = await client.next())
      await process.stdout.write(isRaw ? rawReply(more) : formatReply(more));
  }
  return !isError(reply);
}

/** Runs each line of standard input as a command, with a prompt on a terminal. */
async function lines(process: Process, client: RedisClient, { host, port, isRaw }: Options): Promise<number> {
  for await (const line of promptedLines(process, () => `${host}:${port}> `)) {
    const args = parseInlineCommand(line?.replace(/\r$/, '') ?? 'quit');
    if (['quit', 'exit'].includes(args[0]?.toLowerCase() ?? '')) break;
    if (args.length) await command(process, client, args, isRaw);
  }
  return 0;
}

async function run(process: Process, given: GivenOptions): Promise<number> {
  const options = readCliOptions(process, given);
  const { host, port, password, database } = options;
  if (given.last('v', 'help')) {
    const usage = given.has('help') ? '\nUsage: redis-cli [OPTIONS] [cmd [arg [arg ...]]]\n' : '';
    await process.stdout.write(`redis-cli ${process.env['REDIS_VERSION'] ?? ''}\n${usage}`);
    return 0;
  }
  let client: RedisClient;
  try {
    client = await connectRedis(process, host, port);
  } catch (error) {
    await process.stderr.write(`Could not connect to Redis at ${host}:${port}: ${reasonOf(error)}\n`);
    return 1;
  }
  try {
    if (password !== undefined) {
      const answer = await client.call(['AUTH', password]);
      if (isError(answer)) await process.stderr.write(`AUTH failed: ${answer.error}\n`);
    }
    const selected = database === 0 ? null : await client.call(['SELECT', String(database)]);
    if (isError(selected)) return await process.stderr.write(`SELECT ${database} failed: ${selected.error}\n`).then(() => 1);
    const args = given.has('x') ? [...options.args, await readAll(process.stdin)] : options.args;
    if (!args.length) return await lines(process, client, options);
    for (let round = 0; round < options.repeat; round++) await command(process, client, args, options.isRaw);
    return 0;
  } catch (error) {
    await process.stderr.write(`Error: ${reasonOf(error)}\n`);
    return 1;
  } finally {
    client.close();
  }
}

/** redis-cli [-h HOST] [-p PORT] [-a PASSWORD] [-n DATABASE] [-u URI] [-x] [--raw] [--scan --pattern GLOB | COMMAND…]. */
export const redisCli: Program = async (process) => {
  try {
    return await run(process, readOptions(process.argv, SPEC));
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    const message = error instanceof OptionError ? `Unrecognized option or bad number of args for: '${error.option}'` : error.message;
    await process.stderr.write(`${message}\n`);
    return 1;
  }
};

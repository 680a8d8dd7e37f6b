/** A client of a Redis server: one connection, replies in the order of the commands. */
import { lookUp, NetworkError, type Connection, type Process } from '#host';
import { commands } from './commands/index.ts';
import { encodeCommand, respReader, type Reply } from './resp.ts';

/** A connection to a server. Its calls reject with NetworkError (or DnsError while it connects). */
export interface RedisClient {
  /** Sends a command and returns its reply. */
  call(args: readonly string[]): Promise<Reply>;
  /** Reads the next pushed message, for subscriptions. Returns undefined when the server closes the connection. */
  next(): Promise<Reply | undefined>;
  close(): void;
}

const isChange = ([name = '', subcommand = '']: readonly string[]): boolean =>
  commands[name.toLowerCase()]?.isWrite === true || /^(config set|replicaof|slaveof|shutdown|(bg)?save)\b/i.test(`${name} ${subcommand}`);

/** Connects to a host by name or address. */
export async function connectRedis(
  process: Pick<Process, 'network' | 'clock' | 'files'>,
  host: string,
  port: number,
  timeoutMs = 5_000,
): Promise<RedisClient> {
  const address = /^[\d.]+$/.test(host) ? host : ((await lookUp(process, host))[0] ?? host);
  const connection: Connection = await process.network.dial(address, port, { timeoutMs });
  const reader = respReader({ inline: false });
  const next = async (): Promise<Reply | undefined> => {
    for (;;) {
      const value = reader.next();
      if (value !== undefined) return value;
      const message = await connection.receive();
      if (message === undefined) return undefined;
      reader.push(typeof message === 'string' || message instanceof Uint8Array ? message : '');
    }
  };
  return {
    next,
    async call(args) {
      if (isChange(args)) process.network.noteChange?.();
      await connection.send(encodeCommand(args));
      const reply = await next();
      if (reply === undefined) throw new NetworkError('ECONNRESET', 'Server closed the connection');
      return reply;
    },
    close: () => connection.close(),
  };
}

/** memcached with its basic text protocol, and third-party Redis images, which run the lab's Redis. */
import type { Connection, Process } from '#host';
import { missingVariable } from '../facts/startup.ts';
import { redisCli } from '../redis/cli.ts';
import { redisServer } from '../redis/server.ts';
import { readCommandLine } from './command-line.ts';
import {
  printError,
  dataDirectoryOf,
  ENTRY_SCRIPTS,
  installed,
  mainPortOf,
  setting,
  WRITABLE,
  type Edition,
  type Software,
} from './software.ts';
import { accept, textIn } from './wire.ts';

const MEMCACHED_FLAGS = { values: 'p', long: { port: 'p' }, allowUnknown: true } as const;
const ITEMS_MAX = 1_000;
const PENDING_MAX_BYTES = 65_536;

function memcachedHandler({ clock }: Process, version: string): (connection: Connection) => Promise<void> {
  const items = new Map<string, { readonly text: string; readonly untilMs: number }>();
  const answer = ([verb, ...words]: string[], value: string): string => {
    const [key = '', flags, seconds, bytes] = words;
    for (const [name, { untilMs }] of items) if (untilMs <= clock.monotonicMs() || items.size > ITEMS_MAX) items.delete(name);
    if (verb === 'version') return `VERSION ${version}`;
    if (verb === 'stats') return `STAT version ${version}\r\nSTAT curr_items ${items.size}\r\nEND`;
    if (verb === 'get') return `${words.map((name) => items.get(name)?.text ?? '').join('')}END`;
    if (verb === 'delete') return items.delete(key) ? 'DELETED' : 'NOT_FOUND';
    if (verb !== 'set') return 'ERROR';
    if (new TextEncoder().encode(value).length !== Number(bytes)) return 'CLIENT_ERROR bad data chunk';
    items.set(key, {
      text: `VALUE ${key} ${flags} ${bytes}\r\n${value}\r\n`,
      untilMs: clock.monotonicMs() + (Number(seconds) || Infinity) * 1000,
    });
    return 'STORED';
  };
  return async (connection) => {
    for (let pending = ''; pending.length < PENDING_MAX_BYTES;) {
      const [whole, storing, value = '', line = storing] = /^(?:(set .*)\r?\n(.*)|(?!set )(.*))\r?\n/.exec(pending) ?? [];
      if (line === 'quit') return;
      if (whole) await connection.send(`${answer(line!.split(' '), value)}\r\n`);
      const more = whole ? '' : textIn(await connection.receive());
      if (more === undefined) return;
      pending = pending.slice(whole?.length) + more;
    }
  };
}

/** A memcached server that supports set, get, delete, stats and version. Like the real one, it logs nothing. */
export const memcached = (edition: Edition): Software => ({
  name: 'memcached',
  ports: [mainPortOf(edition)],
  commands: ['memcached', ...ENTRY_SCRIPTS],
  tools: () => ({}),
  start: (process) =>
    accept(
      process,
      Number(readCommandLine(process, MEMCACHED_FLAGS).value('p')) || mainPortOf(edition),
      memcachedHandler(process, edition.version ?? '1.6.39'),
    ).then(() => undefined),
});

/** Redis and its forks. The guestbook's follower images have their leader's host name built in. */
export function redis(edition: Edition): Software {
  const { publisher, repository, version = '8.2.1' } = edition;
  const directory = dataDirectoryOf(edition);
  const builtIn = repository.endsWith('follower') ? 'redis-leader' : repository.endsWith('slave') ? 'redis-master' : undefined;
  return {
    name: 'redis',
    ports: [mainPortOf(edition)],
    commands: ENTRY_SCRIPTS,
    env: { REDIS_VERSION: version },
    files: { [directory]: WRITABLE },
    tools: () => installed({ 'redis-cli valkey-cli': redisCli, 'redis-server valkey-server redis-stack-server': redisServer }),
    start(process) {
      const variable = (name: string): string | undefined =>
        publisher === 'bitnami' ? setting(process, `REDIS_${name}`, `VALKEY_${name}`) : undefined;
      const missingError = missingVariable(process, edition.facts);
      if (missingError) return printError(process, missingError);
      const master = variable('MASTER_HOST') ?? builtIn;
      const settings = {
        dir: directory,
        port: variable('PORT_NUMBER'),
        requirepass: variable('PASSWORD'),
        masterauth: variable('MASTER_PASSWORD'),
        replicaof: master && `${master} ${variable('MASTER_PORT_NUMBER') ?? mainPortOf(edition)}`,
      };
      const flags = Object.entries(settings).flatMap(([name, value]) => (value ? [`--${name}`, value] : []));
      const first = process.argv.findIndex((word) => word.startsWith('--') || word.endsWith('.conf'));
      const given = first < 0 ? [] : process.argv.slice(first);
      return redisServer({ ...process, argv: given[0]?.endsWith('.conf') ? given : [...flags, ...given] });
    },
  };
}

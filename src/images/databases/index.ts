/**
 * Small simulations of databases, caches and brokers, with their command-line clients. This file maps image names to them.
 * Start with software.ts, which has their interface, and then read one server, such as postgres.ts.
 */
import { NetworkError, type Process, type Program } from '#host';
import { imageFactsOf, type ImageFacts } from '../facts/index.ts';
import { kafka, rabbitmq } from './brokers.ts';
import { memcached, redis } from './caches.ts';
import { cassandra } from './cassandra.ts';
import type { MongoRequest } from './mongo-client.ts';
import { mongo } from './mongo.ts';
import { mysql } from './mysql.ts';
import { postgres } from './postgres.ts';
import { printError, type Edition, type Software } from './software.ts';
import type { SqlRequest } from './sql-server.ts';
import { clientOf, nextMessage, DatabaseError, databaseErrorOf, textIn } from './wire.ts';
import { zookeeper } from './zookeeper.ts';

export type { Software };

/** Maps image names to simulated servers. Patterns match the end of the name, so mongo-express and mysqld-exporter don't count. */
const KNOWN: readonly (readonly [RegExp, (edition: Edition) => Software, official: string, bitnami?: string])[] = [
  [/(mongo(db)?(-community)?|weaveworksdemos\/user-db)$/, mongo, 'mongo', 'mongodb'],
  [/(mysql(db)?|percona(-xtradb-cluster)?|catalogue-db)$/, mysql, 'mysql', 'mysql'],
  [/mariadb(-galera)?$/, mysql, 'mariadb', 'mariadb'],
  [/(postgres(ql)?(-repmgr)?|postgis|pgvector|timescaledb(-ha)?|(accounts|ledger)-db)$/, postgres, 'postgres', 'postgresql'],
  [/(redis(-?(slave|follower|master|leader|stack))?|valkey)$/, redis, 'redis', 'redis'],
  [/memcached$/, memcached, 'memcached'],
  [/rabbitmq$/, rabbitmq, 'rabbitmq'],
  [/kafka(-native)?$/, kafka, 'kafka'],
  [/(zookeeper|k8szk)$/, zookeeper, 'zookeeper'],
  [/cassandra$/, cassandra, 'cassandra'],
];

/** The default facts for software without an entry in src/images/facts, such as Kafka, which has no official image. */
const NO_FACTS: ImageFacts = { source: 'unconfirmed', memoryMiB: 0 };

/** Matches applications that only use a database, such as gb-frontend-php-redis or ui-for-kafka. */
const CLIENT_APPLICATION = /\b(php|node(js)?|flask|django|python|spring|app|api|frontend|backend|for|with|exporter|operator)\b[^/]*$/;

/** Wraps a program so that an uncaught DatabaseError prints its message and exits with an error. */
const reportingErrors =
  <Code>(program: (process: Process) => Promise<Code>) =>
  (process: Process): Promise<Code | number> =>
    program(process).catch((error: unknown) => printError(process, databaseErrorOf(error).message));

/**
 * Returns the simulated server for a repository such as `docker.io/library/mysql`, if there is one. `tag` may also be the resolved version.
 */
export function softwareOf(repository: string, tag: string, own: ImageFacts | undefined): Software | undefined {
  const name = repository.replace(/(-server|(?<!catalogue|user|accounts|ledger)-db|-\d+(-\w+)?)$/, '');
  const [, make, official = '', bitnami] = KNOWN.find(([names]) => names.test(name)) ?? [];
  if (!make || CLIENT_APPLICATION.test(name)) return undefined;
  const publisher = /\blibrary\//.test(name) ? 'official' : /\bbitnami\w*\//.test(name) ? 'bitnami' : 'other';
  const usual = imageFactsOf(publisher === 'bitnami' && bitnami ? `bitnami/${bitnami}` : official) ?? NO_FACTS;
  const facts = own ?? (publisher === 'other' ? { ...usual, requires: [] } : usual);
  const software = make({ repository, publisher, facts, version: publisher === 'other' ? undefined : /^\d+(\.\d+)*/.exec(tag)?.[0] });
  return {
    ...software,
    user: facts.account,
    start: reportingErrors((process) => software.start(process)),
    tools: () => Object.fromEntries<Program>(Object.entries(software.tools()).map(([path, tool]) => [path, reportingErrors(tool)])),
  };
}

/** Returns a client from an official image, to run outside of a container. */
export const databaseClient =
  (image: string, name: string): Program =>
  (process) => {
    const software = softwareOf(`docker.io/library/${image}`, 'latest', undefined)!;
    const [, client] = Object.entries(software.tools()).find(([path]) => path.endsWith(`/${name}`))!;
    return client({ ...process, env: { ...software.env, ...process.env } });
  };

/** By port: the protocol's name, the client's first message, and a pattern for the response. Its capture group is shown to the user. */
const HANDSHAKES: Readonly<Record<number, readonly [name: string, hello: string, answer: RegExp]>> = {
  2181: ['ZooKeeper', 'ruok', /^(imok)/],
  3306: ['MySQL', '', /\n(\d[\w.-]*)/],
  5432: ['PostgreSQL', '\0\0\0\b\x04\xd2\x16/', /^N$/],
  5672: ['RabbitMQ', 'AMQP\0\0\t\x01', /RabbitMQ ([\d.]+)/],
  6379: ['Redis', 'PING\r\n', /^[+-](PONG|NOAUTH)/],
  9042: ['Cassandra', '\x04\0\0\0\x05\0\0\0\0', /CQL_VERSION/],
  9092: ['Kafka', '\0\0\0\n\0\x12\0\0\0\0\0\x01\0\0', /^\0/],
  11211: ['memcached', 'version\r\n', /^VERSION (\S+)/],
  27017: ['MongoDB', 'hello', /isWritablePrimary/],
};

/**
 * Performs the handshake for a well-known port, and summarizes the response. Rejects with NetworkError. For other ports it returns
 * undefined, and the caller tries HTTP.
 */
export function handshake(process: Process, address: string, port: number, timeoutMs: number): Promise<string> | undefined {
  const known = HANDSHAKES[port];
  if (!known) return undefined;
  const [name, hello, answer] = known;
  return process.network.dial(address, port, { timeoutMs }).then(async (connection) => {
    try {
      if (hello) await connection.send(hello);
      const found = answer.exec(textIn(await nextMessage(process, connection, timeoutMs)) ?? '');
      if (!found) throw new NetworkError('EPROTO', `what answers there is not ${name}`);
      return `${name} ${found[1] ?? 'accepts connections'}`;
    } finally {
      connection.close();
    }
  });
}

/** An application's account in a database. */
export interface Login {
  readonly protocol: 'mysql' | 'mongo';
  readonly user: string;
  readonly password: string;
  readonly database: string | undefined;
}

/** Logs in to a database and disconnects. Returns the error if that fails. */
export async function logIn(
  process: Process,
  address: string,
  port: number,
  login: Login,
  timeoutMs: number,
): Promise<DatabaseError | undefined> {
  const { protocol, user, password, database } = login;
  const request: SqlRequest | MongoRequest =
    protocol === 'mysql'
      ? { user, password, database }
      : { login: [user, password], database: 'admin', collection: undefined, method: 'ping', args: [] };
  const answer = await clientOf<typeof request, unknown>(process, protocol, address, port, timeoutMs).once(request);
  return answer instanceof DatabaseError ? answer : undefined;
}

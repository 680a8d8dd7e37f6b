/** A single MongoDB server with users and collections. Replica sets aren't simulated, and every user has full access. */
import type { Process } from '#host';
import { isConfigured } from '../facts/settings.ts';
import { readHints, startsDirectly } from '../stand-in/hints.ts';
import { readServerFlags } from './command-line.ts';
import { openStore, runInitScripts } from './data-directory.ts';
import { mongosh, type MongoRequest } from './mongo-client.ts';
import { callCollection, fieldsOf, MONGO_SUPPORTED, valueAt, type Document, type Json } from './mongo-collection.ts';
import {
  dataDirectoryOf,
  ENTRY_SCRIPTS,
  installed,
  isoTime,
  mainPortOf,
  print,
  setting,
  WRITABLE,
  type Edition,
  type Software,
} from './software.ts';
import { named } from './tokens.ts';
import { DatabaseError, serve, unsupported } from './wire.ts';

interface Data {
  /** The users, as pairs of name and password. */
  readonly users: Json[][];
  /** The collections, each named `database.collection`. */
  collections: { readonly name: string; documents: Document[] }[];
}

const HELLO = { isWritablePrimary: true, ismaster: true, ok: 1 } as const;
const tools = () => installed({ 'mongosh mongo': mongosh });

function callDatabase(process: Process, data: Data, { database, collection, method, args }: MongoRequest): Json {
  const within = (name: string) => data.collections.filter((each) => each.name.startsWith(`${name}.`));
  if (collection === '' || database === '')
    throw new DatabaseError('server', `Invalid namespace specified '${database}.${collection ?? ''}'`);
  const [first] = args;
  const short = method === 'createCollection' && typeof first === 'string' ? first : collection;
  if (short) {
    const name = `${database}.${short}`;
    const found = named(data.collections, name) ?? { name, documents: [] };
    if (/^(insert|create)/.test(method) && !data.collections.includes(found)) data.collections.push(found);
    if (method === 'createCollection') return { ok: 1 };
    const newId = (): Json => ({
      $oid:
        Math.floor(process.clock.wallMs() / 1000).toString(16) +
        Array.from(process.random.bytes(16), (byte) => (byte % 16).toString(16)).join(''),
    });
    if (method === 'drop' && first !== undefined && first !== fieldsOf(first))
      throw unsupported(JSON.stringify(first), 'drop without a name');
    if (method !== 'drop') return callCollection(found, method, args, newId);
    data.collections = data.collections.filter((each) => each !== found);
    return true;
  }
  const own = within(database);
  if (method === 'getCollectionNames') return own.map(({ name }) => name.slice(database.length + 1)).sort();
  if (method === 'stats') return { db: database, collections: own.length, ok: 1 };
  if (method === 'serverStatus') return { host: process.hostname, process: 'mongod', ok: 1 };
  if (method === 'showDatabases') {
    const names = [...new Set(['admin', 'config', 'local', ...data.collections.map(({ name }) => name.split('.')[0]!)])].sort();
    return names
      .map(
        (name) =>
          `${name.padEnd(Math.max(...names.map(({ length }) => length)))}  ${(JSON.stringify(within(name)).length / 1024).toFixed(2)} KiB`,
      )
      .join('\n');
  }
  if (method === 'dropDatabase' && first !== undefined && first !== fieldsOf(first) && first !== method)
    throw unsupported(JSON.stringify(first), 'dropDatabase without a name');
  if (method === 'dropDatabase') data.collections = data.collections.filter((each) => !own.includes(each));
  else if (method !== 'createUser') throw unsupported(method, MONGO_SUPPORTED);
  else if (data.users.some(([name]) => name === valueAt(first, 'user')))
    throw new DatabaseError('server', `User ${JSON.stringify(valueAt(first, 'user'))} already exists`);
  else data.users.push([valueAt(first, 'user'), valueAt(first, 'pwd')]);
  return { ok: 1 };
}

/**
 * Returns the loopback address if mongod listens only there, which is its default since 3.6. The official entrypoint adds --bind_ip_all,
 * but a pod's `command` replaces that entrypoint.
 */
async function bindAddress(process: Process, { publisher, facts }: Edition, version: string): Promise<string | undefined> {
  const flags = readServerFlags(process, 'bind_ip');
  if (publisher !== 'official' || flags.has('bind_ip_all') || isConfigured(process, facts)) return undefined;
  const given = flags.value('bind_ip');
  const isLocal = given
    ? /^(localhost|127\.0\.0\.1)$/.test(given)
    : parseFloat(version) >= 3.6 && startsDirectly(readHints(process.files), 'mongod');
  if (!isLocal) return undefined;
  await print(process, 'This server is bound to localhost. Remote systems will be unable to connect to this server.');
  return '127.0.0.1';
}

async function start(process: Process, edition: Edition, version: string, directory: string): Promise<undefined> {
  const { publisher } = edition;
  const flags = readServerFlags(process, 'port', 'dbpath');
  const bitnami = (name: string): string | undefined => (publisher === 'bitnami' ? setting(process, `MONGODB_${name}`) : undefined);
  const password = bitnami('ROOT_PASSWORD') ?? setting(process, 'MONGO_INITDB_ROOT_PASSWORD');
  const user = bitnami('ROOT_PASSWORD') ? (bitnami('ROOT_USER') ?? 'root') : setting(process, 'MONGO_INITDB_ROOT_USERNAME');
  const store = await openStore(process, flags.value('dbpath') ?? directory, 'mongo', (): Data => {
    if (!user !== !password)
      throw new DatabaseError(
        'demand',
        "error: missing 'MONGO_INITDB_ROOT_USERNAME' or 'MONGO_INITDB_ROOT_PASSWORD'\n       both must be specified for a user to be created",
      );
    return {
      users: [
        [user, password],
        [bitnami('USERNAME'), bitnami('PASSWORD')],
      ].flatMap(([name, secret]) => (name && secret ? [[name, secret]] : [])),
      collections: [],
    };
  });
  let requiresAuth = false;
  const answer = (request: MongoRequest, from: string): Promise<Json> =>
    store.transact((data): Json => {
      const [first] = request.args;
      const method = /^(run|admin)Command$/.test(request.method)
        ? typeof first === 'string'
          ? first
          : (Object.keys(fieldsOf(first))[0] ?? '')
        : request.method;
      const login = method === 'auth' ? request.args : request.login;
      if (login.length && !data.users.some(([name, secret]) => name === login[0] && secret === login[1]))
        throw new DatabaseError('server', 'Authentication failed.');
      if (method === 'ping' || method === 'auth') return { ok: 1 };
      if (method === 'version') return version;
      if (/^(hello|ismaster)$/i.test(method)) return HELLO;
      // MongoDB's localhost exception lets a local client create the first user.
      if (requiresAuth && !login.length && (data.users.length || from !== '127.0.0.1'))
        throw new DatabaseError('server', `Command ${method.replace(/One|Many/, '').replace('show', 'list')} requires authentication`);
      return callDatabase(process, data, { ...request, method, database: request.method === 'adminCommand' ? 'admin' : request.database });
    });
  const hello = (text: string): string =>
    /HTTP\/1/.test(text)
      ? 'HTTP/1.0 200 OK\r\nConnection: close\r\n\r\nIt looks like you are trying to access MongoDB over HTTP on the native driver port.\r\n'
      : JSON.stringify(HELLO);
  const protocol = { name: 'mongo', hello, answer };
  if (store.isNew) {
    const temporary = await serve(process, mainPortOf(edition), protocol, '127.0.0.1');
    const shell = edition.facts.foreignPrograms === 'mongosh' && publisher === 'official' ? 'mongo' : 'mongosh';
    await runInitScripts(process, tools(), '.js', shell + ' ${MONGO_INITDB_DATABASE:-$MONGODB_DATABASE}', {});
    temporary.close();
  }
  requiresAuth = flags.has('auth') || password !== undefined;
  const port = Number(flags.value('port') ?? bitnami('PORT_NUMBER')) || mainPortOf(edition);
  await serve(process, port, protocol, await bindAddress(process, edition, version));
  const line = (c: string, id: number, msg: string, attr: Json): string =>
    JSON.stringify({ t: { $date: isoTime(process) }, s: 'I', c, id, ctx: 'initandlisten', msg, attr });
  if (flags.has('replSet')) await print(process, 'SIMULATED: --replSet has no effect: each server stands alone.');
  await print(
    process,
    line('CONTROL', 4615611, 'MongoDB starting', { pid: process.pid, port, host: process.hostname }),
    line('NETWORK', 23016, 'Waiting for connections', { port, ssl: 'off' }),
  );
  return undefined;
}

export function mongo(edition: Edition): Software {
  const version = edition.version ?? '8.0.13';
  const directory = dataDirectoryOf(edition);
  return {
    name: 'mongo',
    ports: [mainPortOf(edition)],
    commands: ['mongod', ...ENTRY_SCRIPTS],
    env: { MONGO_VERSION: version },
    files: { [directory]: WRITABLE },
    tools,
    start: (process) => start(process, edition, version, directory),
  };
}

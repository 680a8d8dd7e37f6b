/** A MySQL, MariaDB or Percona server with its image's startup behavior. Replication isn't simulated. */
import { FileError, type Process } from '#host';
import { missingVariable } from '../facts/startup.ts';
import { readServerFlags } from './command-line.ts';
import { openStore, runInitScripts } from './data-directory.ts';
import { healthcheck, MYSQL_SOCKET, mysqlAdmin, mysqlClient } from './mysql-client.ts';
import {
  printError,
  dataDirectoryOf,
  ENTRY_SCRIPTS,
  installed,
  isoTime,
  mainPortOf,
  plainTime,
  print,
  setting,
  textOf,
  WRITABLE,
  type Edition,
  type Software,
} from './software.ts';
import { sqlAnswers, type SqlData, type SqlRequest } from './sql-server.ts';
import { DatabaseError, serve } from './wire.ts';

const NO_REPLICATION = "SIMULATED: the lab's MySQL has no replication, so this server holds only what clients write to it directly.";
/** The error codes for an unknown database and an unknown table. */
const MISSING_DATA = /^(1049|1146) /;

const tools = () => ({
  ...installed({ 'mysql mariadb': mysqlClient, 'mysqladmin mariadb-admin': mysqlAdmin }),
  '/usr/local/bin/healthcheck.sh': healthcheck,
});
const entryLine = (process: Process, level: string, text: string): string =>
  `${plainTime(process).slice(0, 19)}+00:00 [${level}] [Entrypoint]: ${text}`;
const variable = (process: Process, name: string): string | undefined =>
  setting(process, ...(process.env['MARIADB_VERSION'] ? [`MARIADB_${name}`] : []), `MYSQL_${name}`);

function environmentError(process: Process, { publisher, facts }: Edition, isMaria: boolean): string | undefined {
  if (publisher === 'official' && !isMaria && variable(process, 'USER') === 'root')
    return entryLine(
      process,
      'ERROR',
      'MYSQL_USER="root", MYSQL_USER and MYSQL_PASSWORD are for configuring a regular user and cannot be used for the root user',
    );
  return missingVariable(process, facts);
}

/** Returns a server option's values, from the flags and then the files in /etc/mysql/conf.d. An option without a value counts as `ON`. */
function optionsOf(process: Process, name: string): string[] {
  const directory = '/etc/mysql/conf.d';
  const names = process.files.stat(directory)?.kind === 'directory' ? process.files.list(directory) : [];
  const text = names.map((file) => textOf(process, `${directory}/${file}`)).join('\n');
  const settings = [...text.matchAll(/^([\w-]+)(?: *= *(\S+))?/gm)].filter(([, key]) => key!.replaceAll('_', '-') === name);
  return [...readServerFlags(process, name).values(name).toReversed(), ...settings.map(([, , value]) => value ?? 'ON')];
}

const optionOf = (process: Process, name: string): string | undefined => optionsOf(process, name)[0];

/**
 * Returns MySQL's error for initializing a directory that has entries. It skips names that start with a dot, and `lost+found` from version
 * 8. MariaDB and MySQL before 5.7 don't check.
 */
function directoryError(process: Process, { publisher }: Edition, version: string, entries: readonly string[]): string | undefined {
  if (publisher !== 'official' || version.endsWith('MariaDB') || /^5\.[0-6]\b/.test(version)) return undefined;
  const isVersion5 = /^5\b/.test(version);
  const ignored = isVersion5 ? optionsOf(process, 'ignore-db-dir') : ['lost+found'];
  if (entries.every((entry) => entry.startsWith('.') || ignored.includes(entry))) return undefined;
  const code = isVersion5 ? '' : '[MY-010457] [Server] ';
  return `${isoTime(process)} 0 [ERROR] ${code}--initialize specified but the data directory has files in it. Aborting.`;
}

/** Returns whether the server has a replica's options, or the variable that names the primary in Bitnami's images. */
function isReplica(process: Process): boolean {
  const isOn = (name: string): boolean => process.argv.includes(`--${name}`) || !/^(0|off|false)$/i.test(optionOf(process, name) ?? 'off');
  return ['read-only', 'super-read-only', 'relay-log'].some(isOn) || variable(process, 'MASTER_HOST') !== undefined;
}

/** Rethrows an error on a replica. If it's about missing data, it adds that the lab doesn't simulate replication. */
function explainMissingData(error: unknown): never {
  throw error instanceof DatabaseError && MISSING_DATA.test(error.kind)
    ? new DatabaseError(error.kind, `${error.message}\n${NO_REPLICATION}`)
    : error;
}

async function start(process: Process, edition: Edition, version: string, directory: string): Promise<undefined> {
  const isMaria = version.endsWith('MariaDB');
  const note = (text: string): Promise<number> => print(process, entryLine(process, 'Note', text));
  await note(`Entrypoint script for ${isMaria ? 'MariaDB' : 'MySQL'} Server ${version} started.`);
  const [database, user, password, isRandom] = ['DATABASE', 'USER', 'PASSWORD', 'RANDOM_ROOT_PASSWORD'].map((name) =>
    variable(process, name),
  );
  const secret = isRandom
    ? Array.from(process.random.bytes(16), (byte) => byte.toString(36)).join('')
    : (variable(process, 'ROOT_PASSWORD') ?? variable(process, 'MASTER_ROOT_PASSWORD') ?? '');
  const own = database ? [database] : [];
  const store = await openStore(process, optionOf(process, 'datadir') ?? directory, 'mysql', (entries): SqlData => {
    const problem = environmentError(process, edition, isMaria) ?? directoryError(process, edition, version, entries);
    if (problem) throw new DatabaseError('demand', problem);
    return {
      users: [{ name: 'root', password: secret, grants: ['*'] }, ...(user && password ? [{ name: user, password, grants: own }] : [])],
      databases: [...new Set(['information_schema', 'mysql', 'performance_schema', 'sys', ...own])].map((name) => ({
        name,
        owner: 'root',
        tables: [],
      })),
    };
  });
  const port =
    Number(optionOf(process, 'port') ?? variable(process, 'TCP_PORT') ?? variable(process, 'PORT_NUMBER')) || mainPortOf(edition);
  try {
    if (port !== mainPortOf(edition)) process.files.write(MYSQL_SOCKET, String(port));
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    await printError(process, `Could not create unix socket ${MYSQL_SOCKET}: ${error.message}`);
  }
  const facts = {
    version,
    '@@version': version,
    '@@hostname': process.hostname,
    '@@port': port,
    '@@server_id': Number(optionOf(process, 'server-id') ?? 1),
  };
  const answer = sqlAnswers(process, store, false, facts);
  const expectsReplication = isReplica(process);
  if (expectsReplication) await print(process, 'SIMULATED: this server is set up as a replica, but it accepts writes and copies no data.');
  const protocol = {
    name: 'mysql',
    banner: `J\0\0\0\n${version}\0mysql_native_password\0`,
    hello: () => '#08S01Got packets out of order',
    answer: expectsReplication ? (request: SqlRequest, from: string) => answer(request, from).catch(explainMissingData) : answer,
  };
  if (store.isNew) {
    await note('Initializing database files');
    if (isRandom) await note(`GENERATED ROOT PASSWORD: ${secret}`);
    if (database) await note(`Creating database ${database}`);
    if (user && password) await note(`Creating user ${user}`);
    const temporary = await serve(process, port, protocol, '127.0.0.1');
    await runInitScripts(process, tools(), '.sql', `${isMaria ? 'mariadb' : 'mysql'} -f -hlocalhost $MYSQL_DATABASE`, {
      MYSQL_PWD: secret,
      MYSQL_DATABASE: database ?? '',
    });
    temporary.close();
    await note(`${isMaria ? 'MariaDB' : 'MySQL'} init process done. Ready for start up.`);
  }
  await serve(process, port, protocol);
  await print(
    process,
    `${isoTime(process)} 0 ${isMaria ? '[Note] mariadbd' : '[System] [MY-010931] [Server] /usr/sbin/mysqld'}: ready for connections. Version: '${version}'  socket: '${MYSQL_SOCKET}'  port: ${port}`,
  );
  return undefined;
}

/** Returns a MySQL or MariaDB server, depending on the repository's name. */
export function mysql(edition: Edition): Software {
  const isMaria = edition.repository.includes('mariadb');
  const name = isMaria ? 'mariadb' : 'mysql';
  const version = isMaria ? `${edition.version ?? '11.8.3'}-MariaDB` : (edition.version ?? '8.4.6');
  const directory = dataDirectoryOf(edition);
  return {
    name,
    ports: [mainPortOf(edition)],
    commands: ['mysqld', 'mysqld_safe', 'mariadbd', ...ENTRY_SCRIPTS],
    env: { [`${name.toUpperCase()}_VERSION`]: version },
    files: { [directory]: WRITABLE, '/var/run/mysqld': WRITABLE, '/etc/mysql/conf.d': { directory: true } },
    tools,
    start: (process) => start(process, edition, version, directory),
  };
}

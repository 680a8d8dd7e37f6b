/** A PostgreSQL server with its images' startup behavior. Replication and schemas aren't simulated. */
import type { Process } from '#host';
import { missingVariable } from '../facts/startup.ts';
import { openStore, runInitScripts } from './data-directory.ts';
import { databaseTool, pgIsReady, psql, userTool } from './postgres-client.ts';
import {
  dataDirectoryOf,
  ENTRY_SCRIPTS,
  installed,
  mainPortOf,
  plainTime,
  print,
  setting,
  WRITABLE,
  type Edition,
  type Software,
} from './software.ts';
import { sqlAnswers, type SqlData } from './sql-server.ts';
import { DatabaseError, serve } from './wire.ts';

const tools = () =>
  installed(
    {
      psql,
      pg_isready: pgIsReady,
      createdb: databaseTool('create'),
      dropdb: databaseTool('drop'),
      createuser: userTool('create'),
      dropuser: userTool('drop'),
    },
    ['/usr/bin', '/usr/local/bin'],
  );

/** Returns initdb's error for a directory that has entries. Its advice depends on whether they suggest a mount point. */
function notEmptyError(directory: string, entries: readonly string[]): string {
  const error = `initdb: error: directory "${directory}" exists but is not empty\n`;
  if (entries.some((entry) => entry !== 'lost+found' && !entry.startsWith('.')))
    return `${error}initdb: hint: If you want to create a new database system, either remove or empty the directory "${directory}" or run initdb with an argument other than "${directory}".`;
  const found = entries.some((entry) => entry.startsWith('.')) ? 'a dot-prefixed/invisible file' : 'a lost+found directory';
  return `${error}initdb: detail: It contains ${found}, perhaps due to it being a mount point.\ninitdb: hint: Using a mount point directly as the data directory is not recommended.\nCreate a subdirectory under the mount point.`;
}

async function start(process: Process, edition: Edition, version: string, directory: string): Promise<undefined> {
  const { publisher } = edition;
  const variable = (...names: string[]): string | undefined =>
    setting(process, ...names.flatMap((name) => [`POSTGRES_${name}`, ...(publisher === 'official' ? [] : [`POSTGRESQL_${name}`])]));
  const user = variable('USER', 'USERNAME') ?? 'postgres';
  const database = variable('DB', 'DATABASE') ?? user;
  const dataDirectory = process.env['PGDATA'] ?? directory;
  const store = await openStore(process, dataDirectory, 'postgres', (entries): SqlData => {
    const password = variable('PASSWORD') ?? '';
    const isTrusting = variable('HOST_AUTH_METHOD') === 'trust';
    const missingError = missingVariable(process, edition.facts);
    if (missingError && !password && !isTrusting) throw new DatabaseError('demand', missingError);
    if (publisher === 'official' && entries.length > 0) throw new DatabaseError('demand', notEmptyError(dataDirectory, entries));
    const others =
      publisher === 'official' || user === 'postgres'
        ? []
        : [{ name: 'postgres', password: variable('POSTGRES_PASSWORD') ?? '', grants: ['*'] }];
    return {
      isTrusting: isTrusting || !password,
      users: [{ name: user, password, grants: ['*'] }, ...others],
      databases: [...new Set(['postgres', 'template0', 'template1', database])].map((name) => ({ name, owner: user, tables: [] })),
    };
  });
  const port =
    Number(/(?:-p |\bport=)(\d+)/.exec(process.argv.join(' '))?.[1] ?? process.env['PGPORT'] ?? variable('PORT_NUMBER')) ||
    mainPortOf(edition);
  const banner = `PostgreSQL ${version} on x86_64-pc-linux-gnu, 64-bit`;
  const facts = { version: banner, pg_is_in_recovery: false, inet_server_addr: process.network.addresses[0] ?? null };
  // The protocol's greeting is `N`, which declines the client's initial SSLRequest.
  const protocol = {
    name: 'postgres',
    hello: (text: string) => (text.startsWith('\0\0\0\b') ? 'N' : ''),
    answer: sqlAnswers(process, store, true, facts),
  };
  if (store.isNew) {
    await print(process, 'The files belonging to this database system will be owned by user "postgres".');
    const temporary = await serve(process, port, protocol, '127.0.0.1');
    await runInitScripts(process, tools(), '.sql', 'psql -U "$POSTGRES_USER" -d "$POSTGRES_DB"', {
      POSTGRES_USER: user,
      POSTGRES_DB: database,
      PGHOST: '127.0.0.1',
      PGPORT: String(port),
    });
    temporary.close();
  }
  await print(
    process,
    '',
    store.isNew
      ? 'PostgreSQL init process complete; ready for start up.'
      : 'PostgreSQL Database directory appears to contain a database; Skipping initialization',
    '',
  );
  await serve(process, port, protocol);
  for (const line of [
    `starting ${banner}`,
    `listening on IPv4 address "0.0.0.0", port ${port}`,
    'database system is ready to accept connections',
  ])
    await print(process, `${plainTime(process)} UTC [${process.pid}] LOG:  ${line}`);
  return undefined;
}

export function postgres(edition: Edition): Software {
  const version = edition.version ?? '17.6';
  const isBitnami = edition.publisher === 'bitnami';
  const directory = dataDirectoryOf(edition);
  return {
    name: 'postgres',
    ports: [mainPortOf(edition)],
    commands: ['postgres', 'run-postgresql', ...ENTRY_SCRIPTS],
    env: { PG_VERSION: version, PGDATA: directory },
    // Include the .initialized file, because the readiness probe of Bitnami's chart checks for it.
    files: { [directory]: WRITABLE, ...(isBitnami && { '/opt/bitnami/postgresql/tmp/.initialized': '' }) },
    tools,
    start: (process) => start(process, edition, version, directory),
  };
}

/** The settings with which the official database images refuse to start. Most of them worked in an earlier version of the image. */
import { cleanPath, isCapable, type Process } from '#host';
import { settingsOf } from '../facts/settings.ts';
import { startsDirectly, type Hints } from './hints.ts';

interface RefusedSetting {
  readonly image: string;
  /** The first version, as `major.minor`, that refuses this setting. */
  readonly since: number;
  readonly before?: number;
  readonly exitCode: number;
  /** Returns what the server prints if the container has the setting. */
  readonly error: (process: Process, hints: Hints) => string | false | undefined;
}

/** Matches tags that stopped getting new versions when their base system was dropped, so the lab doesn't know which version they hold. */
const FROZEN_TAG = /^(alpine\d|stretch|buster|bullseye|xenial|bionic|focal|jammy|oraclelinux[78]|(8-)?debian)/;

/** Whether the container starts its server through the image's entrypoint script. That script skips its setup for any other command. */
const usesEntrypoint = ({ entrypoint, command }: Hints): boolean =>
  !entrypoint && /^(-|$|(postgres|mysqld|mariadbd|mongod|eswrapper)( |$))/.test(command);

/** Finds one of the flags in `names`, which `|` separates. Underscores count as hyphens, as they do in MySQL. */
const flagOf = ({ argv }: Process, names: string): string | undefined =>
  argv.find((word) => names.split('|').some((name) => word.split('=')[0]!.replaceAll('_', '-') === `--${name}`));

const removedFromMysql = (since: number, names: string): RefusedSetting => ({
  image: 'mysql',
  since,
  exitCode: 1,
  error(process) {
    const flag = flagOf(process, names);
    if (!flag) return undefined;
    return flag.includes('=')
      ? `[ERROR] [MY-000067] [Server] unknown variable '${flag.slice(2)}'.`
      : `[ERROR] [MY-000068] [Server] unknown option '${flag}'.`;
  },
});

const removedFromMongo = (since: number, names: string): RefusedSetting => ({
  image: 'mongo',
  since,
  exitCode: 2,
  error(process) {
    const flag = flagOf(process, names);
    return flag && `Error parsing command line: unrecognised option '${flag}'`;
  },
});

/** The failure of an entrypoint that starts as root and switches to the database's user, which dropping all capabilities prevents. */
const switchesUser = (image: string, user: string): RefusedSetting => ({
  image,
  since: 0,
  exitCode: 1,
  error: ({ credentials }, hints) =>
    usesEntrypoint(hints) &&
    credentials.uid === 0 &&
    !isCapable(credentials, 'SETUID') &&
    `error: failed switching to "${user}": operation not permitted`,
});

const NO_DISCOVERY = `ERROR: [1] bootstrap checks failed
[1]: the default discovery settings are unsuitable for production use; at least one of [discovery.seed_hosts, discovery.seed_providers, cluster.initial_master_nodes] must be configured`;

const OLD_POSTGRES_MOUNT = `Error: in 18+, these Docker images are configured to store database data in a
       format which is compatible with "pg_ctlcluster" (specifically, using
       major-version-specific directory names).

       Counter to that, there appears to be PostgreSQL data in:
         /var/lib/postgresql/data (unused mount/volume)

       The suggested container configuration for 18+ is to place a single mount
       at /var/lib/postgresql.`;

const REFUSED_SETTINGS: readonly RefusedSetting[] = [
  switchesUser('postgres', 'postgres'),
  switchesUser('mysql', 'mysql'),
  switchesUser('mariadb', 'mysql'),
  switchesUser('mongo', 'mongodb'),
  {
    image: 'elasticsearch',
    since: 7,
    // Only version 7 fails, because version 8 configures a single-node cluster by itself.
    before: 8,
    exitCode: 78,
    error: (process, hints) =>
      usesEntrypoint(hints) &&
      !/discovery|initial_+master|(network|transport).host|\/config/i.test([...settingsOf(process), ...hints.mountPaths].join(' ')) &&
      NO_DISCOVERY,
  },
  removedFromMysql(8, 'ignore-db-dir|query-cache-size|query-cache-type'),
  removedFromMysql(8.4, 'default-authentication-plugin'),
  removedFromMysql(9, 'mysql-native-password'),
  removedFromMongo(4.2, 'smallfiles|noprealloc'),
  removedFromMongo(6.1, 'journal|nojournal'),
  {
    image: 'mongo',
    since: 5,
    exitCode: 2,
    error(process, hints) {
      const hasAuthorization = flagOf(process, 'auth') ?? (usesEntrypoint(hints) && process.env['MONGO_INITDB_ROOT_PASSWORD']);
      const mayHaveKey = flagOf(process, 'keyFile|clusterAuthMode|config') ?? process.argv.includes('-f');
      return (
        hasAuthorization &&
        !mayHaveKey &&
        flagOf(process, 'replSet') &&
        'BadValue: security.keyFile is required when authorization is enabled with replica sets'
      );
    },
  },
  {
    image: 'postgres',
    since: 0,
    exitCode: 1,
    error: ({ credentials }, hints) =>
      credentials.uid === 0 && startsDirectly(hints, 'postgres') && '"root" execution of the PostgreSQL server is not permitted.',
  },
  {
    image: 'postgres',
    since: 18,
    exitCode: 1,
    error: (_process, hints) =>
      usesEntrypoint(hints) &&
      hints.variables?.includes('PGDATA') === false &&
      hints.mountPaths.some((path) => cleanPath(path) === '/var/lib/postgresql/data') &&
      OLD_POSTGRES_MOUNT,
  },
];

/** Returns the exit code if the server refuses one of the container's settings. */
export async function checkSettings(
  process: Process,
  { repository, tag, version }: Readonly<Record<'repository' | 'tag' | 'version', string>>,
  hints: Hints,
): Promise<number | undefined> {
  const name = repository.replace(/^(docker\.io\/library|docker\.elastic\.co\/\w+)\//, '');
  const number = FROZEN_TAG.test(tag) ? 0 : parseFloat(version);
  for (const { image, since, before = Infinity, exitCode, error } of REFUSED_SETTINGS) {
    const message = name === image && number >= since && number < before && error(process, hints);
    if (message) return process.stderr.write(`${message}\n`).then(() => exitCode);
  }
  return undefined;
}

/** The facts about Bitnami's images, which Helm charts use. They share one layout, and run as user 1001 in the root group. */
import type { FactsTable, ImageFacts, RequiredVariable } from './image-facts.ts';

const bitnami = (name: string) =>
  ({
    source: 'bitnami/containers',
    entrypoint: [`/opt/bitnami/scripts/${name}/entrypoint.sh`],
    cmd: [`/opt/bitnami/scripts/${name}/run.sh`],
    programDirectories: ['/opt/bitnami'],
    configuration: [`/opt/bitnami/${name}/conf`, `/opt/bitnami/${name}/mounted-etc`, `/bitnami/${name}/conf`],
    user: 1001,
  }) satisfies Partial<ImageFacts>;

const password = (variable: string, ...others: string[]): RequiredVariable[] => [
  {
    anyOf: [variable, ...others, 'ALLOW_EMPTY_PASSWORD'],
    error: `ERROR ==> The ${variable} environment variable is empty or not set. Set the environment variable ALLOW_EMPTY_PASSWORD=yes to allow the container to be started with blank passwords. This is recommended only for development.`,
  },
];

const dataIn = (path: string, setting?: string) =>
  ({
    directories: { [path]: 0o775, '/opt/bitnami': 0o775 },
    writes: [{ path, setting, movedBy: /_DATA_DIR|_VOLUME_DIR|--dir\b/, error: "mkdir: cannot create directory '{path}': {reason}" }],
  }) satisfies Partial<ImageFacts>;

export const BITNAMI = {
  'bitnami/nginx': {
    ...bitnami('nginx'),
    workingDir: '/app',
    directories: { '/app': 0o775, '/opt/bitnami': 0o775 },
    binaries: 'nginx render-template',
    ports: [8080, 8443],
    portSettings: { NGINX_HTTP_PORT_NUMBER: 8080, NGINX_HTTPS_PORT_NUMBER: 8443 },
    memoryMiB: 5,
  },
  'bitnami/redis': {
    ...bitnami('redis'),
    ...dataIn('/bitnami/redis/data'),
    binaries: '/entrypoint.sh /run.sh redis-benchmark redis-check-aof redis-check-rdb redis-sentinel wait-for-port',
    ports: [6379],
    portSettings: { REDIS_TLS_PORT: 0, REDIS_TLS_PORT_NUMBER: 0 },
    memoryMiB: 4,
    requires: password('REDIS_PASSWORD', 'VALKEY_PASSWORD'),
  },
  'bitnami/postgresql': {
    ...bitnami('postgresql'),
    ...dataIn('/bitnami/postgresql/data', 'PGDATA'),
    volumes: ['/bitnami/postgresql'],
    binaries: 'createuser dropuser initdb pg_basebackup pg_ctl pg_dump pg_dumpall pg_restore pgbench postgres vacuumdb',
    ports: [5432],
    memoryMiB: 20,
    requires: password('POSTGRESQL_PASSWORD', 'POSTGRES_PASSWORD'),
  },
  'bitnami/mysql': {
    ...bitnami('mysql'),
    ...dataIn('/bitnami/mysql/data'),
    binaries: 'mysql_upgrade mysqlcheck mysqld mysqldump',
    ports: [3306, 33060],
    memoryMiB: 100,
    requires: password('MYSQL_ROOT_PASSWORD', 'MYSQL_MASTER_HOST'),
  },
  'bitnami/mariadb': {
    ...bitnami('mariadb'),
    ...dataIn('/bitnami/mariadb/data'),
    binaries: 'mariabackup mariadb-check mariadb-dump mariadb-upgrade mariadbd mysql_upgrade mysqlcheck mysqld mysqldump',
    ports: [3306],
    memoryMiB: 48,
    requires: password('MARIADB_ROOT_PASSWORD', 'MARIADB_MASTER_HOST', 'MYSQL_ROOT_PASSWORD', 'MYSQL_MASTER_HOST'),
  },
  'bitnami/mongodb': {
    ...bitnami('mongodb'),
    ...dataIn('/bitnami/mongodb/data/db'),
    binaries: 'mongod mongodump mongoexport mongoimport mongorestore mongos mongostat render-template wait-for-port yq',
    foreignPrograms: 'mongo',
    variants: [[/^[3-5]\b/, { foreignPrograms: '' }]],
    ports: [27017],
    memoryMiB: 48,
  },
} as const satisfies FactsTable;

/** The facts about database, cache and broker images. The first of a database's `directories` holds its data. */
import type { FactsTable } from './image-facts.ts';

const SCRIPT = { entrypoint: ['docker-entrypoint.sh'], serverArguments: /^-/ } as const;

const NO_PASSWORD = '{time} [ERROR] [Entrypoint]: Database is uninitialized and password option is not specified';

const MYSQL = {
  ...SCRIPT,
  configuration: ['/etc/mysql', '/etc/my.cnf', '/etc/my.cnf.d'],
  account: 'mysql:x:999:999::/var/lib/mysql:/bin/bash',
  directories: { '/var/lib/mysql': 0o1777, '/var/run/mysqld': 0o1777 },
  volumes: ['/var/lib/mysql'],
  writes: [
    {
      path: '/var/lib/mysql',
      setting: '--datadir',
      error: `mysqld: Can't create/write to file '{path}/is_writable' (OS errno {errno} - {reason})`,
    },
    { path: '/tmp', movedBy: /tmpdir/i, error: `mysqld: Can't create/write to file '{path}/ibXXXXXX' (OS errno {errno} - {reason})` },
    {
      path: '/var/run/mysqld',
      movedBy: /--socket/,
      error: `[ERROR] [Server] Can't start server: Bind on unix socket {path}/mysqld.sock: {reason}`,
    },
  ],
} as const;

const MYSQL_BINARIES = `my_print_defaults mysql_config mysql_install_db mysql_secure_installation mysql_tzinfo_to_sql mysql_upgrade mysqlbinlog
  mysqlcheck mysqld mysqld_safe mysqldump mysqlimport mysqlpump mysqlsh mysqlshow mysqlslap`;

const POSTGRES_DATA = {
  path: '/var/lib/postgresql/data',
  setting: 'PGDATA',
  error: 'initdb: error: could not change permissions of directory "{path}": {reason}',
} as const;

const POSTGRES_SOCKET = {
  path: '/var/run/postgresql',
  movedBy: /unix_socket_director| -k /,
  error: 'FATAL:  could not create lock file "{path}/.s.PGSQL.5432.lock": {reason}',
} as const;

/** Which shell each MongoDB version lacks: version 5 added `mongosh`, and version 6 removed `mongo`. */
const MONGO_SHELLS = {
  foreignPrograms: 'mongo',
  variants: [
    [/^(5|xenial|bionic|focal)\b/, { foreignPrograms: '' }],
    [/^[2-4]\b/, { foreignPrograms: 'mongosh' }],
  ],
} as const;

const ELASTIC = { source: 'elastic/dockerfiles', user: 1000 } as const;

export const DATABASES = {
  'library/redis': {
    source: 'docker-library/redis',
    entrypoint: ['docker-entrypoint.sh'],
    cmd: ['redis-server'],
    serverArguments: /^-|\.conf$/,
    workingDir: '/data',
    ports: [6379],
    account: 'redis:x:999:999::/home/redis:/bin/sh',
    directories: { '/data': 0o755 },
    volumes: ['/data'],
    memoryMiB: 4,
  },
  'library/postgres': {
    source: 'docker-library/postgres',
    ...SCRIPT,
    cmd: ['postgres'],
    binaries: `clusterdb createuser dropuser initdb pg_archivecleanup pg_basebackup pg_checksums pg_config pg_controldata pg_ctl pg_ctlcluster
      pg_dump pg_dumpall pg_receivewal pg_resetwal pg_restore pg_rewind pg_upgrade pg_waldump pgbench postgres postmaster reindexdb vacuumdb
      docker-ensure-initdb.sh docker-enforce-initdb.sh`,
    lacks: 'curl',
    ports: [5432],
    configuration: ['/etc/postgresql'],
    account: 'postgres:x:999:999::/var/lib/postgresql:/bin/bash',
    directories: { '/var/lib/postgresql/data': 0o1777, '/var/lib/postgresql': 0o1777, '/var/run/postgresql': 0o3777 },
    volumes: ['/var/lib/postgresql/data'],
    writes: [POSTGRES_DATA, POSTGRES_SOCKET],
    memoryMiB: 20,
    requires: [
      {
        anyOf: ['POSTGRES_PASSWORD'],
        error:
          'Error: Database is uninitialized and superuser password is not specified.\n       You must specify POSTGRES_PASSWORD to a non-empty value for the\n       superuser. For example, "-e POSTGRES_PASSWORD=password" on "docker run".\n\n       You may also use "POSTGRES_HOST_AUTH_METHOD=trust" to allow all\n       connections without a password. This is *not* recommended.',
      },
    ],
    variants: [
      // Only versions up to 17 must own the data directory. Since 18, the data is in a subdirectory that the server creates itself.
      [/^(9|1[0-7])\b/, { writes: [{ ...POSTGRES_DATA, mustOwn: true }, POSTGRES_SOCKET] }],
      [/alpine/, { account: 'postgres:x:70:70::/var/lib/postgresql:/bin/sh' }],
    ],
  },
  'library/mysql': {
    source: 'docker-library/mysql',
    ...MYSQL,
    cmd: ['mysqld'],
    binaries: `${MYSQL_BINARIES} /entrypoint.sh`,
    foreignPrograms: 'mariadb mariadb-admin healthcheck.sh',
    ports: [3306, 33060],
    memoryMiB: 200,
    requires: [
      {
        anyOf: ['MYSQL_ROOT_PASSWORD', 'MYSQL_ALLOW_EMPTY_PASSWORD', 'MYSQL_RANDOM_ROOT_PASSWORD'],
        error: `${NO_PASSWORD}\n    You need to specify one of the following as an environment variable:\n    - MYSQL_ROOT_PASSWORD\n    - MYSQL_ALLOW_EMPTY_PASSWORD\n    - MYSQL_RANDOM_ROOT_PASSWORD`,
      },
    ],
    variants: [[/^5\b/, { memoryMiB: 100 }]],
  },
  'library/mariadb': {
    source: 'MariaDB/mariadb-docker',
    ...MYSQL,
    cmd: ['mariadbd'],
    binaries: `${MYSQL_BINARIES} mariabackup mariadb-backup mariadb-binlog mariadb-check mariadb-dump mariadb-import mariadb-install-db
      mariadb-show mariadb-upgrade mariadbd mariadbd-safe`,
    foreignPrograms: 'mysql mysql_upgrade mysqladmin mysqlcheck mysqldump',
    variants: [
      [/^(10|bionic|focal)\b/, { foreignPrograms: '' }],
      [/^(5|10\.[0-2])\b/, { foreignPrograms: 'mariadb-admin mariadb-dump' }],
    ],
    ports: [3306],
    memoryMiB: 48,
    requires: [
      {
        anyOf: ['ROOT_PASSWORD', 'ROOT_PASSWORD_HASH', 'ALLOW_EMPTY_PASSWORD', 'ALLOW_EMPTY_ROOT_PASSWORD', 'RANDOM_ROOT_PASSWORD'].flatMap(
          (name) => [`MARIADB_${name}`, `MYSQL_${name}`],
        ),
        error: `${NO_PASSWORD}\n\tYou need to specify one of MARIADB_ROOT_PASSWORD, MARIADB_ROOT_PASSWORD_HASH, MARIADB_ALLOW_EMPTY_ROOT_PASSWORD and MARIADB_RANDOM_ROOT_PASSWORD`,
      },
    ],
  },
  'library/mongo': {
    source: 'docker-library/mongo',
    ...SCRIPT,
    cmd: ['mongod'],
    binaries: 'bsondump mongod mongodump mongoexport mongofiles mongoimport mongorestore mongos mongostat mongotop numactl',
    ...MONGO_SHELLS,
    ports: [27017],
    configuration: ['/etc/mongo', '/etc/mongod.conf'],
    account: 'mongodb:x:999:999::/data/db:/bin/sh',
    directories: { '/data/db': 0o755, '/data/configdb': 0o755 },
    volumes: ['/data/db', '/data/configdb'],
    writes: [
      {
        path: '/data/db',
        setting: '--dbpath',
        error:
          'DBException in initAndListen, terminating: IllegalOperation: Attempted to create a lock file on a read-only directory: {path}',
      },
      { path: '/tmp', movedBy: /unixsocket/i, error: 'Failed to set up listener: SocketException: {path}/mongodb-27017.sock: {reason}' },
    ],
    memoryMiB: 48,
    exitCode: 100,
  },
  'library/memcached': {
    source: 'docker-library/memcached',
    ...SCRIPT,
    cmd: ['memcached'],
    binaries: 'memcached',
    ports: [11211],
    user: 'memcache',
    account: 'memcache:x:11211:11211::/home/memcache:/bin/sh',
    memoryMiB: 4,
  },
  'library/rabbitmq': {
    source: 'docker-library/rabbitmq',
    entrypoint: ['docker-entrypoint.sh'],
    cmd: ['rabbitmq-server'],
    binaries: 'epmd erl rabbitmq-plugins rabbitmq-queues rabbitmq-server rabbitmq-streams rabbitmq-upgrade rabbitmqadmin',
    ports: [5672, 25672, 4369, 15692],
    configuration: ['/etc/rabbitmq'],
    account: 'rabbitmq:x:999:999::/var/lib/rabbitmq:/bin/sh',
    directories: { '/var/lib/rabbitmq': 0o1777 },
    volumes: ['/var/lib/rabbitmq'],
    memoryMiB: 64,
    variants: [[/management/, { ports: [5672, 25672, 4369, 15692, 15672] }]],
  },
  'library/cassandra': {
    source: 'docker-library/cassandra',
    ...SCRIPT,
    cmd: ['cassandra', '-f'],
    binaries: 'cassandra cassandra-stress java sstableloader',
    ports: [9042, 7000, 7199],
    configuration: ['/etc/cassandra'],
    account: 'cassandra:x:999:999::/home/cassandra:/bin/sh',
    directories: { '/var/lib/cassandra': 0o1777 },
    volumes: ['/var/lib/cassandra'],
    memoryMiB: 256,
  },
  'library/zookeeper': {
    source: '31z4/zookeeper-docker',
    entrypoint: ['/docker-entrypoint.sh'],
    cmd: ['zkServer.sh', 'start-foreground'],
    binaries: 'java zkCleanup.sh',
    ports: [2181, 2888, 3888, 8080],
    portSettings: { 'ZOO_*': 0 },
    configuration: ['/conf'],
    account: 'zookeeper:x:1000:1000::/home/zookeeper:/bin/sh',
    directories: { '/data': 0o755 },
    volumes: ['/data'],
    memoryMiB: 40,
  },
  'library/elasticsearch': {
    ...ELASTIC,
    entrypoint: ['/bin/tini', '--', '/usr/local/bin/docker-entrypoint.sh'],
    cmd: ['eswrapper'],
    workingDir: '/usr/share/elasticsearch',
    binaries: `eswrapper elasticsearch elasticsearch-certutil elasticsearch-create-enrollment-token elasticsearch-keystore elasticsearch-plugin
      elasticsearch-reset-password elasticsearch-setup-passwords elasticsearch-users`,
    ports: [9200, 9300],
    portSettings: { 'http.port': 9200, 'transport.port': 9300, ES_SETTING_HTTP_PORT: 9200 },
    configuration: ['/usr/share/elasticsearch/config'],
    account: 'elasticsearch:x:1000:0::/usr/share/elasticsearch:/bin/bash',
    directories: { '/usr/share/elasticsearch/data': 0o775, '/usr/share/elasticsearch/config': 0o775, '/usr/share/elasticsearch': 0o775 },
    writes: [
      {
        path: '/usr/share/elasticsearch/data',
        setting: 'path.data',
        error: 'java.lang.IllegalStateException: failed to obtain node locks, tried [{path}]; maybe these locations are not writable',
      },
    ],
    memoryMiB: 400,
    variants: [[/^[1-7]\b/, { user: 0, memoryMiB: 200 }]],
  },
  'library/kibana': {
    ...ELASTIC,
    entrypoint: ['/bin/tini', '--'],
    cmd: ['/usr/local/bin/kibana-docker'],
    workingDir: '/usr/share/kibana',
    binaries: 'kibana kibana-docker kibana-keystore kibana-plugin kibana-verification-code node',
    ports: [5601],
    portSettings: { SERVER_PORT: 5601, 'server.port': 5601 },
    configuration: ['/usr/share/kibana/config'],
    account: 'kibana:x:1000:1000::/usr/share/kibana:/bin/sh',
    directories: { '/usr/share/kibana': 0o775, '/usr/share/kibana/config': 0o775 },
    memoryMiB: 200,
    variants: [[/^[1-6]\b/, { memoryMiB: 64 }]],
  },
} as const satisfies FactsTable;

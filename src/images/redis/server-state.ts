/** A Redis server's configuration, clients and counters, and the INFO output. */
import type { Connection } from '#host';
import type { Database } from './database.ts';

/** A client that has subscribed, or a replica. */
export interface Subscriber {
  send(text: string): void;
}

/** A replica's link to its master. */
export interface MasterLink {
  readonly host: string;
  readonly port: number;
  isLinkUp: boolean;
  connection?: Connection;
}

/** Whether a shutdown writes dump.rdb. By default, a master with save points does. */
export type ShutdownMode = 'save' | 'nosave' | 'default';

export interface ServerState {
  readonly version: string;
  readonly pid: number;
  readonly hostname: string;
  readonly startedMs: number;
  readonly config: Map<string, string>;
  readonly db: Database;
  /** Subscribers by channel. `patterns` has them by pattern. */
  readonly channels: Map<string, Set<Subscriber>>;
  readonly patterns: Map<string, Set<Subscriber>>;
  readonly replicas: Map<Subscriber, string>;
  clients: number;
  connectionsReceived: number;
  commandsProcessed: number;
  lastSaveMs: number;
  changesSinceSave: number;
  /** The master that this server replicates from, or undefined if it's a master itself. */
  master: MasterLink | undefined;
  /** Writes dump.rdb, and lets file system errors propagate. */
  save(): void;
  shutDown(mode: ShutdownMode): void;
  /** Called when `replicaof` changes. */
  followMaster(): void;
}

const section = (title: string, facts: Readonly<Record<string, string | number>>): string =>
  `# ${title}\r\n${Object.entries(facts)
    .map(([name, value]) => `${name}:${value}\r\n`)
    .join('')}`;

const human = (bytes: number): string => (bytes < 1024 * 1024 ? `${(bytes / 1024).toFixed(2)}K` : `${(bytes / 1024 / 1024).toFixed(2)}M`);

const OWN_BYTES = 1_048_576;

function replicationOf({ master, replicas }: ServerState): Record<string, string | number> {
  const facts: Record<string, string | number> = { role: master ? 'slave' : 'master' };
  if (master) {
    facts['master_host'] = master.host;
    facts['master_port'] = master.port;
    facts['master_link_status'] = master.isLinkUp ? 'up' : 'down';
  }
  facts['connected_slaves'] = replicas.size;
  [...replicas.values()].forEach((address, at) => (facts[`slave${at}`] = `ip=${address},port=6379,state=online,offset=0,lag=0`));
  return facts;
}

/** Renders one INFO section, or all if `wanted` is undefined. */
export function infoText(server: ServerState, wanted: string | undefined, nowMs: number): string {
  const upSeconds = Math.floor((nowMs - server.startedMs) / 1000);
  const keyspaces = server.db.all().flatMap((db) => {
    const keys = db.keys();
    const expiring = keys.filter((key) => db.expiry(key) !== undefined).length;
    return keys.length ? [[`db${db.index}`, `keys=${keys.length},expires=${expiring},avg_ttl=0`] as const] : [];
  });
  const usedBytes = OWN_BYTES + server.db.dump().length;
  const sections: Record<string, string> = {
    server: section('Server', {
      redis_version: server.version,
      redis_mode: 'standalone',
      os: 'Linux 6.8.0-60-generic x86_64',
      arch_bits: 64,
      process_id: server.pid,
      tcp_port: server.config.get('port')!,
      uptime_in_seconds: upSeconds,
      uptime_in_days: Math.floor(upSeconds / 86_400),
      executable: '/usr/local/bin/redis-server',
    }),
    clients: section('Clients', { connected_clients: server.clients, maxclients: server.config.get('maxclients')!, blocked_clients: 0 }),
    memory: section('Memory', {
      used_memory: usedBytes,
      used_memory_human: human(usedBytes),
      maxmemory: server.config.get('maxmemory')!,
      maxmemory_policy: server.config.get('maxmemory-policy')!,
    }),
    persistence: section('Persistence', {
      loading: 0,
      rdb_changes_since_last_save: server.changesSinceSave,
      rdb_bgsave_in_progress: 0,
      rdb_last_save_time: Math.floor(server.lastSaveMs / 1000),
      rdb_last_bgsave_status: 'ok',
      aof_enabled: server.config.get('appendonly') === 'yes' ? 1 : 0,
    }),
    stats: section('Stats', {
      total_connections_received: server.connectionsReceived,
      total_commands_processed: server.commandsProcessed,
      expired_keys: server.db.expired,
      pubsub_channels: server.channels.size,
      pubsub_patterns: server.patterns.size,
    }),
    replication: section('Replication', replicationOf(server)),
    keyspace: section('Keyspace', Object.fromEntries(keyspaces)),
  };
  const name = wanted?.toLowerCase();
  if (name && !['all', 'default', 'everything'].includes(name)) return sections[name] ?? '';
  return Object.values(sections).join('\r\n');
}

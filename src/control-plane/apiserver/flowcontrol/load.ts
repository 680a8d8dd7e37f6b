/** Counts requests by client for the page's Load scene. A real API server has no such table. */
import type { load } from '#contracts';
import type { User } from '../authentication/user.ts';
import { podOf } from '../clients.ts';
import type { RequestInfo } from '../request-info.ts';
import type { Level } from './level.ts';

const CLIENTS_MAX = 64;
const PODS_MAX = 64;
const POD_MEMORY_MS = 60_000;
/** The cap on `ClientCounts.lead`. A client's displayed verb and resource change after at most this many other requests in a row. */
const LEAD_MAX = 20;

export interface ClientCounts {
  readonly stats: { -readonly [Key in Exclude<keyof load.ClientLoad, 'pods'>]: load.ClientLoad[Key] };
  /** When each pod was last seen. */
  readonly pods: Map<string, { seenMs: number }>;
  /**
   * A majority-vote counter for the client's most common verb and resource: +1 for a request that has them, and -1 for any other. At 0, the
   * next request replaces them.
   */
  lead: number;
  seenMs: number;
}

function addBounded<T extends { readonly seenMs: number }>(entries: Map<string, T>, max: number, key: string, entry: T): T {
  if (entries.size >= max) entries.delete([...entries].reduce((a, b) => (b[1].seenMs < a[1].seenMs ? b : a))[0]);
  entries.set(key, entry);
  return entry;
}

export class ClientTable {
  private readonly clients = new Map<string, ClientCounts>();

  count(info: RequestInfo, user: User, schema: string, level: string, arrivedMs: number): ClientCounts {
    const key = `${level} ${user.name}`;
    const client =
      this.clients.get(key) ??
      addBounded(this.clients, CLIENTS_MAX, key, {
        stats: {
          user: user.name,
          level,
          flowSchema: '',
          verb: '',
          resource: '',
          requests: 0,
          rejected: 0,
          waitedMs: 0,
          dequeued: 0,
          finished: 0,
          executedMs: 0,
        },
        pods: new Map(),
        lead: 0,
        seenMs: 0,
      });
    const { stats, pods } = client;
    const resource = info.resource || info.path;
    if (client.lead === 0) {
      stats.verb = info.verb;
      stats.resource = resource;
    }
    client.lead = stats.verb === info.verb && stats.resource === resource ? Math.min(LEAD_MAX, client.lead + 1) : client.lead - 1;
    client.seenMs = arrivedMs;
    stats.flowSchema = schema;
    stats.requests++;
    const pod = podOf(user);
    if (pod) (pods.get(pod) ?? addBounded(pods, PODS_MAX, pod, { seenMs: 0 })).seenMs = arrivedMs;
    return client;
  }

  list(nowMs: number): load.ClientLoad[] {
    return [...this.clients.values()].map(({ stats, pods }) => ({
      pods: [...pods].filter(([, { seenMs }]) => nowMs - seenMs < POD_MEMORY_MS).map(([pod]) => pod),
      ...stats,
    }));
  }
}

export function levelLoad({ name, isExempt, queuing, queues, bounds, limit, seatsInUse, executing, counts }: Level): load.LevelLoad {
  const { requests, dispatched, rejected, waitedMs, executedMs } = counts;
  return {
    name,
    type: isExempt ? 'Exempt' : queuing ? 'Queue' : 'Reject',
    nominalSeats: bounds.nominal,
    limitSeats: limit,
    seatsInUse,
    executing: executing.size,
    waiting: queues.waitingCount,
    queues: queuing?.queues ?? 0,
    queueLengthLimit: queuing?.queueLengthLimit ?? 0,
    queueLengths: [...queues.active.values()].map(({ waiting }) => waiting.length).filter((length) => length > 0),
    requests,
    finished: dispatched - executing.size,
    rejected,
    waitedMs,
    dequeued: dispatched + counts.cancelled,
    executedMs,
  };
}

/** The cache plugin of one server block. A full cache evicts its oldest entry, where the real one picks at random. */
import type { DnsAnswer, DnsQuery, Process } from '#host';
import { parseDuration } from '#stdlib';
import { isInZone, wholeNumber, type CorefilePlugin, type ServerBlock } from './corefile.ts';
import { CACHE_ENTRY_BYTES, resizableMemory } from './costs.ts';
import { labelsOf, type DnsMetrics } from './metrics.ts';

const KINDS = ['success', 'denial'] as const;
type Kind = (typeof KINDS)[number];

const DEFAULT_CAPACITY = 9_984;
const CAPACITY_MIN = 1_024;
const CAPACITY_MAX = 20_000;

/** The capacity and TTL limits for one class of answers. TTLs are in seconds. */
interface Rules {
  capacity: number;
  maxTtl: number;
  minTtl: number;
  disabledZones: readonly string[];
}

interface CacheSettings extends Readonly<Record<Kind, Rules>> {
  readonly zones: readonly string[];
  failureTtl: number;
}

/** Reads the cache plugin's settings from the Corefile. Throws if they're invalid. */
export function cacheSettingsOf({ args, properties }: CorefilePlugin): CacheSettings {
  const hasTtl = /^-?\d+$/.test(args[0] ?? '');
  if (hasTtl && Number(args[0]) <= 0) throw new Error(`plugin/cache: cache TTL can not be zero or negative: ${args[0]}`);
  const rulesOf = (maxTtl: number): Rules => ({
    capacity: DEFAULT_CAPACITY,
    maxTtl: hasTtl ? Number(args[0]) : maxTtl,
    minTtl: 5,
    disabledZones: [],
  });
  const orAll = (zones: readonly string[]): readonly string[] => (zones.length > 0 ? zones : ['.']);
  const settings = { zones: orAll(args.slice(Number(hasTtl))), success: rulesOf(3_600), denial: rulesOf(1_800), failureTtl: 5 };
  for (const [name, first = '', ...rest] of properties) {
    if (name === 'servfail') settings.failureTtl = parseDuration(first) / 1_000;
    else if (name === 'disable') {
      if (first !== 'success' && first !== 'denial') throw new Error('plugin/cache: cache type for disable must be "success" or "denial"');
      settings[first].disabledZones = orAll(rest);
    } else if (name === 'success' || name === 'denial') {
      const rules = settings[name];
      rules.capacity = Math.min(CAPACITY_MAX, Math.max(CAPACITY_MIN, wholeNumber('cache', first)));
      [rules.maxTtl = rules.maxTtl, rules.minTtl = rules.minTtl] = rest.map((word) => wholeNumber('cache', word));
    }
  }
  return settings;
}

interface Entry {
  readonly answer: DnsAnswer;
  readonly expiresMs: number;
}

export interface Cache {
  get(query: DnsQuery): DnsAnswer | undefined;
  /**
   * Caches an answer, and returns it with the TTL that it's cached for. `denialTtl` is the TTL for negative answers. It would normally come
   * from the SOA record, which the lab's answers lack.
   */
  put(query: DnsQuery, answer: DnsAnswer, denialTtl: number): DnsAnswer;
  clear(): void;
}

const keyOf = ({ name, type }: DnsQuery): string => `${type} ${name}`;
const isInAny = ({ name }: DnsQuery, zones: readonly string[]): boolean => zones.some((zone) => isInZone(name, zone));
const withTtl = (answer: DnsAnswer, id: number, ttl: number): DnsAnswer => ({
  ...answer,
  id,
  answers: answer.answers.map((record) => ({ ...record, ttl })),
});

/** Creates a server block's cache. Returns undefined if the block has no cache plugin. */
export function createCache(
  process: Pick<Process, 'checkpoint' | 'clock' | 'holdMemory'>,
  block: ServerBlock,
  metrics: DnsMetrics,
): Cache | undefined {
  const plugin = block.plugins.find(({ name }) => name === 'cache');
  if (!plugin) return undefined;
  const { checkpoint, clock } = process;
  const settings = cacheSettingsOf(plugin);
  const { server, zone } = labelsOf(block);
  const keptEntries = (kind: Kind): Map<string, Entry> => checkpoint.map(`cache/${zone}:${block.port}/${kind}`);
  const entries = { success: keptEntries('success'), denial: keptEntries('denial') };
  const resize = resizableMemory(process);
  let charged = 0;
  const account = (): void => {
    const size = entries.success.size + entries.denial.size;
    resize((size - charged) * CACHE_ENTRY_BYTES);
    charged = size;
    for (const kind of KINDS) metrics.cacheEntries.set(entries[kind].size, server, kind, '', zone);
  };
  account();
  return {
    get(query) {
      if (!isInAny(query, settings.zones)) return undefined;
      const { id, count = 1 } = query;
      metrics.cacheRequests.add(count, server, '', zone);
      for (const kind of KINDS) {
        const entry = entries[kind].get(keyOf(query));
        if (!entry || entry.expiresMs <= clock.monotonicMs()) continue;
        metrics.cacheHits.add(count, server, kind, '', zone);
        return withTtl(entry.answer, id, Math.ceil((entry.expiresMs - clock.monotonicMs()) / 1_000));
      }
      metrics.cacheMisses.add(count, server, '', zone);
      return undefined;
    },
    put(query, answer, denialTtl) {
      const kind = answer.answers.length > 0 ? 'success' : 'denial';
      const { capacity, maxTtl, minTtl, disabledZones } = settings[kind];
      if (answer.rcode === 'REFUSED' || !isInAny(query, settings.zones) || isInAny(query, disabledZones)) return answer;
      const ownTtl = kind === 'success' ? Math.min(...answer.answers.map(({ ttl }) => ttl)) : denialTtl;
      const ttl = answer.rcode === 'SERVFAIL' ? settings.failureTtl : Math.min(maxTtl, Math.max(minTtl, ownTtl));
      if (!(ttl > 0)) return answer;
      for (const each of KINDS) entries[each].delete(keyOf(query));
      if (entries[kind].size >= capacity) entries[kind].delete(entries[kind].keys().next().value!);
      entries[kind].set(keyOf(query), { answer, expiresMs: clock.monotonicMs() + ttl * 1_000 });
      account();
      return withTtl(answer, query.id, ttl);
    },
    clear() {
      for (const kind of KINDS) entries[kind].clear();
      account();
    },
  };
}

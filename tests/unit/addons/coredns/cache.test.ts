/** The cache plugin's TTLs, zones, capacity and memory. */
import { createMetrics, NO_CHECKPOINT, type Clock, type DnsAnswer, type DnsQuery } from '#host';
import { expect, test } from 'vitest';
import { createCache } from '../../../../src/addons/coredns/cache.ts';
import { parseCorefile } from '../../../../src/addons/coredns/corefile.ts';
import { createDnsMetrics } from '../../../../src/addons/coredns/metrics.ts';

function cacheOf(plugin: string) {
  const state = { nowMs: 0, bytes: 0 };
  const holdMemory = (bytes: number) => {
    state.bytes += bytes;
    return () => void (state.bytes -= bytes);
  };
  const process = { checkpoint: NO_CHECKPOINT, clock: { monotonicMs: () => state.nowMs } as Clock, holdMemory };
  const [block] = parseCorefile(`.:53 {\n${plugin}\n}`, 'Corefile');
  return { state, cache: createCache(process, block!, createDnsMetrics(createMetrics()))! };
}

const queryOf = (name = 'db.example'): DnsQuery => ({ id: 1, name, type: 'A' });
const failure = (rcode: DnsAnswer['rcode']): DnsAnswer => ({ id: 1, rcode, authoritative: false, answers: [] });
const found = (ttl: number): DnsAnswer => ({ ...failure('NOERROR'), answers: [{ name: 'db.example', type: 'A', ttl, data: '192.0.2.1' }] });

test.each([
  ['cache', 100, found(100)],
  ['cache 30', 30, found(100)],
  ['cache 30', 5, found(1)],
  ['cache 30', 20, failure('NXDOMAIN')],
  ['cache 30', 5, failure('SERVFAIL')],
  ['cache 30', 0, failure('REFUSED')],
  ['cache 30 other', 0, found(100)],
  ['cache {\nservfail 0\n}', 0, failure('SERVFAIL')],
  ['cache {\nsuccess 2000 60 40\n}', 40, found(1)],
  ['cache {\ndisable success example\n}', 0, found(100)],
  ['cache {\ndisable success example\n}', 20, failure('NXDOMAIN')],
])('%j keeps a response for %i s', (plugin, seconds, answer) => {
  const { state, cache } = cacheOf(plugin);
  cache.put(queryOf(), answer, 20);
  while (state.nowMs < 200_000 && cache.get(queryOf())) state.nowMs += 1_000;
  expect(state.nowMs / 1_000).toBe(seconds);
});

test('its memory follows its entries, up to its capacity', () => {
  const { state, cache } = cacheOf('cache {\nsuccess 1024\n}');
  for (let index = 0; index < 1_100; index++) cache.put(queryOf(`${index}.example`), found(30), 20);
  expect(state.bytes).toBe(1_024 * 3_000);
  cache.clear();
  expect(state.bytes).toBe(0);
});

test.each(['cache 0', 'cache {\nsuccess many\n}', 'cache {\ndisable all\n}'])('%j is refused', (plugin) => {
  expect(() => cacheOf(plugin)).toThrow('plugin/cache');
});

test("a cached response has the new query's ID and the TTL that is left, and is only for its name and type", () => {
  const { state, cache } = cacheOf('cache 30');
  cache.put(queryOf(), found(30), 20);
  state.nowMs = 12_000;
  expect(cache.get({ ...queryOf(), id: 2 })).toMatchObject({ id: 2, answers: [{ ttl: 18 }] });
  expect([cache.get(queryOf('web.example')), cache.get({ ...queryOf(), type: 'AAAA' })]).toEqual([undefined, undefined]);
});

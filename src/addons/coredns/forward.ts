/** The forward plugin's exchanges with upstream servers. It asks each one once, in order, and has no health checks. */
import { DnsError, queryServer, type DnsAnswer, type DnsQuery, type Files, type Process } from '#host';
import { hasPlugin, wholeNumber, type CorefilePlugin, type ServerBlock } from './corefile.ts';
import type { DnsMetrics } from './metrics.ts';
import { emptyAnswer, type PluginContext } from './plugins.ts';

const READ_TIMEOUT_MS = 2_000;
/** The most upstream messages in flight. It stops a forwarding loop when the loop plugin isn't enabled. */
const MESSAGES_MAX = 200;
/**
 * One message can stand for a batch of queries. It counts as one query toward `max_concurrent` until the upstream has taken this long,
 * and then as the whole batch.
 */
const BATCH_OVERLAP_MS = 100;

/** Reads the forward plugin's `max_concurrent` limit, which is Infinity by default. Throws if it's invalid. */
function maxConcurrentOf({ properties }: CorefilePlugin): number {
  const setting = properties.find(([name]) => name === 'max_concurrent');
  return (setting && wholeNumber('forward', setting[1] ?? '')) || Infinity;
}

/** Throws CoreDNS's error if a `forward` line is invalid, or names a file that doesn't exist. */
export function checkForward(files: Files, plugin: CorefilePlugin): void {
  maxConcurrentOf(plugin);
  const missing = plugin.args.slice(1).find((target) => target.startsWith('/') && files.stat(target)?.kind !== 'file');
  if (missing) throw new Error(`plugin/forward: not an IP address or file: "${missing}"`);
}

/** Returns a log suffix such as ` (50 queries)`, because a batch of queries is logged as one line. */
export const batchSuffix = ({ count = 1 }: DnsQuery): string => (count > 1 ? ` (${count} queries)` : '');

export function createForwarder(process: Process, metrics: DnsMetrics): PluginContext['forward'] {
  const { clock, network, stdout } = process;
  const concurrent = new WeakMap<CorefilePlugin, number>();
  let messages = 0;
  const fail = (block: ServerBlock, query: DnsQuery, rcode: 'SERVFAIL' | 'REFUSED', reason: string): DnsAnswer => {
    const number = rcode === 'SERVFAIL' ? 2 : 5;
    if (hasPlugin(block, 'errors'))
      void stdout.write(`[ERROR] plugin/errors: ${number} ${query.name}. ${query.type}: ${reason}${batchSuffix(query)}\n`);
    return emptyAnswer(query, rcode);
  };
  const exchange = async (block: ServerBlock, servers: readonly string[], query: DnsQuery): Promise<DnsAnswer> => {
    const { id, name, type, count = 1 } = query;
    let reason = '';
    for (const server of servers) {
      const startMs = clock.monotonicMs();
      try {
        const answer = await queryServer(process, server, name, type, { count, attempts: 1, timeoutMs: READ_TIMEOUT_MS });
        metrics.upstreamDuration.observeMany(count, (clock.monotonicMs() - startMs) / 1_000, 'forward', answer.rcode, `${server}:53`);
        return { ...answer, id };
      } catch (error) {
        if (!(error instanceof DnsError)) throw error;
        reason = `read udp ${network.addresses[0]}->${server}:53: ${error.code === 'timeout' ? 'i/o timeout' : 'read: connection refused'}`;
      }
    }
    return fail(block, query, 'SERVFAIL', reason);
  };
  return async ({ block, plugin, servers }, query) => {
    const { count = 1 } = query;
    const limit = maxConcurrentOf(plugin);
    if ((concurrent.get(plugin) ?? 0) >= limit) {
      metrics.forwardRejects.add(count);
      return fail(block, query, 'REFUSED', `concurrent queries exceeded maximum ${limit}`);
    }
    if (messages >= MESSAGES_MAX) return emptyAnswer(query, 'SERVFAIL');
    let counted = 0;
    const countAs = (queries: number): void => {
      concurrent.set(plugin, (concurrent.get(plugin) ?? 0) + queries - counted);
      counted = queries;
    };
    countAs(1);
    const stop = count > 1 ? clock.after(BATCH_OVERLAP_MS, () => countAs(count)) : undefined;
    messages++;
    try {
      return await exchange(block, servers, query);
    } finally {
      messages--;
      stop?.();
      countAs(0);
    }
  };
}

/** The loop plugin: the server asks itself for a random name. If forwarding brings that query back again and again, there is a loop. */
import { queryServer, type DnsQuery, type Process } from '#host';
import { ignoreFailure } from '#stdlib';
import { hasPlugin, type ServerBlock } from './corefile.ts';
import { upstreamsOf, type PluginContext } from './plugins.ts';

/** How many times the probe query may arrive before that proves a loop. Even without a loop, it arrives twice if no upstream responds. */
const ARRIVALS_MAX = 2;

export interface LoopDetector {
  /** Sends a probe for each block that has the plugin and an upstream. */
  probe(blocks: readonly ServerBlock[]): void;
  /** Counts a query that has arrived, and returns the fatal message if it proves a loop. */
  check(query: DnsQuery, from: { readonly address: string; readonly port: number }): string | undefined;
}

export function createLoopDetector(process: Process, context: PluginContext): LoopDetector {
  const { random } = process;
  const probes = new Map<string, { readonly block: ServerBlock; arrivals: number }>();
  return {
    probe(blocks) {
      probes.clear();
      for (const block of blocks) {
        const name = `${random.below(2 ** 30)}.${random.below(2 ** 30)}.${block.zone}`.toLowerCase().replace(/\.+$/, '');
        if (!hasPlugin(block, 'loop') || !upstreamsOf(block, name, context)?.servers.length) continue;
        probes.set(name, { block, arrivals: 0 });
        void ignoreFailure(queryServer(process, '127.0.0.1', name, 'HINFO'), 'only how often the probe arrives matters');
      }
    },
    check({ name }, from) {
      const probe = probes.get(name);
      if (!probe || ++probe.arrivals <= ARRIVALS_MAX) return undefined;
      const { zone, port } = probe.block;
      return `[FATAL] plugin/loop: Loop (${from.address}:${from.port} -> :${port}) detected for zone "${zone.replace(/\.?$/, '.')}", see https://coredns.io/plugins/loop#troubleshooting. Query: "HINFO ${name}."\n`;
    },
  };
}

/** Picks the server block for a query, and runs its plugins in CoreDNS's order: rewrite, hosts, kubernetes, forward. */
import type { DnsAnswer, DnsQuery, DnsRecord, Process } from '#host';
import { isDottedQuad, loadRegexps, PatternError } from '#stdlib';
import { normalizeName, isInZone, type CorefilePlugin, type ServerBlock } from './corefile.ts';
import { answerFor, type ClusterNames } from './records.ts';

/** Where a `forward` line sends queries. */
interface Upstreams {
  readonly block: ServerBlock;
  readonly plugin: CorefilePlugin;
  readonly servers: readonly string[];
}

export interface PluginContext {
  readonly names: ClusterNames;
  readonly forward: (upstreams: Upstreams, query: DnsQuery) => Promise<DnsAnswer>;
  /** Returns the name servers in a resolv.conf file that a `forward` line refers to. */
  readonly serversOf: (path: string) => readonly string[];
  /** Returns a hosts file's lines, or an empty list if it's missing. */
  readonly linesOf: (path: string) => readonly string[];
}

const HOSTS_TTL = 3600;

export const emptyAnswer = ({ id }: DnsQuery, rcode: DnsAnswer['rcode']): DnsAnswer => ({ id, rcode, authoritative: false, answers: [] });

/** Returns the block with the longest zone that contains the name, if any. */
export function blockFor(blocks: readonly ServerBlock[], name: string): ServerBlock | undefined {
  return blocks.filter(({ zone }) => isInZone(name, zone)).sort((a, b) => b.zone.length - a.zone.length)[0];
}

const pluginsOf = (block: ServerBlock, name: string): CorefilePlugin[] => block.plugins.filter((plugin) => plugin.name === name);

/** Reads `rewrite [stop|continue] name [exact|prefix|suffix|substring|regex] FROM TO`; undefined for any other plug-in or rule. */
function nameRuleOf({ name, args }: CorefilePlugin): { kind: string; from: string; to: string } | undefined {
  const tokens = ['stop', 'continue'].includes(args[0] ?? '') ? args.slice(1) : args;
  if (name !== 'rewrite' || tokens[0] !== 'name') return undefined;
  const hasKind = ['exact', 'prefix', 'suffix', 'substring', 'regex'].includes(tokens[1] ?? '');
  const [from = '', to = ''] = tokens.slice(hasKind ? 2 : 1);
  return { kind: hasKind ? tokens[1]! : 'exact', from, to };
}

/** Compiles the patterns of `rewrite` rules, and loads the engine only if there is one. Throws an Error with CoreDNS' text. */
export async function withPatterns(process: Pick<Process, 'load'>, blocks: readonly ServerBlock[]): Promise<readonly ServerBlock[]> {
  if (!blocks.some(({ plugins }) => plugins.some((plugin) => nameRuleOf(plugin)?.kind === 'regex'))) return blocks;
  const regexps = await process.load(loadRegexps);
  const compiled = (plugin: CorefilePlugin): CorefilePlugin => {
    const rule = nameRuleOf(plugin);
    try {
      return rule?.kind === 'regex' ? { ...plugin, pattern: regexps.compile(rule.from, { dialect: 'go' }) } : plugin;
    } catch (error) {
      if (!(error instanceof PatternError)) throw error;
      throw new Error(`plugin/rewrite: invalid regex matching pattern: ${rule!.from}`, { cause: error });
    }
  };
  return blocks.map((block) => ({ ...block, plugins: block.plugins.map(compiled) }));
}

/** Applies the block's `rewrite` rules to a name. */
export function rewritten(block: ServerBlock, name: string): string {
  for (const plugin of block.plugins) {
    const rule = nameRuleOf(plugin);
    if (!rule) continue;
    const { kind, from, to } = rule;
    const [old, fresh] = [normalizeName(from), normalizeName(to)];
    if (kind === 'exact' && name === old) return fresh;
    if (kind === 'suffix' && name.endsWith(old)) return name.slice(0, name.length - old.length) + fresh;
    if (kind === 'prefix' && name.startsWith(old)) return fresh + name.slice(old.length);
    if (kind === 'substring' && name.includes(old)) return name.replace(old, fresh);
    const match = (plugin.pattern?.find(`${name}.`) ?? plugin.pattern?.find(name))?.groups;
    if (match) return fresh.replace(/\{(\d+)\}/g, (_whole, group: string) => match[Number(group)] ?? '');
  }
  return name;
}

/** The hosts plugin. Returns undefined to fall through to the next plugin. */
function fromHosts(block: ServerBlock, query: DnsQuery, linesOf: PluginContext['linesOf']): DnsAnswer | undefined {
  for (const { args, properties } of pluginsOf(block, 'hosts')) {
    const isAddress = (word: string | undefined): boolean => isDottedQuad(word ?? '');
    const file = (args[0] ? linesOf(args[0]) : []).map((line) => line.replace(/#.*/, '').trim().split(/\s+/));
    const entries = [...file, ...properties].filter(([address]) => isAddress(address));
    const ttl = Number(properties.find(([word]) => word === 'ttl')?.[1] ?? HOSTS_TTL);
    const found = entries.filter(([, ...hosts]) => hosts.some((host) => normalizeName(host) === query.name));
    const records = query.type === 'A' ? found.map(([address]): DnsRecord => ({ name: query.name, type: 'A', ttl, data: address! })) : [];
    if (found.length) return { id: query.id, rcode: 'NOERROR', authoritative: true, answers: records };
    if (!properties.some(([word]) => word === 'fallthrough')) return { id: query.id, rcode: 'NXDOMAIN', authoritative: true, answers: [] };
  }
  return undefined;
}

/**
 * Returns the servers that a block forwards a name to, or undefined if it doesn't forward it. Loopback addresses become 127.0.0.1, because
 * they all reach this server.
 */
export function upstreamsOf(block: ServerBlock, name: string, { serversOf }: PluginContext): Upstreams | undefined {
  const plugin = pluginsOf(block, 'forward').find(({ args }) => isInZone(name, args[0] ?? '.'));
  if (!plugin) return undefined;
  const servers = plugin.args
    .slice(1)
    .flatMap((target) => (target.startsWith('/') ? serversOf(target) : [target.replace(/^dns:\/\//, '').replace(/:53$/, '')]))
    .map((server) => (/^(127(\.\d+){3}|::1)$/.test(server) ? '127.0.0.1' : server));
  return { block, plugin, servers };
}

async function forwarded(block: ServerBlock, query: DnsQuery, context: PluginContext): Promise<DnsAnswer> {
  const upstreams = upstreamsOf(block, query.name, context);
  if (!upstreams) return emptyAnswer(query, 'REFUSED');
  // The lab has no internet access, so without an upstream, external names don't exist.
  return upstreams.servers.length > 0 ? context.forward(upstreams, query) : emptyAnswer(query, 'NXDOMAIN');
}

/** Returns a block's answer to a query that isn't in its cache. */
export async function answerBy(block: ServerBlock, query: DnsQuery, context: PluginContext): Promise<DnsAnswer> {
  const name = rewritten(block, query.name);
  const asked = { ...query, name };
  const answer =
    fromHosts(block, asked, context.linesOf) ??
    (pluginsOf(block, 'kubernetes').length ? answerFor(context.names, asked) : undefined) ??
    (await forwarded(block, asked, context));
  if (name === query.name) return answer;
  // Restore the name that the client asked for.
  return { ...answer, answers: answer.answers.map((record) => (record.name === name ? { ...record, name: query.name } : record)) };
}

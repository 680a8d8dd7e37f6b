/** Prints the rules of kube-proxy's nftables mode as nft lists them: one table, with maps from each address to its Service's chain. */
import type { Backend, Crypto, Program, ServiceRule } from '#host';
import { readSaved } from '../firewall/restore.ts';
import { base32, endpointText, isOutside, removeRules, rulesOf, servicePorts, type ServicePort } from './service-ports.ts';

/** A set, map or chain in nft's listing: its heading, such as `chain services`, and its lines. */
type Part = readonly [head: string, ...lines: string[]];

const TABLE = 'ip kube-proxy';
const MASQUERADE = 'jump mark-for-masquerade';
const BY_ADDRESS = 'ip daddr . meta l4proto . th dport vmap';
const BY_PORT = 'ip daddr @nodeport-ips meta l4proto . th dport vmap';

function nameOf(crypto: Crypto, kind: string, { comment, protocol }: ServiceRule, backend?: Backend): string {
  const [service, port = ''] = comment.split(':');
  const name = `${service}/${protocol.toLowerCase()}/${port}${backend ? `__${backend.address}/${backend.port}` : ''}`;
  return `${kind}-${base32(crypto.sha256(name)).slice(0, 8)}-${name}`;
}

function partsOfPort(crypto: Crypto, { inside, outside, cluster, local, endpoints, protocol }: ServicePort): Part[] {
  const named = (kind: string, backend?: Backend): string => nameOf(crypto, kind, inside, backend);
  const { podCidr, masquerades, affinityMs } = inside;
  const sticky = affinityMs > 0 ? endpoints : [];
  const choice = (kind: string, backends: readonly Backend[], hasClusterIp: boolean): Part => [
    `chain ${named(kind)}`,
    hasClusterIp && (podCidr || masquerades)
      ? `ip daddr ${inside.address} ${protocol} dport ${inside.port} ${masquerades ? '' : `ip saddr != ${podCidr} `}${MASQUERADE}`
      : '',
    ...(affinityMs > 0 ? backends : []).map((each) => `ip saddr @${named('affinity', each)} goto ${named('endpoint', each)}`),
    `numgen random mod ${backends.length} vmap { ${backends.map((each, at) => `${at} : goto ${named('endpoint', each)}`).join(', ')} }`,
  ];
  const parts = [
    ...sticky.map((each): Part => [
      `set ${named('affinity', each)}`,
      'type ipv4_addr',
      'flags dynamic,timeout',
      `timeout ${affinityMs / 1_000}s`,
    ]),
    ...endpoints.map((each): Part => [
      `chain ${named('endpoint', each)}`,
      `ip saddr ${each.address} ${MASQUERADE}`,
      affinityMs > 0 ? `update @${named('affinity', each)} { ip saddr }` : '',
      `meta l4proto ${protocol} dnat to ${endpointText(each)}`,
    ]),
  ];
  if (cluster.length > 0) parts.push(choice('service', cluster, !inside.isLocal));
  if (local.length > 0) parts.push(choice('local', local, inside.isLocal === true));
  const toAll = `goto ${named('service')}`;
  const onlyLocal = [
    podCidr ? `ip saddr ${podCidr} ${toAll} comment "short-circuit pod traffic"` : '',
    `fib saddr type local ${MASQUERADE} comment "masquerade local traffic"`,
    `fib saddr type local ${toAll} comment "short-circuit local traffic"`,
    local.length > 0 ? `goto ${named('local')}` : '',
  ];
  if (outside[0] && cluster.length > 0)
    parts.push([`chain ${named('external')}`, ...(outside[0].isLocal ? onlyLocal : [MASQUERADE, toAll])]);
  const ranges = outside.find(({ sourceRanges }) => sourceRanges)?.sourceRanges;
  if (ranges) parts.push([`chain ${named('firewall')}`, `ip saddr != ${ranges.length > 1 ? `{ ${ranges.join(', ')} }` : ranges[0]} drop`]);
  return parts;
}

function mapsOf(crypto: Crypto, rules: readonly ServiceRule[]): Part[] {
  const map = (name: string, about: string, verdictOf: (rule: ServiceRule) => string | undefined): Part => {
    const isOfPorts = name.endsWith('nodeports');
    const elements = rules.flatMap((rule) => {
      const verdict = (rule.address === 'node') === isOfPorts && verdictOf(rule);
      return verdict ? [`${isOfPorts ? '' : `${rule.address} . `}${rule.protocol.toLowerCase()} . ${rule.port} ${verdict}`] : [];
    });
    const type = `type ${isOfPorts ? '' : 'ipv4_addr . '}inet_proto . inet_service : verdict`;
    return [`map ${name}`, type, `comment "${about}"`, elements.length > 0 ? `elements = { ${elements.join(',\n\t\t\t     ')} }` : ''];
  };
  const served = (rule: ServiceRule): string | undefined => {
    const kind = isOutside(rule) ? 'external' : rule.isLocal ? 'local' : 'service';
    return (rule.insideBackends ?? rule.backends).length > 0 ? `: goto ${nameOf(crypto, kind, rule)}` : undefined;
  };
  const refused = ({ backends, comment, withoutBackends }: ServiceRule): string | undefined =>
    backends.length > 0 ? undefined : `comment "${comment}" : ${withoutBackends === 'drop' ? 'drop' : 'goto reject-chain'}`;
  const guarded = (rule: ServiceRule): string | undefined =>
    rule.sourceRanges && `comment "${rule.comment}" : goto ${nameOf(crypto, 'firewall', rule)}`;
  return [
    map('no-endpoint-services', 'vmap to drop or reject packets to services with no endpoints', refused),
    map('no-endpoint-nodeports', 'vmap to drop or reject packets to service nodeports with no endpoints', refused),
    map('firewall-ips', 'destinations that are subject to LoadBalancerSourceRanges', guarded),
    map('service-ips', 'ClusterIP, ExternalIP and LoadBalancer IP traffic', served),
    map('service-nodeports', 'NodePort traffic', served),
  ];
}

function tableOf(crypto: Crypto, rules: readonly ServiceRule[], nodeAddress: string): Part[] {
  const hook = (type: string, at: string, priority: string, ...chains: string[]): Part => [
    `chain ${type}-${at}`,
    `type ${type} hook ${at} priority ${priority}; policy accept;`,
    ...chains.map((chain) => `${type === 'filter' ? 'ct state new ' : ''}jump ${chain}`),
  ];
  return [
    ['set nodeport-ips', 'type ipv4_addr', 'comment "IPs that accept NodePort traffic"', `elements = { ${nodeAddress} }`],
    ...mapsOf(crypto, rules),
    hook('filter', 'prerouting', 'dstnat - 10', 'firewall-check'),
    hook('filter', 'input', '-110', 'nodeport-endpoints-check', 'service-endpoints-check'),
    hook('filter', 'forward', '-110', 'service-endpoints-check'),
    hook('filter', 'output', '-110', 'service-endpoints-check', 'firewall-check'),
    hook('nat', 'prerouting', 'dstnat', 'services'),
    hook('nat', 'output', '-100', 'services'),
    hook('nat', 'postrouting', 'srcnat', 'masquerading'),
    ['chain nodeport-endpoints-check', `${BY_PORT} @no-endpoint-nodeports`],
    ['chain service-endpoints-check', `${BY_ADDRESS} @no-endpoint-services`],
    ['chain firewall-check', `${BY_ADDRESS} @firewall-ips`],
    ['chain services', `${BY_ADDRESS} @service-ips`, `${BY_PORT} @service-nodeports`],
    [
      'chain masquerading',
      'meta mark & 0x00004000 == 0x00000000 return',
      'meta mark set meta mark ^ 0x00004000',
      'masquerade fully-random',
    ],
    ['chain mark-for-masquerade', 'meta mark set meta mark | 0x00004000'],
    ['chain reject-chain', 'reject'],
    ...servicePorts(rules).flatMap((port) => partsOfPort(crypto, port)),
  ];
}

const partText = ([head, ...lines]: Part): string => `\t${head} {\n\t\t${lines.filter(Boolean).join('\n\t\t')}\n\t}\n`;

/** nft list ruleset | tables | table [ip] NAME | chain|map|set [ip] TABLE NAME, nft flush ruleset, and nft flush|delete table. */
export const nft: Program = async (process) => {
  const fail = async (message: string): Promise<number> => {
    await process.stderr.write(`Error: ${message}\n`);
    return 1;
  };
  if (!process.kernel) return fail('Operation not permitted (you must be root)');
  const [verb, what = '', table, name] = process.argv.flatMap((word) => word.split(' ')).filter((word) => !/^(ip|-n+)$/.test(word));
  if (verb === 'flush' && what === 'ruleset' && table === undefined) {
    // Flush the iptables tables too, because iptables also stores them in nf_tables.
    for (const { transaction } of await readSaved(process, '*filter\nCOMMIT\n*nat\nCOMMIT', true)) transaction.commit();
    removeRules(process.kernel, 'nftables');
    return 0;
  }
  if ((verb === 'flush' || verb === 'delete') && what === 'table' && name === undefined) {
    if (`ip ${table}` !== TABLE || rulesOf(process, 'nftables').length === 0) return fail('No such file or directory');
    removeRules(process.kernel, 'nftables');
    return 0;
  }
  if (verb !== 'list' || !['ruleset', 'tables', 'table', 'chain', 'map', 'set'].includes(what))
    return fail(
      "the lab's rules are written by kube-proxy and can only be flushed or listed: nft list ruleset, tables, table, chain, map or set",
    );
  const rules = rulesOf(process, 'nftables');
  const isOfAll = what === 'ruleset' || what === 'tables';
  const isWhole = isOfAll || what === 'table';
  const all = rules.length > 0 && (isOfAll || `ip ${table}` === TABLE) ? tableOf(process.crypto, rules, process.kernel.facts.address) : [];
  const parts = all.filter(([head]) => isWhole || head === `${what} ${name}`);
  if (parts.length === 0) return isOfAll ? 0 : fail('No such file or directory');
  const body = ` {\n${isWhole ? '\tcomment "rules for kube-proxy"\n' : ''}${parts.map(partText).join('\n')}}`;
  await process.stdout.write(`table ${TABLE}${what === 'tables' ? '' : body}\n`);
  return 0;
};

/**
 * Generates the chains of kube-proxy's iptables mode. KUBE-SERVICES jumps to KUBE-SVC-* (all endpoints) or KUBE-SVL-* (local endpoints),
 * and those jump to one KUBE-SEP-* per endpoint. External traffic first passes through KUBE-FW-* and KUBE-EXT-*.
 */
import type { Backend, Crypto, ServiceRule } from '#host';
import { comment, filterOf, jump, MASQUERADE, natOf, TO_NODE, type Match, type Rule, type Table } from './iptables-rule.ts';
import { base32, endpointText, isOutside, servicePorts, type ServicePort } from './service-ports.ts';

type Kind = 'SVC' | 'SVL' | 'SEP' | 'EXT' | 'FW';
type ChainOf = (kind: Kind, endpoint?: string) => string;

const LAST_RULE = 'kubernetes service nodeports; NOTE: this must be the last rule in this chain';
const FROM_NODE: Match = ['-m addrtype --src-type LOCAL', 'ADDRTYPE match src-type LOCAL'];

/** Returns a chain name as kube-proxy builds it: a prefix and 16 characters of a hash (portProtoHash in pkg/proxy/iptables). */
export function chainName(
  crypto: Pick<Crypto, 'sha256'>,
  prefix: `KUBE-${Kind}-`,
  service: string,
  protocol: string,
  endpoint = '',
): string {
  return prefix + base32(crypto.sha256(service + protocol + endpoint)).slice(0, 16);
}

/** Builds an iptables rule that matches the address and port of a Service rule. */
function forPort(chain: string, target: string, rule: ServiceRule, text: string, matches: readonly Match[] = []): Rule {
  const protocol = rule.protocol.toLowerCase();
  const port: Match = [`-m ${protocol} --dport ${rule.port}`, `${protocol} dpt:${rule.port}`];
  const destination = rule.address === 'node' ? {} : { destination: rule.address };
  return jump(chain, target, [comment(`${rule.comment} ${text}`.trim()), ...matches, port], { protocol, ...destination });
}

const recent = (saved: string, listed: string, chain: string): Match => [
  `-m recent ${saved} --name ${chain} --mask 255.255.255.255 --rsource`,
  `recent: ${listed} name: ${chain} side: source mask: 255.255.255.255`,
];

function loadBalancingRules({ name, inside }: ServicePort, chainOf: ChainOf, kind: Kind, backends: readonly Backend[]): Rule[] {
  const seconds = inside.affinityMs / 1_000;
  const endpoints = backends.map(endpointText);
  const to = (endpoint: string, ...matches: Match[]): Rule =>
    jump(chainOf(kind), chainOf('SEP', endpoint), [comment(`${name} -> ${endpoint}`), ...matches]);
  const byAffinity = (endpoint: string): Rule =>
    to(endpoint, recent(`--rcheck --seconds ${seconds} --reap`, `CHECK seconds: ${seconds} reap`, chainOf('SEP', endpoint)));
  const byChance = (endpoint: string, at: number): Rule => {
    // Round the probability as the kernel does, which stores it as a fraction of 2^31.
    const chance = (Math.round(2 ** 31 / (endpoints.length - at)) / 2 ** 31).toFixed(11);
    if (at === endpoints.length - 1) return to(endpoint);
    return to(endpoint, [`-m statistic --mode random --probability ${chance}`, `statistic mode random probability ${chance}`]);
  };
  return [...(seconds > 0 ? endpoints.map(byAffinity) : []), ...endpoints.map(byChance)];
}

function endpointChain({ name, protocol, inside }: ServicePort, chainOf: ChainOf, backend: Backend): Rule[] {
  const endpoint = endpointText(backend);
  const chain = chainOf('SEP', endpoint);
  const affinity = inside.affinityMs > 0 ? [recent('--set', 'SET', chain)] : [];
  return [
    jump(chain, MASQUERADE, [comment(name)], { source: backend.address }),
    jump(chain, 'DNAT', [comment(name), ...affinity, [`-m ${protocol}`, `${protocol} to:${endpoint}`]], {
      protocol,
      targetOptions: `--to-destination ${endpoint}`,
    }),
  ];
}

function clusterIpRules(rule: ServiceRule, chainOf: ChainOf): Rule[] {
  if (rule.backends.length === 0) return [];
  const chain = chainOf(rule.isLocal ? 'SVL' : 'SVC');
  const entry = forPort('KUBE-SERVICES', chain, rule, 'cluster IP');
  const mask = forPort(chain, MASQUERADE, rule, 'cluster IP');
  if (rule.masquerades) return [entry, mask];
  return rule.podCidr ? [entry, { ...mask, source: `! ${rule.podCidr}` }] : [entry];
}

function entriesFromOutside(rule: ServiceRule, chainOf: ChainOf): Rule[] {
  if (rule.address === 'node') return [forPort('KUBE-NODEPORTS', chainOf('EXT'), rule, '')];
  const allow = (source: string): Rule => jump(chainOf('FW'), chainOf('EXT'), [comment(`${rule.comment} loadbalancer IP`)], { source });
  return [
    forPort('KUBE-SERVICES', chainOf(rule.sourceRanges ? 'FW' : 'EXT'), rule, `${rule.kind} IP`),
    ...(rule.sourceRanges ?? []).map(allow),
  ];
}

/**
 * Builds a Service port's KUBE-EXT chain. With `externalTrafficPolicy: Cluster`, it masquerades the source IP, so that replies return
 * through this node.
 */
function externalChain({ comment: name, isLocal, podCidr, backends }: ServiceRule, chainOf: ChainOf): Rule[] {
  const chain = chainOf('EXT');
  const about = (what: string): Match => comment(`${what} traffic for ${name} external destinations`);
  if (!isLocal) return [jump(chain, MASQUERADE, [about('masquerade')]), jump(chain, chainOf('SVC'))];
  return [
    ...(podCidr ? [jump(chain, chainOf('SVC'), [about('pod')], { source: podCidr })] : []),
    jump(chain, MASQUERADE, [about('masquerade LOCAL'), FROM_NODE]),
    jump(chain, chainOf('SVC'), [about('route LOCAL'), FROM_NODE]),
    ...(backends.length > 0 ? [jump(chain, chainOf('SVL'))] : []),
  ];
}

/** Builds the nat table from the active Service rules. */
export function natTable(crypto: Crypto, rules: readonly ServiceRule[]): Table {
  const chains = (port: ServicePort): Rule[] => {
    if (port.endpoints.length === 0) return [];
    const chainOf: ChainOf = (kind, endpoint) => chainName(crypto, `KUBE-${kind}-`, port.name, port.protocol, endpoint);
    return [
      ...clusterIpRules(port.inside, chainOf),
      ...port.outside.flatMap((rule) => entriesFromOutside(rule, chainOf)),
      ...(port.outside[0] ? externalChain(port.outside[0], chainOf) : []),
      ...loadBalancingRules(port, chainOf, 'SVC', port.cluster),
      ...loadBalancingRules(port, chainOf, 'SVL', port.local),
      ...port.endpoints.flatMap((backend) => endpointChain(port, chainOf, backend)),
    ];
  };
  const last = jump('KUBE-SERVICES', 'KUBE-NODEPORTS', [comment(LAST_RULE), TO_NODE]);
  return natOf(rules.length > 0 ? [...servicePorts(rules).flatMap(chains), last] : []);
}

function noEndpointsRule(rule: ServiceRule): Rule {
  const chain = isOutside(rule) ? 'KUBE-EXTERNAL-SERVICES' : 'KUBE-SERVICES';
  const matches = rule.address === 'node' ? [TO_NODE] : [];
  if (rule.withoutBackends === 'drop') return forPort(chain, 'DROP', rule, 'has no local endpoints', matches);
  const reject = forPort(chain, 'REJECT', rule, 'has no endpoints', matches);
  return { ...reject, targetOptions: '--reject-with icmp-port-unreachable', listed: `${reject.listed} reject-with icmp-port-unreachable` };
}

/** Builds the per-Service filter rules, which drop or reject the packets that the nat table didn't route to an endpoint. */
export function filterTable(crypto: Crypto, rules: readonly ServiceRule[]): Table {
  const firewall = (rule: ServiceRule): Rule =>
    forPort(
      'KUBE-PROXY-FIREWALL',
      'DROP',
      rule,
      `traffic not accepted by ${chainName(crypto, 'KUBE-FW-', rule.comment, rule.protocol.toLowerCase())}`,
    );
  return filterOf([
    ...rules.filter(({ sourceRanges }) => sourceRanges).map(firewall),
    ...rules.filter(({ backends }) => backends.length === 0).map(noEndpointsRule),
  ]);
}

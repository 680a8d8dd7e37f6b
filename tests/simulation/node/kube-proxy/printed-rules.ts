/** Follows a TCP packet through the text that a node prints of its rules, as a reader would: it knows nothing of the lab's kernel. */
import { cidrContains } from '#stdlib';

/** A packet at the node whose address is `node`. */
export interface Arrival {
  readonly node: string;
  readonly source: string;
  readonly address: string;
  readonly port: string;
}

/** What becomes of it. Where chance chooses, it takes the first. */
export type Fate = 'silence' | 'refused' | { readonly to: string; readonly isMasked?: boolean };

const within = (range: string, address: string): boolean => cidrContains(range.includes('/') ? range : `${range}/32`, address);

/** By `iptables-save`. */
export function byIptables(text: string, { node, source, address, port }: Arrival): Fate | undefined {
  let isMasked = false;
  const holds = (line: string): boolean => {
    const is = (option: string, value: string): boolean => !line.includes(` ${option} `) || line.includes(` ${option} ${value} `);
    const [, not, range] = /(! )?-s (\S+)/.exec(line) ?? [];
    if (range && within(range, source) === Boolean(not)) return false;
    const typeOf = (each: string): string => (each === node ? 'LOCAL' : 'UNICAST');
    return (
      is('-d', `${address}/32`) &&
      is('-p', 'tcp') &&
      is('--dport', port) &&
      is('--src-type', typeOf(source)) &&
      is('--dst-type', typeOf(address))
    );
  };
  const walk = (table: string, chain: string): Fate | undefined => {
    for (const line of table.split('\n').filter((each) => each.startsWith(`-A ${chain} `) && holds(each))) {
      const [target, , to] = line.split(' -j ')[1]!.split(' ');
      if (target === 'DNAT') return { to: to!, isMasked };
      if (target === 'MARK') isMasked = true;
      const fate = target === 'DROP' ? 'silence' : target === 'REJECT' ? 'refused' : walk(table, target!);
      if (fate) return fate;
    }
    return undefined;
  };
  const [nat, filter] = text.split('*filter');
  return (
    walk(nat!, source === node ? 'OUTPUT' : 'PREROUTING') ??
    walk(filter!, address === node ? 'INPUT' : source === node ? 'OUTPUT' : 'FORWARD')
  );
}

/** By `nft list ruleset`. */
export function byNftables(text: string, { node, source, address, port }: Arrival): Fate | undefined {
  let isMasked = false;
  const linesOf = (head: string): string[] => text.split(`\t${head} {\n`)[1]!.split('\n\t}')[0]!.split('\n');
  const verdictOf = (line: string): string => {
    const map = /vmap @(\S+)/.exec(line)?.[1];
    const key = line.includes('@nodeport-ips') && address === node ? ` tcp . ${port} ` : ` ${address} . tcp . ${port} `;
    if (map) return linesOf(`map ${map}`).find((element) => element.includes(key)) ?? '';
    const [, not, range] = /ip saddr (!= )?(\S+)/.exec(line) ?? [];
    if ((range && within(range, source) === Boolean(not)) || (line.includes('saddr type local') && source !== node)) return '';
    return (/ip daddr (\S+)/.exec(line)?.[1] ?? address) === address ? line : '';
  };
  const walk = (chain: string): Fate | undefined => {
    for (const line of linesOf(`chain ${chain}`).map(verdictOf)) {
      const [, verb, to] = /\s(jump|goto|dnat to|mark set|drop|reject) ?([^\s,]*)/.exec(line) ?? [];
      if (verb === 'dnat to') return { to: to!, isMasked };
      if (verb === 'drop' || verb === 'reject') return verb === 'drop' ? 'silence' : 'refused';
      if (verb === 'mark set') isMasked = true;
      const fate = verb === 'jump' || verb === 'goto' ? walk(to!) : undefined;
      if (fate) return fate;
    }
    return undefined;
  };
  return walk('filter-prerouting') ?? walk('nat-prerouting') ?? walk('filter-input');
}

/** By `ipvsadm -Ln`, which tells nothing of masquerading and filters. */
export function byIpvs(text: string, { address, port }: Arrival): Fate | undefined {
  const below = text.split(`TCP  ${address}:${port} rr\n`)[1];
  if (below === undefined) return undefined;
  const to = /^ {2}-> (\S+)/.exec(below)?.[1];
  return to ? { to } : 'refused';
}

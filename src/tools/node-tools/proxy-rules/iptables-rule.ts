/** The printable form of iptables rules, and the rules that kube-proxy's iptables and ipvs modes share. */
import type { FilterChain, PacketCounters } from '#host';

/** One rule, with its text for both iptables-save and `iptables -L`. */
export interface Rule extends PacketCounters {
  readonly chain: string;
  readonly protocol?: string;
  readonly source?: string;
  readonly destination?: string;
  readonly inDevice?: string;
  readonly outDevice?: string;
  /** The match options that iptables-save prints before the target. */
  readonly match: string;
  readonly target: string;
  /** The options that iptables-save prints after the target. */
  readonly targetOptions?: string;
  /** The text that -L prints after the addresses. */
  readonly listed: string;
}

/** An iptables table, such as `nat` or `filter`, in printable form. */
export interface Table {
  readonly builtIn: readonly string[];
  readonly rules: readonly Rule[];
  /** The chains with their policies and counters, including empty ones. Only the filter table has this. */
  readonly chains?: readonly FilterChain[];
}

/** A match condition as iptables-save prints it, and as `iptables -L` does. */
export type Match = readonly [saved: string, listed: string];

/** The chain that marks a packet for masquerading. */
export const MASQUERADE = 'KUBE-MARK-MASQ';
/** The comment of every jump to KUBE-SERVICES. */
const PORTALS = 'kubernetes service portals';
/** Matches packets whose destination is one of this machine's addresses. */
export const TO_NODE: Match = ['-m addrtype --dst-type LOCAL', 'ADDRTYPE match dst-type LOCAL'];

/** Builds a rule's comment. iptables implements comments as a match (`-m comment`) that every packet passes. */
export const comment = (text: string): Match => [
  `-m comment --comment ${/[^\w-]/.test(text) ? `"${text.replace(/["'\\]/g, '\\$&')}"` : text}`,
  `/* ${text} */`,
];

export function jump(chain: string, target: string, matches: readonly Match[] = [], more: Partial<Rule> = {}): Rule {
  const words = (form: 0 | 1): string =>
    matches
      .map((match) => match[form])
      .filter(Boolean)
      .join(' ');
  return { chain, target, match: words(0), listed: words(1), ...more };
}

/** Sorts the rules by chain, with the built-in chains first. */
function tableOf(builtIn: readonly string[], rules: readonly Rule[]): Table {
  const key = ({ chain }: Rule): string => (builtIn.includes(chain) ? ` ${builtIn.indexOf(chain)}` : chain);
  return { builtIn, rules: [...rules].sort((a, b) => Number(key(a) > key(b)) - Number(key(a) < key(b))) };
}

export const filterOf = (rules: readonly Rule[]): Table => tableOf(['INPUT', 'FORWARD', 'OUTPUT'], rules);

/** Builds the nat table. Unless `rules` is empty, it adds the jumps from the built-in chains and the masquerading rules. */
export function natOf(rules: readonly Rule[]): Table {
  const frame = [
    jump('PREROUTING', 'KUBE-SERVICES', [comment(PORTALS)]),
    jump('OUTPUT', 'KUBE-SERVICES', [comment(PORTALS)]),
    jump('POSTROUTING', 'KUBE-POSTROUTING', [comment('kubernetes postrouting rules')]),
    jump(MASQUERADE, 'MARK', [['', 'MARK or 0x4000']], { targetOptions: '--set-xmark 0x4000/0x4000' }),
    jump('KUBE-POSTROUTING', 'RETURN', [['-m mark ! --mark 0x4000/0x4000', 'mark match ! 0x4000/0x4000']]),
    jump('KUBE-POSTROUTING', 'MARK', [['', 'MARK xor 0x4000']], { targetOptions: '--set-xmark 0x4000/0x0' }),
    jump('KUBE-POSTROUTING', 'MASQUERADE', [comment('kubernetes service traffic requiring SNAT'), ['', 'random-fully']], {
      targetOptions: '--random-fully',
    }),
  ];
  return tableOf(['PREROUTING', 'INPUT', 'OUTPUT', 'POSTROUTING'], rules.length > 0 ? [...rules, ...frame] : []);
}

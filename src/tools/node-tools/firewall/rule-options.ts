/** Reads the options of an iptables rule into conditions, spelled and ordered as iptables-save prints them. */
import type { FilterCondition, FilterRule, Process } from '#host';
import { addressesOf, UsageError } from '#shell';
import { isIpv4, netmaskLength, networkAddress } from '#stdlib';

type Option = FilterCondition[0];

/** One option of a rule. `name` is the option's shortest form, without dashes. */
export interface RuleOption {
  readonly name: string;
  readonly value: string;
  readonly isNegated: boolean;
}

/** The options that need no module, in the order in which they're printed. */
export const BASIC_OPTIONS: readonly string[] = ['s', 'd', 'i', 'o', 'p'];

/** The modules of `-m`, with their options. */
export const MODULES: ReadonlyMap<string, readonly string[]> = new Map([
  ['tcp', ['sport', 'dport', 'syn']],
  ['udp', ['sport', 'dport']],
  ['icmp', ['icmp-type']],
  ['multiport', ['sports', 'dports', 'ports']],
  ['state', ['state']],
  ['conntrack', ['ctstate']],
  ['comment', ['comment']],
  ['mark', ['mark']],
]);

const PROTOCOLS: Readonly<Record<string, number>> = {
  all: 0,
  icmp: 1,
  igmp: 2,
  ipencap: 4,
  tcp: 6,
  udp: 17,
  gre: 47,
  esp: 50,
  ah: 51,
  vrrp: 112,
  sctp: 132,
};
const SERVICES: ReadonlyMap<string, number> = new Map(
  Object.entries({
    ftp: 21,
    ssh: 22,
    telnet: 23,
    smtp: 25,
    domain: 53,
    http: 80,
    www: 80,
    ntp: 123,
    bgp: 179,
    https: 443,
    nfs: 2049,
    mysql: 3306,
    postgresql: 5432,
    redis: 6379,
  }),
);
const STATES: readonly string[] = ['INVALID', 'NEW', 'RELATED', 'ESTABLISHED', 'UNTRACKED'];
const ICMP_TYPES: ReadonlyMap<string, string> = new Map(
  Object.entries({
    any: 'any',
    'echo-reply': '0',
    pong: '0',
    'destination-unreachable': '3',
    'echo-request': '8',
    ping: '8',
    'time-exceeded': '11',
  }),
);
const REJECTIONS = /^(tcp-reset|icmp-(net|host|port|proto)-unreachable|icmp-(net|host|admin)-prohibited)$/;
export const ENTRIES_MAX = 1_000;
const MULTIPORT_MAX = 15;
const LAST_PORT = 65_535;

/** Throws the error for a command line that iptables can't use. */
export function misuse(message: string): never {
  throw new UsageError(message, 2);
}

function readPort(text: string): number {
  return /^\d+$/.test(text) && Number(text) <= LAST_PORT
    ? Number(text)
    : (SERVICES.get(text) ?? misuse(`invalid port/service \`${text}' specified`));
}

function readRange(text: string): string {
  const colon = text.indexOf(':');
  if (colon < 0) return String(readPort(text));
  const [from, to] = [readPort(text.slice(0, colon) || '0'), readPort(text.slice(colon + 1) || String(LAST_PORT))];
  return from > to ? misuse('invalid portrange (min > max)') : [...new Set([from, to])].join(':');
}

function readValue({ name, value }: RuleOption): string {
  if (name.endsWith('port')) return readRange(value);
  if (name.endsWith('ports'))
    return value.split(/[,:]/).length > MULTIPORT_MAX ? misuse('too many ports specified') : value.split(',').map(readRange).join();
  if (name.endsWith('state')) {
    const given = value.toUpperCase().split(',');
    return given.every((state) => STATES.includes(state))
      ? STATES.filter((state) => given.includes(state)).join()
      : misuse(`Bad ${name} "${value}"`);
  }
  if (name === 'p') {
    const known = Object.keys(PROTOCOLS).find((each) => each === value.toLowerCase() || String(PROTOCOLS[each]) === value);
    return known ?? (/^\d+$/.test(value) && Number(value) < 256 ? value : misuse(`unknown protocol "${value}" specified`));
  }
  if (name === 'icmp-type') return ICMP_TYPES.get(value) ?? (/^\d+$/.test(value) ? value : misuse(`Unknown ICMP type \`${value}'`));
  if (name === 'mark' && value !== '0x4000/0x4000') misuse("the lab supports only kube-proxy's mark, 0x4000/0x4000");
  return value;
}

async function readNetworks(process: Process, list: string): Promise<string[]> {
  const networks: string[] = [];
  for (const text of list.split(',')) {
    const [host = '', mask = '32'] = text.split(/\/(.*)/);
    const length =
      /^\d+$/.test(mask) && Number(mask) <= 32 ? Number(mask) : (netmaskLength(mask) ?? misuse(`invalid mask \`${mask}' specified`));
    const addresses = (length === 0 ? ['0.0.0.0'] : await addressesOf(process, host)).filter(isIpv4);
    if (addresses.length === 0) misuse(`host/network \`${host}' not found`);
    networks.push(...addresses.map((address) => `${networkAddress(`${address}/${length}`)}/${length}`));
  }
  return networks;
}

function checkModule(name: string, protocol: string, options: readonly RuleOption[]): void {
  const own = MODULES.get(name)!;
  if (name === 'multiport' && !['tcp', 'udp', 'sctp'].includes(protocol))
    misuse("multiport needs `-p tcp', `-p udp', `-p udplite', `-p sctp' or `-p dccp'");
  if (name in PROTOCOLS && name !== protocol) misuse(`the match "${name}" needs -p ${name}`);
  if (!(name in PROTOCOLS) && !options.some((option) => own.includes(option.name)))
    misuse(`${name}: option "--${own[0]}" must be specified`);
}

/** Returns a rule's match conditions, such as `-p tcp` or `--dport 22`, in order. */
function matchesOf(chain: string, given: readonly RuleOption[]): RuleOption[] {
  const modules = given.filter(({ name }) => name === 'm').map(({ value }) => value);
  const protocol = given.filter(({ name, isNegated }) => name === 'p' && !isNegated).map(readValue)[0] ?? '';
  // With `-m multiport` and no --dports or --sports, --dport and --sport are read as abbreviations of those options.
  const isAbbreviated = modules.includes('multiport') && !given.some(({ name }) => name.endsWith('ports'));
  const options = given.map((option) => (isAbbreviated && option.name.endsWith('port') ? { ...option, name: `${option.name}s` } : option));
  const known = [...BASIC_OPTIONS, ...[protocol, ...modules].flatMap((name) => MODULES.get(name) ?? [])];
  const matches = options.filter(({ name }) => !['m', 'j', 'reject-with'].includes(name));
  for (const { name } of matches) {
    if (!known.includes(name)) misuse(`unknown option "--${name}"`);
    if ((name === 'o' && chain === 'INPUT') || (name === 'i' && chain === 'OUTPUT')) misuse(`Can't use -${name} with ${chain}\n`);
  }
  for (const name of modules) checkModule(name, protocol, options);
  const groups = [BASIC_OPTIONS, ...matches.map(({ name }) => [...MODULES.values()].find((names) => names.includes(name)) ?? [])];
  return [...new Set(groups.flat())].flatMap((name) => matches.filter((match) => match.name === name));
}

/** Returns one rule for each pair of source and destination. Throws UsageError. */
export async function readRules(process: Process, chain: string, options: readonly RuleOption[]): Promise<FilterRule[]> {
  const valueOf = (wanted: string): string | undefined => options.find(({ name }) => name === wanted)?.value;
  const target = valueOf('j') ?? '';
  const rejectWith = valueOf('reject-with') ?? (target === 'REJECT' ? 'icmp-port-unreachable' : undefined);
  if (rejectWith !== undefined && target !== 'REJECT') misuse('unknown option "--reject-with"');
  if (rejectWith !== undefined && !REJECTIONS.test(rejectWith)) misuse(`unknown reject type "${rejectWith}"`);
  const isAddress = ({ name }: RuleOption): boolean => name === 's' || name === 'd';
  let variants: FilterCondition[][] = [[]];
  for (const match of matchesOf(chain, options)) {
    const values = isAddress(match) ? await readNetworks(process, match.value) : [readValue(match)];
    if (variants.length * values.length > ENTRIES_MAX) misuse(`the lab supports at most ${ENTRIES_MAX} rules`);
    const name = match.name as Option;
    const isAlwaysTrue = (value: string): boolean => (isAddress(match) && value === '0.0.0.0/0') || (name === 'p' && value === 'all');
    if (match.isNegated && name === 'p' && values[0] === 'all') misuse('rule would never match protocol');
    const conditionsOf = (value: string): FilterCondition[] =>
      match.isNegated ? [[name, value, true]] : isAlwaysTrue(value) ? [] : [[name, value]];
    variants = variants.flatMap((conditions) => values.map((value) => [...conditions, ...conditionsOf(value)]));
  }
  if (variants.length > 1 && options.some((option) => isAddress(option) && option.isNegated))
    misuse('! not allowed with multiple source or destination IP addresses');
  return variants.map((conditions) => ({ chain, conditions, target, rejectWith }));
}

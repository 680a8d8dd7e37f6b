/** Parses an iptables command line. Plain getopt parsing isn't enough, because of `!` and the commands' optional operands. */
import { withDashes } from '#stdlib';
import { BASIC_OPTIONS, misuse, MODULES, type RuleOption } from './rule-options.ts';

export interface Command {
  /** The command's letter, such as `A`. */
  readonly verb: string;
  readonly table: string;
  readonly operands: readonly string[];
  readonly flags: ReadonlySet<string>;
  readonly options: readonly RuleOption[];
}

const LONG_NAMES: Readonly<Record<string, string>> = {
  ...{ append: 'A', check: 'C', delete: 'D', insert: 'I', replace: 'R', list: 'L', 'list-rules': 'S', flush: 'F', zero: 'Z', policy: 'P' },
  ...{ 'new-chain': 'N', 'delete-chain': 'X', 'rename-chain': 'E', table: 't', wait: 'w', ipv4: '4' },
  ...{ numeric: 'n', verbose: 'v', exact: 'x', source: 's', src: 's', destination: 'd', dst: 'd', protocol: 'p', jump: 'j', match: 'm' },
  ...{ 'in-interface': 'i', 'out-interface': 'o', 'source-port': 'sport', 'destination-port': 'dport', goto: 'g', fragment: 'f' },
  ...{ 'source-ports': 'sports', 'destination-ports': 'dports', 'set-counters': 'c' },
};
const OPERANDS_MAX: Readonly<Record<string, number>> = { A: 1, C: 1, D: 2, I: 2, R: 2, L: 2, S: 2, F: 1, Z: 2, P: 2, N: 1, X: 1, E: 2 };
const FLAGS: readonly string[] = ['n', 'v', 'x', '4', 'line-numbers'];
const RULE_OPTIONS: readonly string[] = [...BASIC_OPTIONS, 'j', 'm', 'reject-with', 'tcp-flags', ...new Set([...MODULES.values()].flat())];
const OTHER_TARGETS = /^(LOG|NFLOG|NFQUEUE|MARK|CONNMARK|DNAT|SNAT|MASQUERADE|REDIRECT|TCPMSS|TRACE|NOTRACK|CT)$/;

/** Removes the next option from `words` and returns its name. Anything attached to it, as in `-nvL` or `--dport=22`, is left in `words`. */
function takeName(words: string[]): string {
  const word = words.shift() ?? '!';
  if (!/^-./.test(word)) misuse(`Bad argument \`${word}'`);
  if (!word.startsWith('--')) {
    if (word.length > 2) words.unshift(`${FLAGS.includes(word[1]!) ? '-' : ''}${word.slice(2)}`);
    return word[1]!;
  }
  const [start = '', value] = word.slice(2).split(/=(.*)/s);
  if (value !== undefined) words.unshift(value);
  const names = [...Object.keys(LONG_NAMES), ...FLAGS, ...RULE_OPTIONS].filter((name) => name.length > 1 && name.startsWith(start));
  const name = names.includes(start) ? start : names.length === 1 ? names[0]! : misuse(`unknown option "${word}"`);
  return LONG_NAMES[name] ?? name;
}

const takeValue = (words: string[], name: string): string => words.shift() ?? misuse(`option "${withDashes(name)}" requires an argument`);

function takeRuleOption(words: string[], name: string, isNegated: boolean): RuleOption {
  if (['g', 'f', 'c'].includes(name)) misuse(`the lab doesn't support -${name}`);
  if (!RULE_OPTIONS.includes(name)) misuse(`unknown option "${withDashes(name)}"`);
  if (name === 'tcp-flags' && words.splice(0, 2).join(' ') !== 'FIN,SYN,RST,ACK SYN')
    misuse('the lab supports no other TCP flags than --syn');
  if (name === 'syn' || name === 'tcp-flags') return { name: 'syn', value: '', isNegated };
  const value = takeValue(words, name);
  if (name === 'm' && !MODULES.has(value)) misuse(`Couldn't load match \`${value}': the lab has ${[...MODULES.keys()].join(', ')}`);
  if (name === 'j' && OTHER_TARGETS.test(value)) misuse(`the lab doesn't support the target ${value}`);
  return { name, value, isNegated };
}

/** Parses the arguments of one iptables command. Throws UsageError. */
export function readCommand(argv: readonly string[], table = 'filter'): Command {
  const words = [...argv];
  const flags = new Set<string>();
  const operands: string[] = [];
  const options: RuleOption[] = [];
  let verb: string | undefined;
  while (words.length > 0) {
    const isNegated = words[0] === '!';
    if (isNegated) words.shift();
    const name = takeName(words);
    if (isNegated && (!RULE_OPTIONS.includes(name) || ['j', 'm', 'comment', 'reject-with'].includes(name)))
      misuse(`unexpected ! flag before ${withDashes(name)}`);
    if (name in OPERANDS_MAX) {
      verb = verb ? misuse(`Cannot use -${name} with -${verb}`) : name;
      while (operands.length < OPERANDS_MAX[name]! && !/^[-!]/.test(words[0] ?? '-')) operands.push(words.shift()!);
    } else if (FLAGS.includes(name)) flags.add(name);
    else if (name === 't') table = takeValue(words, name);
    // Ignore -w and its optional timeout. Changes are atomic, so there's no lock to wait for.
    else if (name === 'w') words.splice(0, /^\d+$/.test(words[0] ?? '') ? 1 : 0);
    else if (name !== 'm' && options.some((option) => option.name === name)) misuse(`multiple ${withDashes(name)} flags not allowed`);
    else options.push(takeRuleOption(words, name, isNegated));
  }
  if (!verb) misuse('no command specified');
  if ('ACDIRPNE'.includes(verb) && operands.length === 0) misuse(`option "-${verb}" requires an argument`);
  const takesRule = 'ACIR'.includes(verb) || (verb === 'D' && operands.length === 1);
  if (!takesRule && options[0]) misuse(`Illegal option \`${withDashes(options[0].name)}' with this command`);
  if (!'PE'.includes(verb) && !/^[1-9]\d*$/.test(operands[1] ?? '1')) misuse(`Invalid rule number \`${operands[1]}'`);
  return { verb, table, operands, flags, options };
}

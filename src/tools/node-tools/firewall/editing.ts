/** The iptables commands that change the filter table. Each returns a new table instead of modifying the old one. */
import { FILTER_JUMPS_MAX, isSameRule, type FilterRule, type FilterTable } from '#host';
import { UsageError } from '#shell';
import type { Command } from './command-line.ts';
import { ENTRIES_MAX, misuse } from './rule-options.ts';

const CHAIN_NAME_LENGTH_MAX = 28;
const VERDICTS: readonly string[] = ['', 'ACCEPT', 'DROP', 'REJECT', 'RETURN'];

export const noSuchChain = (): UsageError => new UsageError('No chain/target/match by that name.');
export const chainInUse = (name: string): UsageError => new UsageError(` CHAIN_DEL failed (Device or resource busy): chain ${name}`, 4);

/** Whether the jumps between chains form a loop, nest deeper than `FILTER_JUMPS_MAX`, or fan out to more than `ENTRIES_MAX` paths. */
function hasTooManyLinks({ chains, rules }: FilterTable): boolean {
  const jumps = rules.filter(({ target }) => !VERDICTS.includes(target));
  let reached = chains.map(({ name }) => name);
  for (let depth = 0; depth < FILTER_JUMPS_MAX && reached.length <= ENTRIES_MAX; depth++)
    reached = reached.flatMap((name) => jumps.filter(({ chain }) => chain === name).map(({ target }) => target));
  return reached.length > 0;
}

function addRules(table: FilterTable, { verb, operands: [chain, number] }: Command, added: readonly FilterRule[]): FilterTable {
  const { target, rejectWith, conditions } = added[0]!;
  const failure = (reason: string): UsageError =>
    new UsageError(` RULE_${verb === 'A' ? 'APPEND' : verb === 'I' ? 'INSERT' : 'REPLACE'} failed (${reason}): rule in chain ${chain}`, 4);
  const isJump = !VERDICTS.includes(target);
  if (isJump && !table.chains.some(({ name, policy }) => name === target && !policy)) misuse(`Chain '${target}' does not exist`);
  if (rejectWith === 'tcp-reset' && !conditions.some((condition) => condition.join() === 'p,tcp')) throw failure('Invalid argument');
  if (verb === 'R' && number === undefined) misuse('-R requires a rule number');
  if (verb === 'R' && added.length > 1) misuse('Replacement rule does not specify a unique address');
  if (table.rules.length + added.length > ENTRIES_MAX) misuse(`the lab supports at most ${ENTRIES_MAX} rules`);
  const own = table.rules.filter((rule) => rule.chain === chain);
  const [at, replaced] = [verb === 'A' ? own.length : Number(number ?? 1) - 1, verb === 'R' ? 1 : 0];
  if (at + replaced > own.length) throw new UsageError(`Index of ${replaced ? 'replacement' : 'insertion'} too big.`);
  own.splice(at, replaced, ...added);
  const next = { ...table, rules: [...table.rules.filter((rule) => rule.chain !== chain), ...own] };
  if (isJump && hasTooManyLinks(next)) throw failure('Too many links');
  return next;
}

function findRules({ rules }: FilterTable, [chain, number]: readonly string[], wanted: readonly FilterRule[]): FilterRule[] {
  const own = rules.filter((rule) => rule.chain === chain);
  return wanted.map((each) => {
    const found = number ? own[Number(number) - 1] : own.find((rule) => isSameRule(rule, each));
    if (!found) throw new UsageError(number ? 'Index of deletion too big.' : 'Bad rule (does a matching rule exist in that chain?).');
    return found;
  });
}

function newName({ chains }: FilterTable, name = ''): string {
  if (chains.some((chain) => chain.name === name)) throw new UsageError('Chain already exists.');
  if (VERDICTS.includes(name) || /\s/.test(name)) misuse(`Invalid chain name \`${name}'`);
  if (name.length > CHAIN_NAME_LENGTH_MAX) misuse(`chain name \`${name}' too long (must be under ${CHAIN_NAME_LENGTH_MAX + 1} chars)`);
  if (chains.length >= ENTRIES_MAX) misuse(`the lab supports at most ${ENTRIES_MAX} chains`);
  return name;
}

/** Returns the table after one iptables command. `given` has the rules that the command's options describe. Throws UsageError. */
export function editTable(table: FilterTable, command: Command, given: readonly FilterRule[]): FilterTable {
  const { chains, rules } = table;
  const { verb, operands } = command;
  const [name, second] = operands;
  if (verb === 'N') return { rules, chains: [...chains, { name: newName(table, name) }] };
  const named = chains.find((chain) => chain.name === name);
  if (verb === 'P' && !named?.policy) throw new UsageError('Bad built-in chain name.');
  if ((name !== undefined && !named) || (verb === 'E' && named?.policy)) throw noSuchChain();
  const isSelected = (chain: string): boolean => chain === (name ?? chain);
  switch (verb) {
    case 'C':
    case 'D': {
      const found = findRules(table, operands, given);
      return verb === 'C' ? table : { chains, rules: rules.filter((rule) => !found.includes(rule)) };
    }
    case 'F':
      return { chains, rules: rules.filter(({ chain }) => !isSelected(chain)) };
    case 'Z': {
      const selected: object[] = second
        ? findRules(table, operands, given)
        : [...rules.filter(({ chain }) => isSelected(chain)), ...(named ? [named] : chains)];
      const zeroed = <T extends object>(entry: T): T => (selected.includes(entry) ? { ...entry, packets: 0, bytes: 0 } : entry);
      return { chains: chains.map(zeroed), rules: rules.map(zeroed) };
    }
    case 'P':
      if (second === undefined) misuse('-P requires a chain and a policy');
      if (second !== 'ACCEPT' && second !== 'DROP') throw new UsageError("Bad policy name. Run `dmesg' for more information.");
      return { rules, chains: chains.map((chain) => (chain === named ? { ...chain, policy: second } : chain)) };
    case 'E': {
      const renamed = (old: string): string => (old === name ? newName(table, second) : old);
      return {
        chains: chains.map((chain) => ({ ...chain, name: renamed(chain.name) })),
        rules: rules.map((rule) => ({ ...rule, chain: renamed(rule.chain), target: renamed(rule.target) })),
      };
    }
    case 'X': {
      const toDelete = named ? [named] : chains.filter(({ policy }) => !policy);
      const busy = toDelete.find((each) => each.policy ?? rules.some(({ chain, target }) => chain === each.name || target === each.name));
      if (busy) throw chainInUse(busy.name);
      return { rules, chains: chains.filter((chain) => !toDelete.includes(chain)) };
    }
    default:
      return addRules(table, command, given);
  }
}

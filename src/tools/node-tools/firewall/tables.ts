/**
 * The tables that iptables lists. The kernel stores the filter table. The nat table and the per-Service chains are generated from the
 * kernel's Service rules.
 */
import type { FilterCondition, FilterRule, Process } from '#host';
import { UsageError } from '#shell';
import { filterTable, natTable } from '../proxy-rules/iptables-mode.ts';
import { comment, filterOf, jump, type Match, type Rule, type Table } from '../proxy-rules/iptables-rule.ts';
import { ipvsModeTables } from '../proxy-rules/ipvs-mode.ts';
import { isTranslated, rulesOf } from '../proxy-rules/service-ports.ts';
import { BASIC_OPTIONS, MODULES } from './rule-options.ts';

/** Whether a chain in the filter table is generated from Service rules. */
export const isServiceChain = (name = ''): boolean => /^KUBE-((EXTERNAL-)?SERVICES|(PROXY|SOURCE-RANGES)-FIREWALL)$/.test(name);

/** The built-in chains of the tables that have no rules in the lab. */
const EMPTY_TABLES: Readonly<Record<string, readonly string[]>> = {
  mangle: ['PREROUTING', 'INPUT', 'FORWARD', 'OUTPUT', 'POSTROUTING'],
  raw: ['PREROUTING', 'OUTPUT'],
  security: ['INPUT', 'FORWARD', 'OUTPUT'],
};

function matchOf([option, value, isNegated]: FilterCondition): Match {
  const [not, spaced] = isNegated ? ['!', '! '] : ['', ''];
  const saved = `${spaced}--${option} ${value}`;
  if (option === 'syn') return [`${spaced}--tcp-flags FIN,SYN,RST,ACK SYN`, `flags:${not}0x17/0x02`];
  if (option.endsWith('port')) return [saved, `${option[0]}pt${value.includes(':') ? 's' : ''}:${not}${value}`];
  if (option.endsWith('ports')) return [saved, `multiport ${option} ${not && ' !'}${value}`];
  return [saved, option === 'mark' ? `mark match ${spaced}${value}` : `${spaced}${option.replace('-', '')} ${value}`];
}

function printable({ chain, target, conditions, rejectWith, packets, bytes }: FilterRule): Rule {
  const [source, destination, inDevice, outDevice, protocol] = BASIC_OPTIONS.map((name) => {
    const [, value, isNegated] = conditions.find(([option]) => option === name) ?? [];
    return value && `${isNegated ? '! ' : ''}${value.replace('/32', '')}`;
  });
  const moduleOf = ([option]: FilterCondition): string | undefined =>
    [protocol ?? '', ...MODULES.keys()].find((name) => MODULES.get(name)?.includes(option));
  const matches = conditions.flatMap((condition, at): Match[] => {
    const name = moduleOf(condition);
    if (!name) return [];
    if (name === 'comment') return [comment(condition[1])];
    if (at > 0 && moduleOf(conditions[at - 1]!) === name) return [matchOf(condition)];
    return [[`-m ${name}`, name === 'tcp' || name === 'udp' ? name : ''], matchOf(condition)];
  });
  if (rejectWith) matches.push(['', `reject-with ${rejectWith}`]);
  const targetOptions = rejectWith && `--reject-with ${rejectWith}`;
  return jump(chain, target, matches, { source, destination, inDevice, outDevice, protocol, targetOptions, packets, bytes });
}

function serviceTable(process: Process, name: 'filter' | 'nat'): Table {
  const virtual = rulesOf(process, 'ipvs');
  if (virtual.length > 0) return ipvsModeTables(virtual)[name]!;
  const rules = rulesOf(process, 'iptables');
  return name === 'filter' ? filterTable(process.crypto, rules) : natTable(process.crypto, rules.some(isTranslated) ? rules : []);
}

/** Returns an iptables table by name. Throws UsageError if it doesn't exist. */
export function tableNamed(process: Process, name: string): Table {
  if (Object.hasOwn(EMPTY_TABLES, name)) return { builtIn: EMPTY_TABLES[name]!, rules: [] };
  if (name === 'nat') return serviceTable(process, name);
  if (name !== 'filter') throw new UsageError(`table '${name}' does not exist\nPerhaps iptables or your kernel needs to be upgraded.`, 3);
  const { chains, rules } = process.kernel!.firewall.table();
  const ofServices = rules.some(({ target }) => isServiceChain(target)) ? serviceTable(process, name).rules : [];
  return { ...filterOf([...rules.map(printable), ...ofServices]), chains };
}

/** Collects the changes of iptables commands, so that the kernel gets all of them or none. */
import type { FilterTable, Process, ServiceRule } from '#host';
import { isOutside, isTranslated, removeRules } from '../proxy-rules/service-ports.ts';
import type { Command } from './command-line.ts';
import { chainInUse, editTable, noSuchChain } from './editing.ts';
import { chainsOf } from './listing.ts';
import { misuse, readRules } from './rule-options.ts';
import { isServiceChain, tableNamed } from './tables.ts';

export class Transaction {
  readonly #edits: ((table: FilterTable) => FilterTable)[] = [];
  readonly #flushed: ((rule: ServiceRule) => boolean)[] = [];
  #draft: FilterTable;
  #flushesHostPorts = false;

  constructor(private readonly process: Process) {
    this.#draft = process.kernel!.firewall.table();
  }

  hasChain(name: string): boolean {
    return this.#draft.chains.some((chain) => chain.name === name);
  }

  /** Validates a command and adds its changes to the transaction. Throws UsageError. */
  async add(command: Command): Promise<void> {
    if (command.table !== 'filter') return this.#addToOtherTable(command);
    const { verb, options } = command;
    const [chain] = command.operands;
    if (isServiceChain(chain) && 'ACDIRE'.includes(verb)) misuse(`in this lab, ${chain} can only be listed or flushed`);
    const rules = await readRules(this.process, chain ?? '', options);
    this.#draft = editTable(this.#draft, command, rules);
    if (verb !== 'C') this.#edits.push((table) => editTable(table, command, rules));
    const isInChain = (rule: ServiceRule): boolean => !chain || chain === (isOutside(rule) ? 'KUBE-EXTERNAL-SERVICES' : 'KUBE-SERVICES');
    if (verb === 'F') this.#flushed.push((rule) => !isTranslated(rule) && isInChain(rule));
  }

  #addToOtherTable({ table: name, verb, operands: [chain, policy] }: Command): void {
    const table = tableNamed(this.process, name);
    const [first] = chainsOf(table);
    if (!'FXZ'.includes(verb) && !(verb === 'P' && policy === 'ACCEPT'))
      misuse(`in this lab, the ${name} table can only be listed or flushed`);
    if (chain !== undefined && ![...table.builtIn, ...chainsOf(table)].includes(chain)) throw noSuchChain();
    if (verb === 'X' && first) throw chainInUse(chain ?? first);
    if (verb !== 'F' || name !== 'nat') return;
    if (!chain || chain === 'KUBE-SERVICES') this.#flushed.push(isTranslated);
    else if (chain === 'KUBE-NODEPORTS') this.#flushed.push((rule) => isTranslated(rule) && rule.address === 'node');
    else if (table.rules.some((rule) => rule.chain === chain))
      misuse('the lab can flush only the whole nat table, KUBE-SERVICES or KUBE-NODEPORTS');
    this.#flushesHostPorts ||= !chain;
  }

  /** Keeps kube-proxy's Service rules, even if earlier commands in this transaction flushed their chains. */
  keepServiceRules(): void {
    this.#flushed.length = 0;
  }

  commit(): void {
    const kernel = this.process.kernel!;
    // Replay the edits on the current table, because another program may have changed it while this one was resolving a host name.
    if (this.#edits.length > 0) kernel.firewall.set(this.#edits.reduce((table, edit) => edit(table), kernel.firewall.table()));
    for (const isFlushed of this.#flushed) removeRules(kernel, 'iptables', isFlushed);
    if (!this.#flushesHostPorts) return;
    for (const { comment } of kernel.serviceRules())
      if (comment.startsWith('hostport ')) kernel.setServiceRules(comment.replace('hostport ', 'portmap/'), []);
  }
}

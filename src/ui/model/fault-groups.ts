/** The faults of links, disks, clocks and certificates in words, and which machines cannot reach which because of them. Pure. */
import type { LabFault } from '#lab';
import { faults as everyFault } from '#lab/faults';
import { faultTexts } from '../i18n/en/faults.ts';
import { inActiveLanguage } from '../i18n/languages.ts';

type LinkLabFault = Extract<LabFault, { kind: 'link' }>;
type LinkFault = LinkLabFault['fault'];
type DiskLabFault = Extract<LabFault, { kind: 'disk' }>;

/** What is wrong, as a reader counts it: machines cut off from the rest, a link in one direction or both, a disk, a clock, certificates, a client. */
type FaultFact =
  | { readonly apart: readonly string[] }
  | { readonly from: string; readonly to: string; readonly isBoth: boolean; readonly fault: LinkFault }
  | { readonly machine: string; readonly fault: DiskLabFault['fault']; readonly latencyMs?: number | undefined }
  | Extract<LabFault, { kind: 'client' }>
  | { readonly machine: string; readonly skewMs: number }
  | { readonly expired: readonly string[] };

/** A fault, or several that are one thing to a reader, and what heals it. */
export interface FaultGroup {
  readonly key: string;
  readonly fact: FaultFact;
  readonly links: readonly { readonly from: string; readonly to: string }[];
  readonly disk?: string;
}

/** What all faults say of one that is there. */
const faultLabel = (present: LabFault): string =>
  everyFault
    .flatMap((fault) => fault.describe?.(present) ?? [])
    .map((texts) => inActiveLanguage(texts))
    .join(', ');

/** `cut`, `+200 ms`, `30 % lost`, or several of them. */
export const linkFaultLabel = (fault: LinkFault): string => faultLabel({ kind: 'link', from: '', to: '', fault });

/** `disk full`. */
export const diskFaultLabel = (fault: DiskLabFault['fault']): string => faultLabel({ kind: 'disk', machine: '', fault });

/** A fault in words: `control-plane-3: disk slow`. */
export function faultText({ fact }: Pick<FaultGroup, 'fact'>): string {
  if ('apart' in fact) return fact.apart.length === 1 ? faultTexts().isolated(fact.apart[0]!) : faultTexts().apart(fact.apart);
  if ('expired' in fact) return faultTexts().expired(fact.expired);
  if ('skewMs' in fact) return `${fact.machine}: ${faultLabel({ kind: 'clock', ...fact })}`;
  if ('namespace' in fact) return `${fact.name}: ${faultLabel(fact)}`;
  if ('machine' in fact) return `${fact.machine}: ${diskFaultLabel(fact.fault)}${fact.latencyMs ? ` (${fact.latencyMs} ms)` : ''}`;
  return `${fact.from} ${fact.isBoth ? '↔' : '→'} ${fact.to}: ${linkFaultLabel(fact.fault)}`;
}

/** What is wrong between two machines, in either direction; undefined where nothing is. */
export function linkBetween(faults: readonly LabFault[], a: string, b: string): LinkFault | undefined {
  const found = faults.filter(
    (each): each is LinkLabFault => each.kind === 'link' && ((each.from === a && each.to === b) || (each.from === b && each.to === a)),
  );
  return found.find(({ fault }) => fault.down)?.fault ?? found[0]?.fault;
}

/** What is wrong with a machine's certificates or its clock, in words; undefined where nothing is. */
export function dateFaultLabel(faults: readonly LabFault[], machine: string): string | undefined {
  const found = faults.find((each) => (each.kind === 'certificates' || each.kind === 'clock') && each.machine === machine);
  return found && faultLabel(found);
}

/** The machines whose certificates have expired. */
export const expiredMachines = (faults: readonly LabFault[]): string[] =>
  faults.flatMap((each) => (each.kind === 'certificates' ? [each.machine] : []));

/** The fault of a machine's disk. */
export function diskFaultOf(faults: readonly LabFault[], machine: string): DiskLabFault['fault'] | undefined {
  return faults.find((each): each is DiskLabFault => each.kind === 'disk' && each.machine === machine)?.fault;
}

/**
 * Machines in groups that reach each other, directly or through others of the group; the largest group first. A link counts as cut when
 * either direction is. One group: there is no partition.
 */
export function partitionGroups(machines: readonly string[], faults: readonly LabFault[]): readonly (readonly string[])[] {
  const cut = new Set(
    faults.flatMap((each) => (each.kind === 'link' && each.fault.down ? [`${each.from}>${each.to}`, `${each.to}>${each.from}`] : [])),
  );
  const left = new Set(machines);
  const groups: string[][] = [];
  for (const first of machines) {
    if (!left.delete(first)) continue;
    const group = [first];
    for (const member of group)
      for (const other of left)
        if (!cut.has(`${member}>${other}`)) {
          left.delete(other);
          group.push(other);
        }
    groups.push(group);
  }
  return groups.sort((a, b) => b.length - a.length);
}

function partitionFaultGroups(groups: readonly (readonly string[])[], links: readonly LinkLabFault[]): FaultGroup[] {
  return groups.slice(1).map((group) => ({
    key: `apart/${group.join(',')}`,
    fact: { apart: group },
    links: links
      .filter(({ from, to, fault }) => fault.down && group.includes(from) !== group.includes(to))
      .map(({ from, to }) => ({ from, to })),
  }));
}

/** The faults as a reader counts them: a partition once, a link once if both directions have the same fault, a disk or clock once, all certificates once. */
export function groupFaults(machines: readonly string[], faults: readonly LabFault[]): readonly FaultGroup[] {
  const links = faults.filter((each) => each.kind === 'link');
  const apart = partitionFaultGroups(partitionGroups(machines, faults), links);
  const explained = new Set(apart.flatMap((told) => told.links.map(({ from, to }) => `${from}>${to}`)));
  const expired = expiredMachines(faults);
  const told: FaultGroup[] = [...(expired.length > 0 ? [{ key: 'certificates', fact: { expired }, links: [] }] : []), ...apart];
  const seen = new Set<string>();
  for (const { from, to, fault } of links) {
    const key = `${from}>${to}`;
    if (explained.has(key) || seen.has(key)) continue;
    const label = linkFaultLabel(fault);
    const back = links.find((each) => each.from === to && each.to === from);
    const isBoth = back !== undefined && linkFaultLabel(back.fault) === label;
    if (isBoth) seen.add(`${to}>${from}`);
    told.push({
      key,
      fact: { from, to, isBoth, fault },
      links: isBoth
        ? [
            { from, to },
            { from: to, to: from },
          ]
        : [{ from, to }],
    });
  }
  for (const each of faults)
    if (each.kind === 'disk')
      told.push({
        key: `disk/${each.machine}`,
        fact: { machine: each.machine, fault: each.fault, latencyMs: each.latencyMs },
        links: [],
        disk: each.machine,
      });
    else if (each.kind === 'clock')
      told.push({ key: `clock/${each.machine}`, fact: { machine: each.machine, skewMs: each.skewMs }, links: [] });
    else if (each.kind === 'client') told.push({ key: 'client', fact: each, links: [] });
  return told;
}

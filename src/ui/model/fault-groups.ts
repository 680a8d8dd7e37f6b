/** Groups and describes injected faults, and finds the network partitions that they cause. */
import type { LabFault } from '#lab';
import { faultTexts } from '#texts/en/faults.ts';

type LinkLabFault = Extract<LabFault, { kind: 'link' }>;
type LinkFault = LinkLabFault['fault'];
type DiskLabFault = Extract<LabFault, { kind: 'disk' }>;

/** One fault from the user's point of view: a partition, a link, a disk, a client, a clock, or expired certificates. */
type FaultFact =
  | { readonly apart: readonly string[] }
  | { readonly from: string; readonly to: string; readonly isBoth: boolean; readonly fault: LinkFault }
  | { readonly machine: string; readonly fault: DiskLabFault['fault']; readonly latencyMs?: number | undefined }
  | Extract<LabFault, { kind: 'client' }>
  | { readonly machine: string; readonly skewMs: number }
  | { readonly expired: readonly string[] };

/** One or more faults that are shown as one, with the links or the disk to repair. */
export interface FaultGroup {
  readonly key: string;
  readonly fact: FaultFact;
  readonly links: readonly { readonly from: string; readonly to: string }[];
  readonly disk?: string;
}

/** A link fault's label: `cut`, `+200 ms`, `30% packet loss`, or the last two together. */
export function linkFaultLabel({ down, latencyMs, jitterMs, loss }: LinkFault): string {
  if (down) return faultTexts().cut;
  const labels: string[] = [];
  if (latencyMs !== undefined) labels.push(`+${latencyMs} ms`);
  else if (jitterMs !== undefined) labels.push(`±${jitterMs} ms`);
  if (loss !== undefined) labels.push(faultTexts().packetLoss(Math.round(loss * 100)));
  return labels.join(', ');
}

/** A disk fault's label, such as `disk full`. */
export const diskFaultLabel = (fault: DiskLabFault['fault']): string => faultTexts().disk[fault];

/** A clock fault's label, in the largest unit that fits into the skew at least twice. */
function skewLabel(skewMs: number): string {
  const { clockAhead, clockBehind, days } = faultTexts();
  const units = [
    [86_400_000, days],
    [3_600_000, 'h'],
    [60_000, 'min'],
    [1_000, 's'],
  ] as const;
  const [unitMs, unit] = units.find(([ms]) => Math.abs(skewMs) >= 2 * ms) ?? [1, 'ms'];
  const skew = `${Math.round(Math.abs(skewMs) / unitMs)} ${unit}`;
  return skewMs > 0 ? clockAhead(skew) : clockBehind(skew);
}

/** A fault in words: `control-plane-3: disk slow`. */
export function faultText({ fact }: Pick<FaultGroup, 'fact'>): string {
  if ('apart' in fact) return fact.apart.length === 1 ? faultTexts().isolated(fact.apart[0]!) : faultTexts().apart(fact.apart);
  if ('expired' in fact) return faultTexts().expired(fact.expired);
  if ('skewMs' in fact) return `${fact.machine}: ${skewLabel(fact.skewMs)}`;
  // Don't name the client. Finding it is the learner's job.
  if ('namespace' in fact) return `API: ${faultTexts().noisyClient}`;
  if ('machine' in fact) return `${fact.machine}: ${diskFaultLabel(fact.fault)}${fact.latencyMs ? ` (${fact.latencyMs} ms)` : ''}`;
  return `${fact.from} ${fact.isBoth ? '↔' : '→'} ${fact.to}: ${linkFaultLabel(fact.fault)}`;
}

/** Describes a machine's certificate or clock fault, if it has one. */
export function dateFaultLabel(faults: readonly LabFault[], machine: string): string | undefined {
  const found = faults.find((each) => (each.kind === 'certificates' || each.kind === 'clock') && each.machine === machine);
  if (found?.kind === 'clock') return skewLabel(found.skewMs);
  return found && faultTexts().certificatesExpired;
}

export const expiredMachines = (faults: readonly LabFault[]): string[] =>
  faults.flatMap((each) => (each.kind === 'certificates' ? [each.machine] : []));

export function diskFaultOf(faults: readonly LabFault[], machine: string): DiskLabFault['fault'] | undefined {
  return faults.find((each): each is DiskLabFault => each.kind === 'disk' && each.machine === machine)?.fault;
}

/** Returns the network's connected components, largest first. A link counts as cut if either direction is. */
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

/**
 * Groups faults for display. A partition, a link with the same fault in both directions, and all expired certificates each count as one.
 */
export function groupFaults(machines: readonly string[], faults: readonly LabFault[]): readonly FaultGroup[] {
  const links = faults.filter((each) => each.kind === 'link');
  const apart = partitionFaultGroups(partitionGroups(machines, faults), links);
  const explained = new Set(apart.flatMap((group) => group.links.map(({ from, to }) => `${from}>${to}`)));
  const expired = expiredMachines(faults);
  const groups: FaultGroup[] = [...(expired.length > 0 ? [{ key: 'certificates', fact: { expired }, links: [] }] : []), ...apart];
  const seen = new Set<string>();
  for (const { from, to, fault } of links) {
    const key = `${from}>${to}`;
    if (explained.has(key) || seen.has(key)) continue;
    const label = linkFaultLabel(fault);
    const back = links.find((each) => each.from === to && each.to === from);
    const isBoth = back !== undefined && linkFaultLabel(back.fault) === label;
    if (isBoth) seen.add(`${to}>${from}`);
    groups.push({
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
      groups.push({
        key: `disk/${each.machine}`,
        fact: { machine: each.machine, fault: each.fault, latencyMs: each.latencyMs },
        links: [],
        disk: each.machine,
      });
    else if (each.kind === 'clock')
      groups.push({ key: `clock/${each.machine}`, fact: { machine: each.machine, skewMs: each.skewMs }, links: [] });
    else if (each.kind === 'client') groups.push({ key: 'client', fact: each, links: [] });
  return groups;
}

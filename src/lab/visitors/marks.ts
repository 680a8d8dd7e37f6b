/** Records when faults begin and end. It compares what is broken before and after, so it doesn't matter how a fault was injected. */
import type { LabFault, MachineInfo } from '../api/lab.ts';
import type { FaultName } from '../api/names.ts';
import type { AvailabilityMark } from '../api/visitors.ts';
import { KEPT_MS } from './periods.ts';

const MARKS_MAX = 200;
/** Changes this close together are one action. Isolating a machine, for example, sets each of its links in turn. */
const ACTION_MS = 200;
const DISK_FAULTS = { slow: 'slow-disk', full: 'full-disk', 'read-only': 'read-only-disk', 'corrupt-tail': 'damaged-disk' } as const;

interface Broken {
  readonly what: FaultName;
  readonly machine?: string;
}

type LinkFault = Extract<LabFault, { kind: 'link' }>;

function nameOfLink({ from, to, fault }: LinkFault, links: readonly LinkFault[]): FaultName {
  if (fault.down) return links.some((back) => back.from === to && back.to === from && back.fault.down) ? 'isolate' : 'cut-one-way';
  return fault.loss ? 'lossy-links' : 'slow-links';
}

/** Names the faults of links after as few machines as possible, beginning with the machine that has the most. */
function brokenLinks(links: readonly LinkFault[]): Broken[] {
  const broken: Broken[] = [];
  let rest = links.map((link) => ({ what: nameOfLink(link, links), ends: [link.from, link.to] }));
  while (rest[0]) {
    const { what } = rest[0];
    const ends = rest.filter((link) => link.what === what).flatMap((link) => link.ends);
    const counts = new Map<string, number>();
    for (const end of ends) counts.set(end, (counts.get(end) ?? 0) + 1);
    const [machine] = [...counts].sort(([, a], [, b]) => b - a)[0]!;
    broken.push({ what, machine });
    rest = rest.filter((link) => link.what !== what || !link.ends.includes(machine));
  }
  return broken;
}

function brokenBy(fault: LabFault): Broken[] {
  if (fault.kind === 'disk') return [{ what: DISK_FAULTS[fault.fault], machine: fault.machine }];
  if (fault.kind === 'clock') return [{ what: 'skew-clock', machine: fault.machine }];
  if (fault.kind === 'certificates') return [{ what: 'expire-certificates' }];
  return fault.kind === 'client' ? [{ what: 'noisy-client' }] : [];
}

export function brokenNow(machines: readonly Pick<MachineInfo, 'name' | 'power' | 'state'>[], faults: readonly LabFault[]): Broken[] {
  return [
    ...machines.filter(({ power }) => power === 'off').map(({ name }): Broken => ({ what: 'power-off', machine: name })),
    ...machines.filter(({ state }) => state === 'frozen').map(({ name }): Broken => ({ what: 'freeze-machine', machine: name })),
    ...brokenLinks(faults.filter((fault) => fault.kind === 'link')),
    ...faults.flatMap(brokenBy),
  ];
}

const byKey = (broken: readonly Broken[]): Map<string, Broken> => new Map(broken.map((each) => [`${each.what} ${each.machine}`, each]));

export class Marks {
  #marks: AvailabilityMark[] = [];
  #before = new Map<string, Broken>();
  #latest: { readonly wallMs: number; readonly broken: Map<string, Broken> } | undefined;

  /** Sets what is broken, without marking it. */
  startFrom(broken: readonly Broken[]): void {
    this.#settle();
    this.#before = byKey(broken);
  }

  update(wallMs: number, now: readonly Broken[]): void {
    const broken = byKey(now);
    const known = this.#latest?.broken ?? this.#before;
    if (known.size === broken.size && [...broken.keys()].every((key) => known.has(key))) return;
    if (this.#latest && wallMs - this.#latest.wallMs > ACTION_MS) this.#settle();
    this.#latest = { wallMs, broken };
  }

  add(mark: AvailabilityMark): void {
    const recent = this.#marks.filter(({ wallMs }) => wallMs > mark.wallMs - KEPT_MS);
    this.#marks = [...recent, mark].sort((a, b) => a.wallMs - b.wallMs).slice(-MARKS_MAX);
  }

  /** Whether the component's latest mark is a freeze. Otherwise, resuming it has no effect worth a mark. */
  showsFrozen(machine: string, component: string): boolean {
    const last = this.#marks.findLast((mark) => mark.machine === machine && mark.component === component);
    return last?.what === 'freeze' && !last.isEnd;
  }

  /** The marks so far. Unlike `list`, it leaves an action that is under way open. */
  peek(): AvailabilityMark[] {
    return [...this.#marks, ...this.#pending()];
  }

  list(): readonly AvailabilityMark[] {
    this.#settle();
    return this.#marks;
  }

  #pending(): AvailabilityMark[] {
    if (!this.#latest) return [];
    const { wallMs, broken } = this.#latest;
    const ended = [...this.#before].filter(([key]) => !broken.has(key));
    const begun = [...broken].filter(([key]) => !this.#before.has(key));
    return [
      ...ended.map(([, each]) => ({ wallMs, ...each, isEnd: true })),
      ...begun.map(([, each]) => ({ wallMs, ...each, isEnd: false })),
    ];
  }

  #settle(): void {
    if (!this.#latest) return;
    for (const mark of this.#pending()) this.add(mark);
    this.#before = this.#latest.broken;
    this.#latest = undefined;
  }
}

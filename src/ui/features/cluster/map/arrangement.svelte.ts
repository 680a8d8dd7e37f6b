/** Works out which machines, components and pods a drawing has, and what they need from the layout. */
import type { MachineInfo } from '#lab';
import type { MachineRow } from '#diagnoses';
import { apiPath, type ApiPath } from '../../../model/api-path.ts';
import { partitionGroups } from '../../../model/fault-groups.ts';
import { podItem } from '../../../model/spots.ts';
import { steady } from '../../../state/updates/steady.ts';
import type { Drawing } from './drawing.ts';
import { drawnParts, hasPartOn, type DrawnParts } from './drawn-parts.ts';
import type { Extras, RowNeeds } from './layout.ts';
import { createLineCounter, type PodGroup } from './pod-fit.ts';
import { chosenGroups } from './pod-groups.ts';
import { mapRows, rowNeeds } from './row-needs.ts';

/** Keyed by node name. The pods that have no node have the empty key. */
type PodGroups = ReadonlyMap<string, readonly PodGroup[]>;

export class Arrangement {
  readonly machines: readonly MachineInfo[];
  readonly path: ApiPath;
  readonly parts: DrawnParts;
  readonly rows: readonly MachineRow[];
  /** The machines that aren't drawn, because none of the chosen parts is on them. */
  readonly hidden: readonly string[];
  readonly groups: PodGroups;
  readonly needs: readonly RowNeeds[];
  /** The index of the row that has the quorum's seats, or -1. */
  readonly seatsRow: number;
  readonly extras: Extras;
  /** The network partitions: groups of machines that can reach each other, the largest first. */
  readonly #partitions: readonly (readonly string[])[];

  constructor(drawing: Drawing, allGroups: () => PodGroups) {
    const { spotlight } = drawing;
    this.machines = $derived([...drawing.cluster.machines.values()]);
    this.path = $derived.by(steady(() => apiPath(this.machines)));
    const pointedAt = $derived.by(
      steady(() => [
        ...(spotlight.picture?.pointedAt ?? []),
        ...(spotlight.replayed?.targets ?? []),
        ...spotlight.spots.map(({ target }) => target),
      ]),
    );
    this.parts = $derived(drawnParts(spotlight.parts, pointedAt, drawing.cluster.machines, drawing.cluster.spec?.topology));
    const allRows = $derived(mapRows(this.machines, this.path));
    this.rows = $derived(allRows.filter((row) => row.role !== 'worker' || row.machines.some((each) => hasPartOn(this.parts, each))));
    this.hidden = $derived.by(
      steady(() => allRows.flatMap((row) => (this.rows.includes(row) ? [] : row.machines.map(({ name }) => name)))),
    );
    this.groups = $derived(chosenGroups(allGroups(), (pod) => this.parts.has(podItem(pod)), spotlight.shows('suffixes')));
    const countLines = $derived(createLineCounter(this.groups));
    this.needs = $derived(rowNeeds(this.rows, this.parts, countLines, drawing.cluster.versions.labels !== undefined));
    this.seatsRow = $derived(spotlight.shows('quorum') ? this.needs.findLastIndex(({ hasEtcd }) => hasEtcd) : -1);
    this.extras = $derived({
      hasLogs: spotlight.shows('logs'),
      hasSeats: this.seatsRow >= 0,
      isFew: this.parts.isFew,
      isOwnPath: this.path.kind !== 'lab' && this.path.entries.length > 0,
    });
    this.#partitions = $derived.by(steady(() => partitionGroups([...drawing.cluster.machines.keys()], drawing.cluster.faults)));
  }

  /** Returns the machines on a machine's side of a network partition. It's empty for the largest side, and without a partition. */
  groupOf(machine: string): readonly string[] {
    return this.#partitions.slice(1).find((group) => group.includes(machine)) ?? [];
  }
}

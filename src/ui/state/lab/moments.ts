/** Records a `LabView`'s state as a `Moment`, which the timeline can show later, and fills a `LabView` from a recorded moment. */
import type { ClusterSpec } from '#spec';
import type { KubeObject } from '#diagnoses';
import type { ActivityLog } from './activity-log.svelte.ts';
import type { BootStatus } from './boot-status.svelte.ts';
import type { ClusterLists } from './cluster-lists.ts';
import type { FaultList } from './fault-list.svelte.ts';
import type { LabClock } from './lab-clock.svelte.ts';
import type { LatestWork } from './latest-work.svelte.ts';
import type { MachineList } from './machine-list.svelte.ts';
import type { Entries, Moment, RecordedList } from '../undo/recording.svelte.ts';
import type { WatchedList } from './watched-list.svelte.ts';

/** The parts of a view that a moment holds. */
export interface Recordable extends Pick<ClusterLists, 'pods' | 'nodes' | 'leases'> {
  spec: ClusterSpec | undefined;
  isPast: boolean;
  readonly clock: LabClock;
  readonly boot: BootStatus;
  readonly machineList: MachineList;
  readonly faultList: FaultList;
  readonly activity: ActivityLog;
  readonly work: LatestWork;
}

const captureList = <T extends KubeObject>({ items, state }: WatchedList<T>): RecordedList<T> => ({ items: [...items], state });

function fill<Value>(map: Map<string, Value>, entries: Entries<Value>): void {
  for (const [key, value] of entries) map.set(key, value);
}

/** Returns the cluster as it is now, including the changes that the lists haven't shown yet. */
export function captureMoment(view: Recordable, phase: Moment['phase']): Omit<Moment, 'fact'> {
  for (const list of [view.pods, view.nodes, view.leases]) list.catchUp();
  return {
    wallMs: view.clock.exactMs,
    phase,
    spec: view.spec,
    machines: [...view.machineList.reports],
    faults: view.faultList.all,
    since: view.machineList.times.list(),
    happened: view.activity.entries,
    spans: [...view.work.spans],
    decisions: [...view.work.decisions],
    pods: captureList(view.pods),
    nodes: captureList(view.nodes),
    leases: captureList(view.leases),
  };
}

/** Fills a new view, which has no lab, with a recorded moment. */
export function restoreMoment(view: Recordable, moment: Moment): void {
  view.isPast = true;
  view.spec = moment.spec;
  view.boot.phase = moment.phase;
  view.faultList.all = moment.faults;
  view.activity.entries = moment.happened;
  view.clock.onStatus({ ...view.clock.status, rate: 0, wallMs: moment.wallMs });
  fill(view.machineList.items, moment.machines);
  for (const { part, sinceMs } of moment.since) view.machineList.since.set(part, sinceMs);
  fill(view.work.spans, moment.spans);
  fill(view.work.decisions, moment.decisions);
  restoreLists(view, moment);
}

/** Fills a view's empty lists with those of a moment. */
export function restoreLists(view: Recordable, moment: Omit<Moment, 'fact'>): void {
  for (const name of ['pods', 'nodes', 'leases'] as const) {
    fill<KubeObject>(view[name].items, moment[name].items);
    Object.assign(view[name], { state: moment[name].state, all: [...view[name].items.values()] });
  }
}

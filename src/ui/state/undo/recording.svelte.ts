/**
 * What the page knew of the cluster at each mark of the time bar. Machines and objects are replaced, never changed, so a moment only
 * points at them: nothing is copied, and what stayed the same is shared.
 */
import type { ClusterSpec, LabEvents, LabFault, MachineInfo } from '#lab';
import type { Fact, Happening } from '../../model/happenings.ts';
import type { LeaseObject } from '../../model/leases.ts';
import type { NodeObject, PodObject } from '../../model/objects.ts';

/** Moments that are kept; the oldest goes first. */
export const MOMENTS_MAX = 50;
/** Pods, nodes and leases of all moments together. */
export const OBJECTS_MAX = 20_000;

/** What a map held. */
export type Entries<Value> = readonly (readonly [string, Value])[];

/** A watched list, and whether it was up to date. */
export interface RecordedList<T> {
  readonly items: Entries<T>;
  readonly state: 'waiting' | 'watching' | 'broken';
}

/** The cluster just after `fact`. */
export interface Moment {
  readonly fact: Fact;
  /** The `order` of the undo step that came right after this moment. */
  readonly stepOrder?: number;
  readonly wallMs: number;
  readonly phase: 'ready' | 'failed';
  readonly spec: ClusterSpec | undefined;
  readonly machines: Entries<MachineInfo>;
  readonly faults: readonly LabFault[];
  readonly since: Entries<number>;
  readonly happened: readonly Happening[];
  readonly spans: Entries<readonly LabEvents['span'][]>;
  readonly decisions: Entries<LabEvents['span']>;
  readonly pods: RecordedList<PodObject>;
  readonly nodes: RecordedList<NodeObject>;
  readonly leases: RecordedList<LeaseObject>;
}

const objectsOf = ({ pods, nodes, leases }: Moment): number => pods.items.length + nodes.items.length + leases.items.length;

/** The moments of one cluster, and the one that the reader looks at. */
export class Recording {
  /** Oldest first. */
  moments = $state.raw<readonly Moment[]>([]);
  /** Undefined: now. */
  shown = $state.raw<Moment | undefined>(undefined);
  /** Whether the end of this cluster's boot has been recorded. */
  hasBoot = false;

  show(moment: Moment | undefined): void {
    this.shown = moment;
  }

  /** Keeps a moment, by default as the newest. Neither it nor the one that is looked at has to make room. */
  add(moment: Moment, at = this.moments.length): void {
    const all = this.moments.toSpliced(at, 0, moment);
    let count = all.length;
    let objects = all.reduce((sum, each) => sum + objectsOf(each), 0);
    this.moments = all.filter((each) => {
      if (each === moment || each === this.shown || (count <= MOMENTS_MAX && objects <= OBJECTS_MAX)) return true;
      count--;
      objects -= objectsOf(each);
      return false;
    });
  }

  /** Another cluster begins. */
  clear(): void {
    this.moments = [];
    this.shown = undefined;
    this.hasBoot = false;
  }
}

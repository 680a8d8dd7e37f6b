/**
 * Records the page's view of the cluster at each mark on the timeline. Machines and objects are immutable, so moments share them by
 * reference.
 */
import type { LabEvents, LabFault, MachineInfo } from '#lab';
import type { ClusterSpec } from '#spec';
import type { NodeObject, PodObject } from '#diagnoses';
import type { Fact, Happening } from '../../model/happenings.ts';
import type { LeaseObject } from '../../model/leases.ts';
import { losesQuorum } from '../../model/quorum-losses.ts';
import type { StateSince } from '../../model/since-times.ts';

/** The number of moments to keep. The oldest is evicted first. */
export const MOMENTS_MAX = 50;
/** The limit on pods, nodes and Leases across all moments. */
export const OBJECTS_MAX = 20_000;

export type Entries<Value> = readonly (readonly [string, Value])[];

/** A watched list, and whether it was up to date. */
export interface RecordedList<T> {
  readonly items: Entries<T>;
  readonly state: 'waiting' | 'watching' | 'broken';
}

/** The recorded state of the cluster just after the event `fact`. */
export interface Moment {
  readonly fact: Fact;
  /** The `order` of the undo step that came right after this moment. */
  readonly stepOrder?: number;
  readonly wallMs: number;
  readonly phase: 'ready' | 'failed';
  readonly spec: ClusterSpec | undefined;
  readonly machines: Entries<MachineInfo>;
  readonly faults: readonly LabFault[];
  readonly since: readonly StateSince[];
  readonly happened: readonly Happening[];
  readonly spans: Entries<readonly LabEvents['span'][]>;
  readonly decisions: Entries<LabEvents['span']>;
  readonly pods: RecordedList<PodObject>;
  readonly nodes: RecordedList<NodeObject>;
  readonly leases: RecordedList<LeaseObject>;
}

/** A mark on the timeline, without the cluster's state. It's all that is left of a moment after a reload. */
export interface Mark extends Pick<Moment, 'fact' | 'wallMs'> {
  readonly losesQuorum: boolean;
}

const objectsOf = ({ pods, nodes, leases }: Moment): number => pods.items.length + nodes.items.length + leases.items.length;

/** One cluster's recorded moments, and the moment that the user has selected on the timeline. */
export class Recording {
  /** Oldest first. */
  moments = $state.raw<readonly Moment[]>([]);
  /** The marks from before a reload, oldest first. */
  earlier = $state.raw<readonly Mark[]>([]);
  /** The moment on screen, or undefined for the live view. */
  shown = $state.raw<Moment | undefined>(undefined);
  /** Whether the end of this cluster's boot has been recorded. */
  hasBoot = false;
  onChange: (() => void) | undefined;
  /** The latest marks, oldest first. */
  readonly marks: readonly Mark[] = $derived.by(() => {
    const losses = losesQuorum(this.moments);
    const recorded = this.moments.map(({ fact, wallMs }, at) => ({ fact, wallMs, losesQuorum: losses[at]! }));
    return [...this.earlier, ...recorded].slice(-MOMENTS_MAX);
  });

  show(moment: Moment | undefined): void {
    this.shown = moment;
  }

  /** Inserts a moment and evicts the oldest above the limits, except for this one and the one on screen. */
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
    this.onChange?.();
  }

  clear(): void {
    this.moments = [];
    this.shown = undefined;
    this.hasBoot = false;
  }
}

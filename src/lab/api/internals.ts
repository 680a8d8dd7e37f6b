/** The operations of a lab that aren't public. The page and the lessons use them. */
import { INTERNALS } from '#lab/internals-key';
import type { ClusterSnapshot, SnapshotInfo } from '../storage/cluster-snapshot.ts';
import type { HomeFile } from '../storage/home-files.ts';
import type { Lab } from './lab.ts';
import type { VisitTarget } from './visitors.ts';

/** The part of the timeline that the page and the lessons use (../visitors/timeline.ts). */
export interface KeptTimeline {
  /** The page's part, which must be serializable as JSON. The lab stores it without reading it, and clears it with the cluster. */
  notes: unknown;
  /** Called by `saveSoon`, for whoever stores an in-memory cluster. */
  onNews: (() => void) | undefined;
  /** Says that the timeline has changed in a way that a reload shouldn't lose. */
  saveSoon(): void;
}

/**
 * The lab's non-public operations. The `Clusters` class documents each member. It isn't imported here, because the package's types would
 * then depend on XState.
 */
export interface LabInternals {
  onDiscard: ((files: readonly HomeFile[]) => Promise<void>) | undefined;
  readonly undoGuards: Set<() => Promise<boolean> | undefined>;
  readonly openedMs: number;
  readonly visitors: { visitOnly(targets: readonly VisitTarget[]): Promise<(string | undefined)[]> };
  readonly timeline: KeptTimeline;
  start(): void;
  holdOutput(untilStored: () => Promise<boolean> | undefined): void;
  collectChanges(): Promise<void>;
  adopt(snapshot: ClusterSnapshot): Promise<SnapshotInfo>;
  copy(): Promise<{ snapshot: ClusterSnapshot; isBusy: boolean }>;
  homeFiles(): Promise<HomeFile[]>;
  runScript(name: string, line: string): Promise<{ readonly exitCode: number }>;
  copyCourse(): Promise<void>;
  sampleFolders(): Promise<string[]>;
  holdTime(until: Promise<void>): Promise<void>;
  catchUp(): Promise<void>;
  suspend(): Promise<void>;
  wake(onBegun: () => void): Promise<void>;
  takeOverClients(previous: LabInternals): void;
}

/** Returns the internals of a lab from `createLab`. While a lesson is open, they're those of the lesson's cluster. */
export const internalsOf = (lab: Lab): LabInternals => Reflect.get(lab, INTERNALS) as LabInternals;

/** Sets the clocks of a paused lab from `createLab` to the device's time, unless they're ahead of it. */
export const catchUpClock = (lab: Lab): Promise<void> => internalsOf(lab).catchUp();

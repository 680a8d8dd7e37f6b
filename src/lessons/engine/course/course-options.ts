/** The dependencies that the page provides to a course's lessons and tasks. */
import type { AuthorCourse, CourseScenario } from '#course';
import type { Classroom, ClusterSnapshot, Lab } from '#lab';
import type { ClusterSpec } from '#spec';
import type { Device } from '../attempts/device.ts';
import type { TextStore } from '../progress/records.ts';
import type { StandbyOptions } from './standby.ts';

/** Whether an ID refers to a teacher's URL or file instead of a built-in lesson. */
export const isOwnLesson = (id: string): boolean => /[./:]/.test(id);

/** The scenario that a page's URL names. */
export interface PageScenario extends CourseScenario {
  /** A hexadecimal hash of its setup. */
  readonly key: string;
  /** Reads the cluster that a release up to 0.5.0 has stored for it. `remove` is called once the attempt has replaced that. */
  findOldCluster?(): Promise<{ readonly snapshot: ClusterSnapshot; remove(): Promise<void> } | undefined>;
}

export interface CourseOptions {
  readonly classroom: Classroom;
  /** Returns the store for one kind of progress, which is either in the browser or on a learning platform. */
  readonly storeOf: (key: string) => TextStore;
  readonly device: Device;
  /** A language tag, as in HTML's `lang` attribute. */
  readonly language: string;
  /** The Kubernetes version that the URL sets for lessons and tasks. It overrides the version in their files and in a stored attempt. */
  readonly kubernetesVersion?: string | undefined;
  /**
   * Opens an in-memory cluster, whose workers start once `mayStart` resolves. `isOwn` means that it's for an author's lesson or task, so
   * it gets the files and the Kubernetes version of the author's course.
   */
  openLab(spec: Partial<ClusterSpec>, mayStart?: Promise<unknown>, from?: ClusterSnapshot, isOwn?: boolean): Promise<Lab>;
  /** The options for preparing the next lesson's cluster in advance. Without them, nothing is prepared. */
  readonly standby?: StandbyOptions | undefined;
  /** Loads a teacher's own lesson. Rejects with a user-facing message. */
  readonly ownText?: (id: string) => Promise<string>;
  /** The author's course, which has its own lessons, tasks and translations, and can disable the built-in ones. */
  readonly course?: Pick<AuthorCourse, 'content' | 'builtInContent' | 'read' | 'scenarios'> | undefined;
  readonly scenario?: PageScenario | undefined;
  /** Schedules `callback` to run after a short delay. */
  schedule(callback: () => void): void;
  realWallMs(): number;
}

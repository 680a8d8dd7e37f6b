/** The dependencies that the page provides to a course's lessons and tasks. */
import type { AuthorCourse } from '#course';
import type { Classroom, ClusterSnapshot, Lab } from '#lab';
import type { ClusterSpec } from '#spec';
import type { Device } from '../attempts/device.ts';
import type { TextStore } from '../progress/records.ts';
import type { StandbyOptions } from './standby.ts';

/** Whether an ID refers to a teacher's URL or file instead of a built-in lesson. */
export const isOwnLesson = (id: string): boolean => /[./:]/.test(id);

export interface CourseOptions {
  readonly classroom: Classroom;
  /** Returns the store for one kind of progress. It's the device's, or a learning platform's. */
  readonly storeOf: (key: string) => TextStore;
  readonly device: Device;
  /** A language tag, as in HTML's `lang` attribute. */
  readonly language: string;
  /** The URL's version for lessons and tasks. It overrides their own version and a stored attempt's. */
  readonly kubernetesVersion?: string | undefined;
  /**
   * Opens a cluster that isn't saved. Its machines get their workers after `mayStart`. With `isOwn`, it uses the author's files and
   * version.
   */
  openLab(spec: Partial<ClusterSpec>, mayStart?: Promise<unknown>, from?: ClusterSnapshot, isOwn?: boolean): Promise<Lab>;
  /** Without it, no lesson is prepared in advance. */
  readonly standby?: StandbyOptions | undefined;
  /** Loads a teacher's own lesson. Rejects with a user-facing message. */
  readonly ownText?: (id: string) => Promise<string>;
  /** The author's course, which has its own lessons, tasks and translations, and can disable the built-in ones. */
  readonly course?: Pick<AuthorCourse, 'content' | 'builtInContent' | 'read'> | undefined;
  /** Calls back soon. */
  schedule(callback: () => void): void;
  realWallMs(): number;
}

/** What the lessons and the tasks of a course get from the page. */
import type { AuthorCourse } from '#course';
import type { Classroom, ClusterSnapshot, ClusterSpec, Lab } from '#lab';
import type { Device } from '../attempts/device.ts';
import type { TextStore } from '../progress/records.ts';
import type { StandbyOptions } from './standby.ts';

/** Whether an id is an address or stands for a file, and so names no lesson of the lab. */
export const isOwnLesson = (id: string): boolean => /[./:]/.test(id);

/** What a course is made from. */
export interface CourseOptions {
  readonly classroom: Classroom;
  /** Returns the store for one kind of progress. It's the device's, or a learning platform's. */
  readonly storeOf: (key: string) => TextStore;
  readonly device: Device;
  /** By its HTML name. */
  readonly language: string;
  /** The URL names this version for lessons and tasks. It wins over their own, and over that of a stored attempt. */
  readonly kubernetesVersion?: string | undefined;
  /** A cluster that is stored nowhere. Its machines take their workers after `mayStart`. With `isOwn`, it gets the author's files and version. */
  openLab(spec: Partial<ClusterSpec>, mayStart?: Promise<unknown>, from?: ClusterSnapshot, isOwn?: boolean): Promise<Lab>;
  /** Without it, no lesson is prepared in advance. */
  readonly standby?: StandbyOptions | undefined;
  /** The text of a teacher's own lesson; rejects with a sentence. */
  readonly ownText?: (id: string) => Promise<string>;
  /** It lists the author's lessons and tasks, has their translations, and may turn the built-in ones off. */
  readonly course?: Pick<AuthorCourse, 'content' | 'builtInContent' | 'read'> | undefined;
  /** Calls back soon. */
  schedule(callback: () => void): void;
  realWallMs(): number;
}

/** Describes a SCORM package. The build and the teacher's dialog write this description, and the launch page reads it. */
import type { FlatTexts } from '#texts/overlay.ts';

export interface Assignment {
  readonly lessons: readonly string[];
  readonly tasks: readonly string[];
  readonly title?: string | undefined;
}

export type ScormVersion = '1.2' | '2004';

/** The step count of each graded lesson, keyed by ID. A task is listed under its `taskKey`. */
export type StepCounts = Readonly<Record<string, number>>;

/** The IDs of the lessons and tasks that a package has. */
export type KnownIds = Readonly<Record<'lessons' | 'tasks', readonly string[]>>;

export interface ScormPackage {
  readonly version: ScormVersion;
  /** The package's language. Defaults to the browser's. */
  readonly language?: string;
  /** The course's `scorm.*` texts in that language. */
  readonly texts?: FlatTexts;
  /** The package's only lesson. If it's undefined, the package has the whole course. */
  readonly lesson?: string;
  readonly steps: StepCounts;
  /** The lessons and tasks that the student sees. The tasks count toward the score too. */
  readonly assignment?: Assignment;
  /** Whether the assignment is the page's own course, so that the lab's URL doesn't have to list it. */
  readonly isCourse?: boolean;
  readonly known: KnownIds;
}

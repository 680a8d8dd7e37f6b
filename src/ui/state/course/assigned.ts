/** Lists the lessons and tasks of an assignment. If the URL names none, the content of the author's course serves as the assignment. */
import type { Assignment, CourseSettings } from '#course';
import { isOwnLesson, type Course, type LessonHead } from '#lessons';
import { reasonOf } from '#texts/reason-of.ts';
import { pageCourse } from '../page-course.ts';

export type Entries = CourseSettings['content'];

export interface AssignedItem extends Pick<LessonHead, 'id' | 'title' | 'minutes' | 'ownPart' | 'lang' | 'hasYourTurn'> {
  readonly kind: 'lesson' | 'task';
}

export interface Assigned {
  readonly items: readonly AssignedItem[];
  /** The entries that couldn't be loaded: each is an unknown ID, or the reason why a file can't be read. */
  readonly problems: readonly string[];
}

export function entriesOf(assignment?: Assignment): Entries {
  if (!assignment) return pageCourse()?.content ?? [];
  return (['lesson', 'task'] as const).flatMap((kind) => assignment[`${kind}s`].map((path) => ({ kind, path })));
}

/** Returns the custom (not built-in) lessons and tasks of the course and the assignment, deduplicated by path. */
export const ownEntries = (assignment?: Assignment): Entries => [
  ...new Map(
    [...entriesOf(), ...entriesOf(assignment)].filter(({ path }) => isOwnLesson(path)).map((entry) => [entry.path, entry]),
  ).values(),
];

/** Loads the titles and lengths of an assignment's entries. It rejects only if the built-in content can't be loaded. */
export async function readAssigned(course: Course, entries: Entries, language?: string): Promise<Assigned> {
  async function read({ kind, path }: Entries[number]): Promise<AssignedItem | string> {
    const source = kind === 'lesson' ? course : course.practice;
    const head = isOwnLesson(path)
      ? await source.ownHead(path, language).catch(reasonOf)
      : ((await source.heads(language)).find(({ id }) => id === path) ?? path.slice(0, 60));
    return typeof head === 'string' ? head : { ...head, kind };
  }
  const found = await Promise.all(entries.map(read));
  return {
    items: found.filter((each) => typeof each !== 'string'),
    problems: [...new Set(found.filter((each) => typeof each === 'string'))],
  };
}

/** Turns result files into one record for each student. Pure. */
import { nameOf, type Namesakes } from './namesakes.ts';
import type { ResultFile, Results } from './result-files.ts';

type Entry<List extends 'lessons' | 'tasks' | 'scenarios' | 'quizzes' | 'exams'> = NonNullable<Results[List]>[number];

/** A student's best result in each lesson, task, scenario, quiz and kind of exam. */
export interface Student {
  /** The student's name, or the file's name if they gave none, which the first version of the lab allowed. */
  readonly name: string;
  /** The IDs that the student entered. There are several only if the teacher has combined the files. */
  readonly studentIds: readonly string[];
  /** The titles of the assignments that the files were handed in for. */
  readonly assignments: readonly string[];
  readonly files: readonly string[];
  /** Whether another student in the class has the same name. */
  readonly hasNamesake: boolean;
  readonly lessons: ReadonlyMap<string, Entry<'lessons'>>;
  readonly tasks: ReadonlyMap<string, Entry<'tasks'>>;
  readonly scenarios: ReadonlyMap<string, Entry<'scenarios'>>;
  readonly quizzes: ReadonlyMap<string, Entry<'quizzes'>>;
  readonly faultsSolved: number;
  readonly exams: ReadonlyMap<string, Entry<'exams'>>;
}

/** Rounded down, so that 100 means full points. */
export const percentOf = (points: number, of: number): number => (of > 0 ? Math.floor((100 * points) / of) : 0);

export const stepsPassedIn = ({ steps }: Entry<'scenarios'>): number => steps.filter(({ passed }) => passed).length;

const distinct = (texts: readonly (string | null | undefined)[]): string[] => [...new Set(texts.flatMap((text) => text || []))];

/** Keeps the entry with the highest rank for each ID. Ranks are compared number by number, so later numbers only break ties. */
function bestOf<T>(entries: readonly T[], idOf: (entry: T) => string, rankOf: (entry: T) => readonly number[]): Map<string, T> {
  const compare = (a: T, b: T): number =>
    rankOf(a)
      .map((value, at) => value - rankOf(b)[at]!)
      .find(Boolean) ?? 0;
  const best = new Map<string, T>();
  for (const entry of entries) if (compare(entry, best.get(idOf(entry)) ?? entry) >= 0) best.set(idOf(entry), entry);
  return best;
}

function studentOf(files: readonly ResultFile[], hasNamesake: boolean): Student {
  const all = files.map(({ results }) => results);
  const idOf = ({ id }: { id: string }): string => id;
  const lessons = all.flatMap((each) => each.lessons);
  const tasks = all.flatMap((each) => each.tasks ?? []);
  const scenarios = all.flatMap((each) => each.scenarios ?? []);
  const quizzes = all.flatMap((each) => each.quizzes ?? []);
  const exams = all.flatMap((each) => each.exams ?? []);
  return {
    name: nameOf(files[0]!) || files[0]!.file,
    studentIds: distinct(all.map(({ studentId }) => studentId)),
    assignments: distinct(all.map(({ assignment }) => assignment)),
    files: distinct(files.map(({ file }) => file)),
    hasNamesake,
    lessons: bestOf(lessons, idOf, (lesson) => [Number(lesson.reachedEnd), lesson.stepsPassed, lesson.realSeconds]),
    tasks: bestOf(tasks, idOf, ({ best, attempts }) => [percentOf(best.points, best.of), attempts]),
    scenarios: bestOf(scenarios, idOf, (scenario) => [stepsPassedIn(scenario)]),
    quizzes: bestOf(quizzes, idOf, ({ best, firstAnswers }) => [best?.right ?? -1, firstAnswers.length]),
    faultsSolved: Math.max(...all.map((each) => each.faultsSolved ?? 0)),
    exams: bestOf(
      exams,
      ({ kind }) => kind,
      ({ percent }) => [percent],
    ),
  };
}

/** Returns the students, sorted by name. `combined` has the keys of the namesakes whom the teacher has declared to be one student. */
export function studentsOf(people: readonly Namesakes[], combined: readonly string[] = []): Student[] {
  const students = people.flatMap(({ key, students }) =>
    combined.includes(key) ? studentOf(students.flat(), false) : students.map((files) => studentOf(files, students.length > 1)),
  );
  // eslint-disable-next-line no-restricted-globals -- people's names are sorted as in the user's language
  const { compare } = new Intl.Collator(undefined, { numeric: true });
  return students.sort((a, b) => compare(a.name, b.name));
}

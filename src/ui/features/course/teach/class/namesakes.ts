/**
 * Decides which result files belong to one student. A name alone never does: two students can have one name. A learner's code alone doesn't
 * either, because two students can use one browser. Pure.
 */
import type { ResultFile } from './result-files.ts';

/** The students who have the same name, each as a list of their files. */
export interface Namesakes {
  /** The name as it's compared. It's empty for the files without a name. */
  readonly key: string;
  readonly students: readonly (readonly ResultFile[])[];
}

const tidy = (text: string): string => text.normalize().trim().replaceAll(/\s+/g, ' ');

export const nameOf = ({ results }: ResultFile): string => tidy(results.name);

const studentIdOf = ({ results }: ResultFile): string => tidy(results.studentId ?? '').toLowerCase();

/** Returns what shows that a file with the same name is from the same student: the student ID, a learner's code, or being a copy. */
function marksOf(each: ResultFile): string[] {
  const { file, results } = each;
  const studentId = studentIdOf(each);
  // Lessons have times to the millisecond. Without one, two students can produce identical files.
  const copy = JSON.stringify([results, results.lessons.length > 0 || file]);
  return [copy, ...(studentId ? [`id ${studentId}`] : []), ...(results.identities ?? []).map((code) => `code ${code}`)];
}

function groupBy(files: readonly ResultFile[], keyOf: (file: ResultFile) => string): [key: string, files: ResultFile[]][] {
  const groups = new Map<string, ResultFile[]>();
  for (const file of files) groups.set(keyOf(file), [...(groups.get(keyOf(file)) ?? []), file]);
  return [...groups];
}

/** Joins the files that share a mark, directly or through other files. */
function linked(files: readonly ResultFile[]): ResultFile[][] {
  let groups: { files: ResultFile[]; marks: Set<string> }[] = [];
  for (const file of files) {
    const marks = marksOf(file);
    const joined = groups.filter((group) => marks.some((mark) => group.marks.has(mark)));
    groups = groups.filter((group) => !joined.includes(group));
    groups.push({
      files: [...joined.flatMap((group) => group.files), file],
      marks: new Set([...joined.flatMap((group) => [...group.marks]), ...marks]),
    });
  }
  return groups.map((group) => group.files);
}

/** Separates linked files that have different student IDs. Those without an ID could then be anyone's, so they stay apart too. */
function separatedById(files: ResultFile[]): ResultFile[][] {
  const byId = groupBy(files, studentIdOf);
  return byId.filter(([studentId]) => studentId !== '').length > 1 ? byId.map(([, own]) => own) : [files];
}

export const namesakesOf = (files: readonly ResultFile[]): Namesakes[] =>
  groupBy(files, (file) => nameOf(file).toLowerCase()).map(([key, named]) => ({ key, students: linked(named).flatMap(separatedById) }));

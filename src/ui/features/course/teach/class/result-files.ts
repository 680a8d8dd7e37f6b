/** Reads the files that students hand in, including zip archives of them, which is how learning platforms deliver submissions. */
import { zipEntries, ZipError, type ZipEntry } from '#stdlib/zip';
import { reasonOf } from '#texts/reason-of.ts';
import { bytesOf, readSavedFile, refusal, SAVED_BYTES_MAX } from '../saved-file.ts';
import { isAmount, isFlag, isText, listOf, objectWith, optional, type Shaped } from '../shapes.ts';

const ARCHIVE_BYTES_MAX = 200_000_000;
const ARCHIVE_ENTRIES_MAX = 20_000;
/** How deep archives may be nested. A student's zip is inside the platform's, which a teacher may have zipped again. */
const ARCHIVE_DEPTH_MAX = 3;
/** Matches archive entries that aren't submissions: folders, hidden files and macOS metadata. */
const IGNORED = /\/$|(^|\/)(\.(?!\.?\/)|__MACOSX\/)/;

const isPoints = objectWith({ points: isAmount, of: isAmount });
const isLesson = objectWith({
  id: isText,
  title: optional(isText),
  seed: isAmount,
  reachedEnd: isFlag,
  stepsPassed: isAmount,
  stepsSkipped: isAmount,
  guesses: isAmount,
  guessesRight: isAmount,
  realSeconds: isAmount,
  steps: listOf(
    objectWith({
      step: isAmount,
      disturbed: optional(isFlag),
      guesses: listOf(objectWith({ row: optional(isText), said: isText, truth: isText, right: isFlag })),
    }),
  ),
});
const isQuiz = objectWith({
  id: isText,
  best: optional(objectWith({ right: isAmount, questions: isAmount })),
  firstAnswers: listOf(objectWith({ question: isText, said: isText, right: isFlag })),
});
const isResults = objectWith({
  name: isText,
  lessons: listOf(isLesson),
  // These fields are optional, because the first version of the lab didn't write them.
  studentId: optional(isText),
  identities: optional(listOf(isText)),
  assignment: optional(isText),
  quizzes: optional(listOf(isQuiz)),
  tasks: optional(listOf(objectWith({ id: isText, title: optional(isText), attempts: isAmount, best: isPoints }))),
  faultsSolved: optional(isAmount),
  exams: optional(listOf(objectWith({ kind: isText, percent: isAmount, passed: isFlag }))),
  scenarios: optional(listOf(objectWith({ id: isText, title: isText, steps: listOf(objectWith({ step: isText, passed: isFlag })) }))),
});

/** The fields of a results file that the class view reads. */
export type Results = Shaped<typeof isResults>;

export interface ResultFile {
  readonly file: string;
  readonly results: Results;
}

export interface RefusedFile {
  readonly file: string;
  readonly problem: string;
}

/** The remaining budget for unpacking an archive. Nested archives share it, so that they can't multiply the limits. */
interface UnpackBudget {
  bytes: number;
  entries: number;
}

const isArchive = (file: string): boolean => /\.zip$/i.test(file);
const bytesMaxOf = (file: string): number => (isArchive(file) ? ARCHIVE_BYTES_MAX : SAVED_BYTES_MAX);

function refused(file: string, error: unknown): RefusedFile {
  return { file, problem: reasonOf(error instanceof ZipError ? refusal(error.code === 'ZIP_DAMAGED' ? 'damaged' : 'notUnpacked') : error) };
}

/** Reads a result file, or an archive of them. Throws if the file as a whole can't be read. */
function readFile(file: string, bytes: Uint8Array, budget: UnpackBudget, depth: number): (ResultFile | RefusedFile)[] {
  if (isArchive(file)) return readArchive(file, bytes, budget, depth + 1);
  const results = readSavedFile(bytes, 'results');
  if (!isResults(results)) throw refusal('damaged');
  return [{ file, results }];
}

function readArchive(archive: string, bytes: Uint8Array, budget: UnpackBudget, depth: number): (ResultFile | RefusedFile)[] {
  if (depth > ARCHIVE_DEPTH_MAX) throw refusal('notUnpacked');
  const entries: ZipEntry[] = [];
  for (const entry of zipEntries(bytes)) if (!IGNORED.test(entry.path) && entries.push(entry) > budget.entries) throw refusal('tooLarge');
  if (entries.length === 0) throw refusal('empty');
  budget.entries -= entries.length;
  return entries.flatMap((entry) => {
    const file = `${archive}/${entry.path.replace(/^(\.?\/)+/, '').normalize('NFC')}`;
    try {
      if (entry.sizeBytes > Math.min(bytesMaxOf(file), budget.bytes)) throw refusal('tooLarge');
      budget.bytes -= entry.sizeBytes;
      return readFile(file, entry.read(), budget, depth);
    } catch (error) {
      return [refused(file, error)];
    }
  });
}

/** Never rejects: a file that can't be read comes back with its problem. */
export async function readResultFiles(files: readonly File[]): Promise<(ResultFile | RefusedFile)[]> {
  const read = files.map(async (file) => {
    const name = file.name.normalize('NFC');
    try {
      return readFile(name, await bytesOf(file, bytesMaxOf(name)), { bytes: ARCHIVE_BYTES_MAX, entries: ARCHIVE_ENTRIES_MAX }, 0);
    } catch (error) {
      return [refused(name, error)];
    }
  });
  return (await Promise.all(read)).flat();
}

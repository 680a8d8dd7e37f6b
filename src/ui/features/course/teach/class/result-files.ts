/** Reads the files that students hand in, including zip archives of them, which is how learning platforms deliver submissions. */
import { unzipSync } from 'fflate';
import { reasonOf } from '../../../../i18n/reason-of.ts';
import { bytesOf, readSavedFile, refusal, SAVED_BYTES_MAX } from '../saved-file.ts';
import { isAmount, isFlag, isText, listOf, objectWith, optional, type Shaped } from '../shapes.ts';

const ARCHIVE_BYTES_MAX = 200_000_000;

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
  // The first version of the lab wrote none of these.
  quizzes: optional(listOf(isQuiz)),
  tasks: optional(listOf(objectWith({ id: isText, title: optional(isText), attempts: isAmount, best: isPoints }))),
  faultsSolved: optional(isAmount),
  exams: optional(listOf(objectWith({ kind: isText, percent: isAmount, passed: isFlag }))),
});

/** What the class view reads of a results file. */
export type Results = Shaped<typeof isResults>;

/** A file that could be read. */
export interface ResultFile {
  readonly file: string;
  readonly results: Results;
}

/** A file that couldn't be read, and why. */
export interface RefusedFile {
  readonly file: string;
  readonly problem: string;
}

function readOne(file: string, bytes: Uint8Array): ResultFile | RefusedFile {
  try {
    const results = readSavedFile(bytes, 'results');
    if (!isResults(results)) throw refusal('damaged');
    return { file, results };
  } catch (error) {
    return { file, problem: reasonOf(error) };
  }
}

function readArchive(archive: string, bytes: Uint8Array): (ResultFile | RefusedFile)[] {
  const refused: RefusedFile[] = [];
  let roomBytes = ARCHIVE_BYTES_MAX;
  const filter = ({ name, originalSize }: { name: string; originalSize: number }): boolean => {
    // Folders and what macOS adds aren't anybody's submission.
    if (/\/$|(^|\/)(\.|__MACOSX)/.test(name)) return false;
    const fits = originalSize <= SAVED_BYTES_MAX && (roomBytes -= originalSize) >= 0;
    if (!fits) refused.push({ file: `${archive}/${name}`, problem: refusal('tooLarge').message });
    return fits;
  };
  let entries: [string, Uint8Array][];
  try {
    entries = Object.entries(unzipSync(bytes, { filter }));
  } catch {
    throw refusal('damaged');
  }
  if (entries.length + refused.length === 0) throw refusal('empty');
  return [...entries.map(([name, content]) => readOne(`${archive}/${name}`, content)), ...refused];
}

/** Never rejects: a file that can't be read comes back with its problem. */
export async function readResultFiles(files: readonly File[]): Promise<(ResultFile | RefusedFile)[]> {
  const read = files.map(async (file) => {
    try {
      if (/\.zip$/i.test(file.name)) return readArchive(file.name, await bytesOf(file, ARCHIVE_BYTES_MAX));
      return [readOne(file.name, await bytesOf(file))];
    } catch (error) {
      return [{ file: file.name, problem: reasonOf(error) }];
    }
  });
  return (await Promise.all(read)).flat();
}

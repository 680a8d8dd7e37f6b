/** Asks the author about the files that nothing chose, or says what to do about them if nobody can answer. */
import { posix } from 'node:path';
import { createInterface } from 'node:readline/promises';
import type { Readable, Writable } from 'node:stream';
import { CourseError } from '../folder/course-error.ts';
import { foldersAbove } from '../folder/paths.ts';
import type { FolderCourse } from '../folder/read-course.ts';
import { COURSE_FILE } from '../settings/course-file.ts';
import { answerLines, writeAnswers } from '../settings/write-answers.ts';
import { kindsOf, printable } from './lists.ts';

/** With more files than this, those of one folder share an entry. */
const SINGLE_FILES_MAX = 30;
const PROMPT = 'Publish which? Type numbers such as "1 3-5", "all" or "none": ';

/** One file, or a folder that has no published file. */
interface Entry {
  readonly name: string;
  readonly paths: readonly string[];
}

function entriesOf({ undecided, scan, isCheckout }: FolderCourse, isVerbose: boolean): Entry[] {
  const inUse = new Set([...scan.files.keys()].flatMap(foldersAbove)).add('.');
  // A scenario or a chart works only as a whole.
  const wholes = new Set(undecided.filter((path) => /\/(index\.json|Chart\.yaml)$/.test(path)).map((path) => posix.dirname(path)));
  const isLong = !isVerbose && undecided.length > SINGLE_FILES_MAX;
  const isEntry = (folder: string): boolean => !inUse.has(folder) && (isLong || (!isCheckout && wholes.has(folder)));
  const groups = Map.groupBy(undecided, (path) => foldersAbove(path).findLast(isEntry) ?? path);
  return Array.from(groups, ([name, paths]) => ({ name: paths.length > 1 ? `${name}/` : paths[0]!, paths }));
}

const sizeOf = ({ paths }: Entry): string => `${paths.length} files${kindsOf(paths)}`;
const labelOf = (entry: Entry): string => printable(entry.paths.length > 1 ? `${entry.name} (${sizeOf(entry)})` : entry.name);

/** Returns what a build says about the files that it left out without asking, if there are any. */
export function undecidedNotice(course: FolderCourse, isVerbose = false): string | undefined {
  const entries = entriesOf(course, isVerbose);
  if (entries.length === 0) return undefined;
  if (course.isCheckout)
    return [`Git doesn't track these files, so they're left out. To publish one, "git add" it:`, ...entries.map(labelOf)].join('\n  ');
  const lines = entries.map(
    (entry) => answerLines(new Map([[entry.name, true]])).join(' ') + (entry.paths.length > 1 ? ` # ${sizeOf(entry)}` : ''),
  );
  const place = course.publish.size > 0 ? `to "publish" in ${COURSE_FILE}` : `to ${COURSE_FILE}`;
  return [
    `The home page doesn't lead to these files, and ${COURSE_FILE} doesn't name them, so they're left out.`,
    `To publish one, add its line ${place}. With false, it stays out and isn't listed again.`,
    ...(course.publish.size > 0 ? [] : ['publish:']),
    ...lines.map((line) => `  ${printable(line)}`),
  ].join('\n');
}

/** Returns the numbers that a reply picks, or undefined if it can't be understood. */
function pickedIn(reply: string, count: number): Set<number> | undefined {
  const text = reply.trim().toLowerCase();
  if (text === 'none') return new Set();
  const picked = new Set<number>();
  for (const word of (text === 'all' ? `1-${count}` : text).split(/[\s,]+/)) {
    const [, from, to = from] = /^(\d+)(?:-(\d+))?$/.exec(word) ?? [];
    if (!(Number(from) >= 1 && Number(from) <= Number(to) && Number(to) <= count)) return undefined;
    for (let number = Number(from); number <= Number(to); number++) picked.add(number);
  }
  return picked;
}

/** Asks which of the undecided files to publish, and writes the answer to course.yaml. Rejects if the input ends first, as after Ctrl-C. */
export async function askWhatToPublish(course: FolderCourse, isVerbose: boolean, input: Readable, output: Writable): Promise<void> {
  const entries = entriesOf(course, isVerbose);
  const list = entries.map((entry, at) => `${String(at + 1).padStart(String(entries.length).length + 2)}  ${labelOf(entry)}\n`);
  output.write(`The home page doesn't lead to these files, and ${COURSE_FILE} doesn't name them:\n${list.join('')}`);
  output.write(`Anyone who opens the course can read what you publish. Your answer is saved in ${COURSE_FILE}.\n`);
  const lines = createInterface({ input, output, prompt: PROMPT });
  let isOpen = true;
  lines.once('close', () => (isOpen = false));
  lines.prompt();
  for await (const reply of lines) {
    const picked = pickedIn(reply, entries.length);
    if (!picked) {
      output.write(`Type "all", "none", or numbers from 1 to ${entries.length}.\n`);
      if (isOpen) lines.prompt();
      continue;
    }
    lines.close();
    // A yes names each file, so that it doesn't cover those that are put into the folder later.
    const answers = entries.flatMap(({ name, paths }, at): [string, boolean][] =>
      picked.has(at + 1) ? paths.map((path) => [path, true]) : [[name, false]],
    );
    writeAnswers(course.folder, new Map(answers));
    output.write(`Saved under "publish" in ${COURSE_FILE}.\n\n`);
    return;
  }
  throw new CourseError('\nCanceled. Nothing was written.');
}

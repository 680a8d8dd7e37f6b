/** Prepares an assignment for a SCORM package, which must include the teacher's own files and their images. */
import { isOwnLesson, type Course, type Inline } from '#lessons';
import type { Assignment, ScormPackage } from '#course';
import { entriesOf } from '../../../state/course/assigned.ts';
import { courseFile, filePathOf } from '../../../state/course/course-file.ts';
import { fetchFromSite, FROM_FILE, ownText } from './own-lessons.ts';

/** The package's folder for a teacher's files. They keep their site paths below it, so that relative links between them still work. */
const FOLDER = 'site/';

const packagedPath = (address: string): string =>
  FOLDER + filePathOf(new URL(address.startsWith(FROM_FILE) ? `${address.slice(FROM_FILE.length)}.md` : address, location.href));

function imagesIn(piece: unknown): string[] {
  if (typeof piece !== 'object' || piece === null) return [];
  const inline = piece as Inline;
  return inline.kind === 'image' ? [inline.address] : Object.values(piece).flatMap(imagesIn);
}

export async function packageAssignment(
  course: Course,
  chosen: Assignment,
): Promise<Pick<ScormPackage, 'assignment' | 'steps' | 'known'> & { readonly files: ReadonlyMap<string, Blob> }> {
  const assignment = { lessons: [] as string[], tasks: [] as string[], title: chosen.title };
  const steps: Record<string, number> = {};
  const files = new Map<string, Blob>();
  for (const { kind, path } of entriesOf(chosen)) {
    const read = await (kind === 'lesson' ? course.lesson(path) : course.practice.task(path));
    const isLoose = isOwnLesson(path) && !(await courseFile(path));
    const id = isLoose ? packagedPath(path) : path;
    assignment[`${kind}s`].push(id);
    if ('steps' in read) steps[id] = read.steps.length;
    if (!isLoose) continue;
    files.set(id, new Blob([await ownText(path)]));
    for (const image of new Set(imagesIn(read))) if (!image.startsWith('data:')) files.set(packagedPath(image), await fetchFromSite(image));
  }
  const idsOf = (listed: readonly { readonly id: string }[]): string[] => listed.map(({ id }) => id);
  return { steps, assignment, files, known: { lessons: idsOf(await course.list()), tasks: idsOf(await course.practice.list()) } };
}

/** Describes what a build publishes, and what it leaves out. */
import { sizeText } from '../folder/home.ts';
import type { FolderCourse } from '../folder/read-course.ts';
import type { SiteFiles } from './add-course.ts';

/** Formats a section of the report. Control characters become `?`, because a file name could contain a terminal escape sequence. */
const section = (heading: string, lines: readonly string[]): string[] =>
  lines.length === 0 ? [] : [`${heading}:`, ...lines.map((line) => `  ${line.replace(/\p{Cc}/gu, '?')}`), ''];

export function amountOf(files: Readonly<Record<string, Uint8Array | string>>): string {
  const sizes = Object.values(files).map((content) => Buffer.byteLength(content));
  return `${sizes.length} ${sizes.length === 1 ? 'file' : 'files'}, ${sizeText(sizes.reduce((sum, size) => sum + size, 0))}`;
}

export async function describeCourse(course: FolderCourse, teacherFiles: SiteFiles): Promise<string> {
  const [files, content, texts] = await Promise.all([course.read('files'), course.read('content'), course.read('texts')]);
  return [
    ...section('Published in the home directory', Object.keys(files)),
    ...section('Published as lessons and tasks', [...new Set([...course.content.map(({ path }) => path), ...Object.keys(content)])]),
    ...section('Packed from the output folder', Object.keys(teacherFiles)),
    ...section(
      'Left out (to publish a hidden, ignored or secret file, list it in course.yaml, as in "files: [., PATH]")',
      [...course.leftOut]
        .filter(([path]) => !(path in content))
        .map(([path, reason]) => `${path} (${reason})`)
        .sort(),
    ),
    `Course ID: ${course.id}${course.isIdFromFolderName ? ` (from the folder's name; set "id" in course.yaml to keep it after a rename)` : ''}`,
    `Repository: ${course.repository?.url ?? 'none'}`,
    `Home directory: ${amountOf(files)}`,
    `Lessons and tasks: ${course.content.length}`,
    ...(Object.keys(texts).length > 0 ? [`Interface texts: ${course.language}`] : []),
  ].join('\n');
}

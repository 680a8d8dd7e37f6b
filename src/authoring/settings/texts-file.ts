/** Reads an author's interface texts, from JSON or YAML. */
import type { AuthorCourse, CourseFiles } from '#course';
import type { Problem } from '#lessons';
import { checkTexts } from '#authoring/texts';
import { textOf } from '../folder/paths.ts';
import { readBySchema } from './schema.ts';

const TEXTS_FILE = 'texts.json';

export function readTexts(text: string, file: string): { files: CourseFiles; problems: Problem[]; warnings: Problem[] } {
  const { value, problems, places } = readBySchema(text, file, { type: 'object', additionalProperties: { type: 'string' } });
  const lines = new Map(places.map(({ name, line }) => [name, line]));
  const { texts, errors, warnings } = checkTexts(value as Record<string, string>);
  const located = (remarks: typeof errors): Problem[] =>
    remarks.map(([key, message, mayBeOutdated]) => ({
      file,
      line: lines.get(key) ?? 1,
      message: `"${key}": ${message}`,
      neverFails: mayBeOutdated,
    }));
  const files = { [TEXTS_FILE]: Buffer.from(JSON.stringify(texts)) };
  return { files, problems: [...problems, ...located(errors)], warnings: located(warnings) };
}

/**
 * Returns the course's interface texts whose keys start with `prefix`. live.js and the SCORM launch page run outside the lab, so each needs
 * its own copy of its texts.
 */
export async function textsWithPrefix(course: AuthorCourse, prefix: string): Promise<Record<string, string>> {
  const bytes = (await course.read('texts'))[TEXTS_FILE];
  const texts = bytes ? (JSON.parse(textOf(bytes)) as Record<string, string>) : {};
  return Object.fromEntries(Object.entries(texts).filter(([key]) => key.startsWith(prefix)));
}

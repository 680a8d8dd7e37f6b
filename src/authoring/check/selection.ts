/** Chooses the files to check, and their order. */
import { resolve } from 'node:path';
import { originalOf } from '../folder/content.ts';
import { CourseError } from '../folder/course-error.ts';
import { pathInside, realPath } from '../folder/paths.ts';
import type { FolderCourse } from '../folder/read-course.ts';
import { expandWildcards } from '../folder/wildcards.ts';

export interface Selected {
  readonly kind: 'page' | 'lesson' | 'task' | 'figure';
  readonly path: string;
}

/**
 * Returns the course files that `names` select. Each name is a file or folder, relative to the course's folder or the working directory,
 * and may have wildcards.
 */
export function selectFiles(
  { folder, pages, content }: Pick<FolderCourse, 'folder' | 'pages' | 'content'>,
  names: readonly string[],
  figures: readonly Selected[] = [],
): Selected[] {
  const all: Selected[] = [...pages.map((path) => ({ kind: 'page' as const, path })), ...content, ...figures];
  const filesAt = (full: string): Selected[] => {
    const wanted = pathInside(folder, realPath(full));
    if (wanted === undefined) return [];
    return all.filter(
      ({ kind, path }) => wanted === '' || `${path}/`.startsWith(`${wanted}/`) || (kind !== 'page' && path === originalOf(wanted)),
    );
  };
  const named = names.flatMap((name) => {
    const found = [folder, '.']
      .map((base) => expandWildcards([name], base).flatMap((path) => filesAt(resolve(base, path))))
      .find(({ length }) => length > 0);
    if (!found) throw new CourseError(`The course has no page, lesson or task at "${name}".`);
    return found;
  });
  return names.length === 0 ? all : [...new Set(named)];
}

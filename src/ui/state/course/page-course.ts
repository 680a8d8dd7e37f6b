/** Reads the course that `tabernetes build` has put into this page. Its archives are downloaded on first use. */
import type { AuthorCourse, CourseManifest } from '#course';

const loadArchives = () => import('./course-archives.ts');

function courseOf({ archives, ...settings }: CourseManifest): AuthorCourse {
  const { files } = archives;
  return {
    ...settings,
    filesHash: files?.hash ?? '',
    read: async (part) => (archives[part] ? (await loadArchives()).readArchive(archives[part].url) : {}),
    ...(files && { zippedFiles: async () => (await loadArchives()).downloadArchive(files.url) }),
  };
}

let course: AuthorCourse | undefined;

export function pageCourse(): AuthorCourse | undefined {
  if (course) return course;
  const json = globalThis.document?.querySelector?.('script#course')?.textContent;
  return (course = json ? courseOf(JSON.parse(json) as CourseManifest) : undefined);
}

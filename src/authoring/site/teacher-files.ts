/** Reads the teacher's own embed.json and downloads/ from the output folder, so that packaged formats include them. */
import { join } from 'node:path';
import type { Problem } from '#lessons';
import { answerFor, REFUSED } from '../folder/choice.ts';
import { dropHidden } from '../folder/hidden-files.ts';
import { restoreUsed } from '../folder/hidden-uses.ts';
import { EMBED_FILE } from '../folder/output-folder.ts';
import { isFolder, relativePath } from '../folder/paths.ts';
import { looksPrivate } from '../folder/private-files.ts';
import type { FolderCourse } from '../folder/read-course.ts';
import { readAllowed, scanFolder } from '../folder/scan.ts';
import { readTracking } from '../folder/tracking.ts';
import type { SiteFiles } from './add-course.ts';

export interface TeacherFiles {
  readonly files: SiteFiles;
  /** The full paths of those that Git doesn't track. */
  readonly untracked: readonly string[];
}

/** `out` is a real path. `warn` gets the downloads that are left out. */
export function readTeacherFiles(
  out: string,
  course: FolderCourse,
  isTrackedOnly: boolean,
  warn: (warning: Problem) => void,
): TeacherFiles {
  if (!isFolder(out)) return { files: {}, untracked: [] };
  const scan = scanFolder(out, { top: out, listed: new Set([EMBED_FILE, 'downloads']), tracking: readTracking(out) });
  for (const [path, { whyOnlyIfUsed }] of scan.files)
    if (whyOnlyIfUsed || (path !== EMBED_FILE && !path.startsWith('downloads/'))) scan.files.delete(path);
  dropHidden(scan, out, { scenarioFolders: new Map(), include: [], filesFolder: out, pages: [] });
  restoreUsed(scan, out, course.scan);
  for (const [path, { hiding }] of scan.hidden)
    warn({ file: join(out, path), line: 1, message: `left out of the package (${hiding.reason})` });
  const files: Record<string, Buffer> = {};
  const untracked: string[] = [];
  for (const [path, { isTracked }] of scan.files) {
    const bytes = readAllowed(scan, path);
    const report = (message: string): void => warn({ file: join(out, path), line: 1, message });
    const isUntracked = path !== EMBED_FILE && !isTracked;
    const answer = answerFor(course, relativePath(course.folder, join(out, path)));
    const needsTracking = isTrackedOnly || (course.isCheckout && !answer);
    if (!bytes) report(`left out of the package (${scan.leftOut.get(path)})`);
    else if (answer === false) report(`left out of the package (${REFUSED})`);
    else if (isUntracked && needsTracking) report('left out of the package (not tracked by Git)');
    else if (isUntracked && looksPrivate(path, bytes)) report('left out of the package (untracked, and looks private)');
    else {
      if (!isTracked) untracked.push(join(out, path));
      files[path] = bytes;
    }
  }
  return { files, untracked };
}

/** Warns about settings in course.yaml that have no effect, because the author may rely on them to keep files private. */
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Problem } from '#lessons';
import type { CourseFile } from '../settings/course-file.ts';
import { matcherOf } from './home.ts';
import { pathInside, realPath } from './paths.ts';
import type { Scan } from './scan.ts';

export function settingsWarnings(file: CourseFile, folder: string, filesFolder: string, homeScan: Scan): Problem[] {
  const warnings: Problem[] = [];
  const used = (pathInside(folder, filesFolder) ?? filesFolder) || '.';
  const written = file.files.folder;
  if (file.namesFilesFolder && realPath(resolve(folder, written)) !== filesFolder)
    warnings.push(file.problemAt(written, `--files overrides files.folder, so "${used}" is published instead of "${written}"`));
  const paths = [...homeScan.files.keys(), ...homeScan.leftOut.keys()];
  for (const pattern of file.files.exclude) {
    // The scan doesn't list what is inside a folder that it leaves out.
    const isInLeftOut = paths.some((path) => path.endsWith('/') && pattern.startsWith(path)) && existsSync(join(filesFolder, pattern));
    if (isInLeftOut || paths.some(matcherOf([pattern.replace(/^!/, '')], ''))) continue;
    const advice = `Patterns are relative to "${used}", and letter case matters.`;
    warnings.push(file.problemAt(pattern, `files.exclude: "${pattern}" matches nothing. ${advice}`));
  }
  for (const path of file.publish.keys())
    if (!existsSync(join(folder, path)) && !existsSync(join(folder, path.normalize('NFD'))))
      warnings.push({ ...file.problemAt(path, `publish: there's no file or folder "${path}"`), neverFails: true });
  return warnings;
}

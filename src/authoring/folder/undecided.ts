/** Finds the files that nobody has decided about, and that a build would publish if they were chosen. */
import { join, posix } from 'node:path';
import { mentionsLabTag } from '../pages/markdown/lab-tag.ts';
import { REFUSED } from './choice.ts';
import { kindOf } from './content.ts';
import { matcherOf, whyAnswers } from './home.ts';
import type { Place } from './mappings.ts';
import { isMedia, unusedMediaTest } from './media.ts';
import { isMarkdown, pathInside, textOf } from './paths.ts';
import { whyPrivate } from './private-files.ts';
import { FILE_BYTES_MAX, readAllowed } from './scan.ts';
import type { Selection } from './select-files.ts';

/** Returns their paths in the course. A picture that a page shows isn't among them, because it goes with that page. */
export function undecidedIn({ all, unchosen }: Selection, { folder, filesFolder, file }: Place, hasPages: boolean): string[] {
  const open = [...unchosen].filter(([path, reason]) => reason !== REFUSED && all.files.get(path)!.sizeBytes <= FILE_BYTES_MAX);
  const read = (path: string): Buffer => readAllowed(all, path) ?? Buffer.alloc(0);
  const isUnusedMedia = unusedMediaTest(
    open.filter(([path]) => isMarkdown(path)).map(([path]) => [path, read(path)]),
    [],
  );
  const isIncluded = matcherOf(file.files.include);
  function wouldBePublished(path: string): boolean {
    if (isMedia(path) && isUnusedMedia(path, all.files.get(path)!.sizeBytes)) return false;
    const inHome = pathInside(filesFolder, join(folder, path));
    const isForHome = inHome !== undefined && isIncluded(inHome);
    const isScenario = hasPages && posix.basename(path) === 'index.json';
    const bytes = (isForHome || isScenario || isMarkdown(path)) && readAllowed(all, path);
    if (!bytes || whyPrivate(all, path, bytes)) return false;
    if (isMarkdown(path) && kindOf(textOf(bytes))) return file.content === undefined;
    return !whyAnswers(all, path, bytes) && (isForHome || hasPages || mentionsLabTag(textOf(bytes)));
  }
  return open
    .map(([path]) => path)
    .filter(wouldBePublished)
    .sort();
}

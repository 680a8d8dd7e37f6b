/**
 * Backs up a temporary cluster's home directory to Recovered files, for devices that close a page without `beforeunload`. It runs after
 * each change, because a backup that starts only when the page is hidden may never finish.
 */
import { internalsOf, type Lab } from '#lab';
import type { Views } from '../../state/context.ts';
import { placeOf } from '../../state/place.ts';

export async function copyHomeFiles(views: Views, lab: Lab): Promise<void> {
  const { attempt } = views.learning;
  const files = await internalsOf(lab).homeFiles();
  if (attempt !== views.learning.attempt) return;
  const own = files.filter(({ path, modifiedMs }) => attempt?.head.given[path] !== modifiedMs);
  views.recovered.keepCopies(own, placeOf(views));
}

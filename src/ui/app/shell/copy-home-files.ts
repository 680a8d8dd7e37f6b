/**
 * Protects the files on a cluster that isn't stored, where the page can't ask before it closes. Work that begins when the page is hidden
 * may never finish, so the files are copied to Recovered files after each change.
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

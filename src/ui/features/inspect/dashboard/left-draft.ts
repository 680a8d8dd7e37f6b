/** Names the dashboard's drafts in Recovered files, and finds the one that a Create editor has left there. */
import type { Views } from '../../../state/context.ts';
import { placeOf } from '../../../state/place.ts';

export const draftFileName = (apiPath: string): string => `${apiPath.split('/').slice(-2).join('-')}.yaml`;

interface LeftDraft {
  readonly id: string;
  readonly text: string;
  /** Whether the learner has dismissed its notice, or restored it. */
  readonly isAcknowledged: boolean;
}

/** Returns the unsaved text of a new object for this list, if its editor was closed by leaving the page. */
export function leftDraft(views: Views, listPath: string): LeftDraft | undefined {
  const { key } = placeOf(views);
  const drafts = views.recovered.listed.filter(({ draft }) => draft?.place === key && !draft.tab);
  const file = drafts.find(({ path }) => path === draftFileName(listPath));
  return typeof file?.data === 'string' ? { id: file.id, text: file.data, isAcknowledged: file.isAcknowledged === true } : undefined;
}

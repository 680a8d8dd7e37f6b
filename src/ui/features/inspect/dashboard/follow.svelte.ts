/** A watch of the dashboard's that lasts as long as the component that shows it. */
import { getViews } from '../../../state/context.ts';
import { followList } from '../../../state/lab/follow-list.svelte.ts';
import type { KubeObject } from '../../../model/objects.ts';
import type { WatchedList } from '../../../state/lab/watched-list.svelte.ts';
import { getDashboard } from './context.ts';

/** Follows the current list as the user of `api`. The first request reads `api.user`, so the list starts over for another user. */
export function follow(list: () => WatchedList<KubeObject> | undefined, api = getDashboard().api): void {
  followList(getViews().lab, list, api.fetch);
}

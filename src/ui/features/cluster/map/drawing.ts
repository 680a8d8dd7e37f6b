/** What the map's parts draw: the page's own cluster, or the one that a still picture describes. */
import { getContext, setContext } from 'svelte';
import type { Attachment } from 'svelte/attachments';
import { getViews, type Views } from '../../../state/context.ts';
import type { DrawnCluster } from '../../../state/lab/shown-picture.svelte.ts';
import type { Spotlight } from '../../../state/spotlight.svelte.ts';

export interface Drawing {
  readonly cluster: DrawnCluster;
  readonly spotlight: Spotlight;
  /** The page's stores. A still picture has none, so nothing in it is selected or moves. */
  readonly live: Views | undefined;
  /** Tracks where a still picture draws a machine's power button, if it has any. The real buttons lie on top of the picture. */
  readonly powerBox?: ((machine: string) => Attachment<HTMLElement>) | undefined;
}

const KEY = Symbol('drawing');

export const setDrawing = (drawing: Drawing): Drawing => setContext(KEY, drawing);

export function getDrawing(): Drawing {
  const still = getContext<Drawing | undefined>(KEY);
  if (still) return still;
  const live = getViews();
  const { lab, spotlight } = live;
  return {
    get cluster() {
      return spotlight.replayed?.cluster ?? lab.drawn;
    },
    spotlight,
    live,
  };
}

<!-- Marks a question's choices in the picture, and takes the clicks on them. It draws nothing itself. -->
<script lang="ts">
  import type { MapItem, Spot } from '../../../model/spots.ts';
  import { getViews } from '../../../state/context.ts';
  import { steady } from '../../../state/updates/steady.ts';
  import { mapItemAt } from './map-targets.ts';

  interface Props {
    hint: string;
    spots: readonly Spot[];
    /** Returns whether the item is an answer. */
    choose: (clicked: MapItem) => boolean;
  }
  const { hint, spots, choose }: Props = $props();
  const { spotlight } = getViews();
  const question = $derived.by(steady(() => ({ hint, spots })));
  $effect(() => {
    spotlight.question = question;
    return () => (spotlight.question = undefined);
  });

  /** Takes a click before its tile does, which would open Details. */
  function takeClick(event: MouseEvent): void {
    if (!(event.target instanceof Element)) return;
    const clicked = mapItemAt(event.target.closest('[data-spot=choice], [data-spot=chosen]'));
    if (clicked && choose(clicked)) event.stopPropagation();
  }
</script>

<svelte:document onclickcapture={takeClick} />

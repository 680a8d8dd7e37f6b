<!--
  A spot's note in the rest of a flex row, in place of the tile's state (`children`). If it doesn't fit, the state stays, and spot-line.svelte
  shows the note below the picture. Screen readers get it from the tile's badge.
-->
<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import type { ItemSpot } from '../../../model/spots.ts';
  import { getDrawing } from './drawing.ts';
  import { textWidth } from './text-width.ts';

  /** `keepsState` is for a state that mustn't be hidden, such as a failure. */
  const { spot, keepsState = false, children }: { spot: ItemSpot | undefined; keepsState?: boolean; children?: Snippet } = $props();
  const { spotlight } = getDrawing();
  const id = $props.id();
  let roomPx = $state(0);
  const noted = $derived(spot?.noted);
  const neededPx = $derived(noted?.note ? textWidth(noted.note) + 1 : Infinity);
  const fits = $derived(roomPx >= neededPx);

  $effect(() => {
    if (!fits || !noted) return;
    untrack(() => spotlight.drawnNotes.set(id, noted));
    return () => spotlight.drawnNotes.delete(id);
  });
</script>

{#if !noted || keepsState}{@render children?.()}{/if}
{#if noted}
  <span class="spot-note" style:width="{neededPx}px" bind:clientWidth={roomPx}>
    {#if fits}<span class="words" aria-hidden="true">{noted.note}</span>{/if}{#if !keepsState}<span class={{ 'visually-hidden': fits }}>
        {@render children?.()}
      </span>{/if}
  </span>
{/if}

<style>
  .spot-note {
    flex: 1 1 0;
    min-width: 0;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .words {
    color: var(--on-fill, var(--ink));
    font-weight: 400;
    letter-spacing: 0;
  }
  :global([data-spot='quiet']) .words {
    color: var(--ink-soft);
  }
</style>

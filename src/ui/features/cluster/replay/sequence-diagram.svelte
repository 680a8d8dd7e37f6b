<!-- The replay's sequence diagram, with a lane for each component and a row for each message. Only the current row is a tab stop. -->
<script lang="ts">
  import { replayTexts } from '#texts/en/replay.ts';
  import { textWidth } from '../map/text-width.ts';
  import { layOutDiagram } from './diagram-layout.ts';
  import LaneHead from './lane-head.svelte';
  import MessageRow from './message-row.svelte';
  import type { Playback } from './playback.svelte.ts';
  import type { Recording } from './recording.ts';

  const { recording, playback }: { recording: Recording; playback: Playback } = $props();
  let available = $state(0);
  const heights = $state({ all: 0, heads: 0 });
  let scroller: HTMLElement;
  const diagram = $derived(layOutDiagram(recording, playback.index, available - 8));

  // Scroll the current row into view manually, because scrollIntoView would also scroll the lesson around the player.
  $effect(() => {
    void diagram;
    const button = scroller.querySelector<HTMLElement>('[aria-current]');
    const row = button?.parentElement;
    if (!row) return;
    if (scroller.contains(document.activeElement)) button.focus({ preventScroll: true });
    const nextRowEnd = row.offsetTop + 2 * row.offsetHeight - heights.all;
    scroller.scrollTop = Math.min(Math.max(scroller.scrollTop, nextRowEnd), row.offsetTop - heights.heads);
  });
</script>

<div class="diagram" bind:this={scroller} bind:clientWidth={available} bind:clientHeight={heights.all}>
  {#if available > 0}
    <div class="sheet" style:width="{diagram.width}px">
      <div class="heads" style:padding-left="{diagram.gutter}px" bind:offsetHeight={heights.heads}>
        {#each diagram.lanes as lane (lane.id)}<LaneHead {recording} {lane} index={playback.index} width={diagram.laneWidth} />{/each}
      </div>
      <ol class="plain-list" aria-label={replayTexts().player.messages}>
        {#each diagram.indexes as index (index)}
          <li><MessageRow steps={recording.steps} {index} {diagram} {playback} measure={textWidth} /></li>
        {/each}
      </ol>
    </div>
  {/if}
</div>

<style>
  .diagram {
    position: relative;
    overflow: auto;
    scrollbar-gutter: stable;
  }
  .sheet {
    margin: 0 var(--s1) var(--s1);
  }
  .heads {
    position: sticky;
    top: 0;
    z-index: 1;
    display: flex;
    padding-top: var(--s2);
    background: var(--bg);
  }
</style>

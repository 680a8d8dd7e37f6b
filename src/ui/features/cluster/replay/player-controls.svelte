<!-- Previous, Play and Next, the progress by phase, and the speed. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { replayTexts } from '#texts/en/replay.ts';
  import { getViews } from '../../../state/context.ts';
  import { SECONDS_PER_STEP, type Playback } from './playback.svelte.ts';
  import { phaseRuns, type Recording } from './recording.ts';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';

  const { recording, playback }: { recording: Recording; playback: Playback } = $props();
  const { learning, spotlight } = getViews();
  const texts = $derived(replayTexts().player);
  let next = $state<HTMLElement>();

  $effect(() => spotlight.offerPlayback(playback));
  // Focus Next, but not if a lesson opened the replay by itself: its Continue button then keeps the focus.
  onMount(() => {
    if (!learning.lesson || document.activeElement === document.body) next?.focus({ preventScroll: true });
  });
</script>

<footer class="flex-row">
  <Button aria-disabled={playback.index === 0} onclick={() => playback.go(playback.index - 1)}>
    <Icon name="ChevronLeft" />
    {texts.previous}
  </Button>
  <Button class="play" onclick={() => playback.toggle()}>
    <Icon name={playback.isPlaying ? 'Pause' : 'Play'} />
    {playback.isPlaying ? texts.pause : texts.play}
  </Button>
  <Button
    variant={!playback.isAtEnd && 'primary'}
    aria-disabled={playback.isAtEnd}
    bind:element={next}
    onclick={() => playback.go(playback.index + 1)}
  >
    {texts.next}
    <Icon name="ChevronRight" />
  </Button>
  <ol class="plain-list fine-print" aria-hidden="true">
    {#each phaseRuns(recording.steps) as { phase, indexes } (indexes[0])}
      <li style:flex-grow={indexes.length} class={{ now: indexes.includes(playback.index) }} title={phase}>
        <div>
          {#each indexes as index (index)}<i class={{ past: index < playback.index, now: index === playback.index }}></i>{/each}
        </div>
        <span class="truncated">{phase}</span>
      </li>
    {/each}
  </ol>
  <select class="control" aria-label={texts.speed} bind:value={playback.seconds}>
    {#each SECONDS_PER_STEP as seconds (seconds)}<option value={seconds}>{texts.perMessage(seconds)}</option>{/each}
  </select>
</footer>

<style>
  footer {
    gap: var(--s2);
    padding: var(--s2h) var(--s4);
    border-top: 1px solid var(--line);
    background: var(--panel);
  }
  footer > :global(button) {
    min-height: 36px;
    padding-inline: var(--s3);
  }
  footer > :global(.play) {
    min-width: 84px;
  }
  ol {
    flex: 1;
    min-width: 0;
    display: flex;
    gap: var(--s2);
    margin: 0 var(--s2);
  }
  li {
    flex: 1 1 auto;
    min-width: 0;
  }
  li.now {
    flex-shrink: 0;
    color: var(--accent);
  }
  li span {
    display: block;
  }
  li div {
    display: flex;
    gap: var(--s0h);
    margin: var(--s1) 0 3px;
  }
  i {
    flex: 1;
    height: 7px;
    border-radius: 3px;
    background: var(--line);
  }
  i.past {
    background: var(--line-control);
  }
  i.now {
    background: var(--accent);
  }
  @container replay (max-width: 899.98px) {
    li:not(.now) span {
      display: none;
    }
  }
  @container replay (max-width: 599.98px) {
    footer {
      padding: var(--s1h) var(--s2);
    }
    footer > :global(button) {
      flex: 1;
      min-height: 44px;
    }
    ol,
    select {
      display: none;
    }
  }
</style>

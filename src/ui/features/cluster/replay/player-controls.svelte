<!-- Previous, Play and Next, the progress by phase, and the speed. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { getViews } from '../../../state/context.ts';
  import { replayTexts } from '../../../i18n/en/replay.ts';
  import { SECONDS_PER_STEP, type Playback } from './playback.svelte.ts';
  import { phaseRuns, type Recording } from './recording.ts';

  const { recording, playback }: { recording: Recording; playback: Playback } = $props();
  const { learning } = getViews();
  const texts = $derived(replayTexts().player);
  let next: HTMLButtonElement;

  // In a lesson, the replay opens by itself, and Continue keeps the focus.
  onMount(() => {
    if (!learning.lesson || document.activeElement === document.body) next.focus({ preventScroll: true });
  });
</script>

<footer>
  <button type="button" class="verb" aria-disabled={playback.index === 0} onclick={() => playback.go(playback.index - 1)}
    ><span aria-hidden="true">‹</span> {texts.previous}</button
  >
  <button type="button" class="verb play" onclick={() => playback.toggle()}
    ><span aria-hidden="true">{playback.isPlaying ? '❚❚' : '▶'}</span> {playback.isPlaying ? texts.pause : texts.play}</button
  >
  <button
    type="button"
    class="verb"
    class:main={!playback.isAtEnd}
    aria-disabled={playback.isAtEnd}
    bind:this={next}
    onclick={() => playback.go(playback.index + 1)}>{texts.next} <span aria-hidden="true">›</span></button
  >
  <ol aria-hidden="true">
    {#each phaseRuns(recording.steps) as { phase, indexes } (indexes[0])}
      <li style:flex-grow={indexes.length} class:now={indexes.includes(playback.index)} title={phase}>
        <div>
          {#each indexes as index (index)}<i class:past={index < playback.index} class:now={index === playback.index}></i>{/each}
        </div>
        <span>{phase}</span>
      </li>
    {/each}
  </ol>
  <select class="verb" aria-label={texts.speed} bind:value={playback.seconds}>
    {#each SECONDS_PER_STEP as seconds (seconds)}<option value={seconds}>{texts.perMessage(seconds)}</option>{/each}
  </select>
</footer>

<style>
  footer {
    display: flex;
    align-items: center;
    gap: var(--s2);
    padding: 10px var(--s4);
    border-top: 1px solid var(--line);
    background: var(--panel);
  }
  button {
    min-height: 36px;
    padding-inline: var(--s3);
  }
  .play {
    min-width: 84px;
  }
  [aria-disabled='true'] {
    border-style: dashed;
    color: var(--ink-soft);
    cursor: default;
  }
  select {
    background: var(--panel);
  }
  ol {
    flex: 1;
    min-width: 0;
    display: flex;
    gap: var(--s2);
    margin: 0 var(--s2);
    padding: 0;
    list-style: none;
    color: var(--ink-soft);
    font-size: var(--text-small);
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
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  li div {
    display: flex;
    gap: 2px;
    margin: 4px 0 3px;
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
      padding: 6px var(--s2);
    }
    button {
      flex: 1;
      min-height: 44px;
    }
    ol,
    select {
      display: none;
    }
  }
</style>

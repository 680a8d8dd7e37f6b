<!-- The time controls of a trial's replay. They take the place of the learner's own timeline and terminal. -->
<script lang="ts">
  import { drillTexts } from '#texts/en/drill.ts';
  import { timeTexts } from '#texts/en/time.ts';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';
  import { rateText } from '../../../model/lab-clock.ts';
  import type { Playback } from './playback.svelte.ts';

  const SPEEDS = [0.5, 1, 5, 20, 60];

  const { playback, onAgain }: { playback: Playback; onAgain: () => void } = $props();
  const texts = $derived(drillTexts().watch);
  const { isPaused, phase } = $derived(playback);
  const { rate, trueRate } = $derived(playback.view.clock.status);
</script>

<section class="time of-copy wrapping-row" aria-label={texts.controls} data-pane>
  <Button disabled={phase === 'starting'} onclick={() => playback.setPaused(!isPaused)}>
    <Icon name={isPaused ? 'Play' : 'Pause'} />
    {isPaused ? timeTexts().goOn : timeTexts().pause}
  </Button>
  <Button variant={phase === 'ended' && 'primary'} onclick={onAgain}><Icon name="RotateCw" /> {texts.again}</Button>
  <select
    class="control"
    aria-label={timeTexts().speed}
    bind:value={() => playback.chosenRate ?? 0, (chosen) => playback.chooseRate(chosen || undefined)}
  >
    <option value={0}>{texts.automatic}</option>
    {#each SPEEDS as speed (speed)}<option value={speed}>{rateText(speed)}</option>{/each}
  </select>
  {#if phase !== 'starting' && rate > 0}<span class="fine-print">{timeTexts().really(rateText(trueRate))}</span>{/if}
</section>

<style>
  .time {
    gap: var(--s1) var(--s2);
    min-height: var(--time);
    padding: var(--s0h) var(--s3);
    border-top: 1px solid var(--line);
    background: var(--panel);
    font-variant-numeric: tabular-nums;
  }
  /* The learner's own shells keep running while hidden. */
  :global(.page:has(> main > .of-copy)) {
    --terminal: 0px !important;
  }
  .of-copy ~ :global(.terminal) {
    display: none !important;
  }
  @container page (max-width: 599.98px) {
    .time {
      flex-wrap: nowrap;
      padding-inline: var(--s1);
      gap: var(--s1);
    }
    select {
      flex: 1;
      width: 0;
    }
    span {
      display: none;
    }
  }
</style>

<!-- The time controls for the compared clusters. They share a clock, so it only has to control one of them. -->
<script lang="ts">
  import { compareTexts } from '#texts/en/compare.ts';
  import { timeTexts } from '#texts/en/time.ts';
  import { clockText, rateText } from '../../../model/lab-clock.ts';
  import type { Comparison } from './comparison.svelte.ts';
  import type { Side } from './side.svelte.ts';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';

  const { comparison, side }: { comparison: Comparison; side: Side } = $props();
  const SPEEDS = [0.1, 0.5, 1, 5, 20, 60];
  const STEP_MS = 1_000;
  const texts = $derived(timeTexts());
  const { lab, view } = $derived(side);
  const isPaused = $derived(view.clock.status.rate === 0);
  const disabled = $derived(comparison.phase !== 'running');
  const isStepping = $derived(isPaused && view.clock.status.mode === 'granted');
  let steps = Promise.resolve();

  /** Advances the clock by one step. Steps are queued because only one can run at a time, and are skipped if the clock has resumed. */
  function step(): void {
    const { time } = lab;
    steps = steps.then(() => (time.rate === 0 ? comparison.attempt(() => time.step(STEP_MS)) : undefined));
  }
</script>

<section class="time flex-row" aria-label={compareTexts().time.label} aria-busy={isStepping} data-pane>
  <Button variant={isPaused && 'primary'} {disabled} onclick={() => view.clock.setPaused(!isPaused)}>
    <Icon name={isPaused ? 'Play' : 'Pause'} />
    {isPaused ? texts.goOn : texts.pause}
  </Button>
  <Button disabled={!isPaused} onclick={step}>{texts.step(texts.seconds(STEP_MS))}</Button>
  <select
    class="control"
    aria-label={texts.speed}
    {disabled}
    bind:value={() => view.clock.chosenRate, (rate) => view.clock.chooseRate(rate)}
  >
    {#each SPEEDS as speed (speed)}<option value={speed}>{rateText(speed)}</option>{/each}
  </select>
  {#if view.clock.status.rate > 1 && view.clock.status.trueRate < view.clock.status.rate * 0.9}<small class="soft">
      {texts.really(rateText(view.clock.status.trueRate))}
    </small>{/if}
  <ol class="plain-list fine-print" aria-label={compareTexts().time.marks}>
    {#each comparison.marks.toReversed() as mark (mark)}<li class="truncated">{clockText(mark.wallMs)} {mark.text()}</li>{/each}
  </ol>
  <time>{clockText(view.nowMs)}</time>
</section>

<style>
  .time {
    gap: var(--s2);
    height: var(--time);
    padding: 0 var(--s3);
    border-top: 1px solid var(--line);
    background: var(--panel);
    white-space: nowrap;
    font-variant-numeric: tabular-nums;
  }
  .control,
  .time > :global(.control) {
    min-height: 26px;
    padding-block: var(--s0h);
  }
  /* The newest mark is next to the clock. Marks that don't fit wrap to a hidden line. */
  ol {
    flex: 1;
    display: flex;
    flex-flow: row-reverse wrap;
    height: 24px;
    overflow: hidden;
    line-height: 24px;
  }
  li {
    padding: 0 var(--s4) 0 7px;
    border-left: 2px solid var(--warn);
  }
  @container page (max-width: 599.98px) {
    ol,
    time {
      display: none;
    }
  }
</style>

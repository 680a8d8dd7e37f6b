<!-- Pause, step, speed as a ceiling, and "until next". -->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import { labTexts } from '../../../i18n/en/lab.ts';
  import { timeTexts } from '../../../i18n/en/time.ts';
  import { reasonOf } from '../../../i18n/reason-of.ts';
  import { rateText } from '../../../model/lab-clock.ts';
  import UntilNext from './until-next.svelte';

  const SPEEDS = [0.1, 0.5, 1, 5, 20, 60];

  const { lab } = getViews();
  const texts = $derived(timeTexts());
  let isStepping = $state(false);
  const isPaused = $derived(lab.clock.status.rate === 0);
  const choices = $derived(SPEEDS.includes(lab.clock.chosenRate) ? SPEEDS : [...SPEEDS, lab.clock.chosenRate].sort((a, b) => a - b));

  async function step(ms: number): Promise<void> {
    // The button stays enabled meanwhile, or it would lose the keyboard.
    if (isStepping) return;
    isStepping = true;
    lab.clock.until.reached = undefined;
    try {
      await lab.lab?.time.step(ms);
    } catch (error) {
      lab.notify(() => labTexts().time(reasonOf(error)), 'bad');
    } finally {
      isStepping = false;
    }
  }

  function choose(rate: number): void {
    lab.clock.chosenRate = rate;
    if (!isPaused) void lab.clock.setPaused(false);
  }
</script>

{#snippet stepBy(ms: number, text: string)}
  <button
    type="button"
    class="verb step"
    aria-label={texts.step(texts.seconds(ms))}
    aria-disabled={isStepping || undefined}
    disabled={!isPaused}
    onclick={() => step(ms)}>{text}</button
  >
{/snippet}

<button type="button" class="verb" class:main={isPaused} disabled={!lab.lab} onclick={() => lab.clock.setPaused(!isPaused)}>
  <span aria-hidden="true">{isPaused ? '▶' : '❚❚'}</span>
  {isPaused ? texts.goOn : texts.pause}
</button>
{@render stepBy(100, texts.step(texts.seconds(100)))}
{@render stepBy(1_000, texts.seconds(1_000))}
<select
  class="verb"
  aria-label={texts.speed}
  disabled={!lab.lab}
  value={lab.clock.chosenRate}
  onchange={(event) => choose(Number(event.currentTarget.value))}
>
  {#each choices as speed (speed)}<option value={speed}>{rateText(speed)}</option>{/each}
</select>
<UntilNext />

<style>
  select {
    background: var(--panel);
  }
  [aria-disabled] {
    border-style: dashed;
    cursor: progress;
  }
  @container page (max-width: 1499.98px) {
    .step:disabled {
      display: none;
    }
  }
</style>

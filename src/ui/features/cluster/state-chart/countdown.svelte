<!-- A countdown, in lab time, of the delay that the current state is waiting for. -->
<script lang="ts">
  import type { Lifecycle } from '#lab';
  import { backOffStepsMs } from '#lifecycle';
  import { chartTexts } from '#texts/en/state-chart.ts';
  import { delayText } from './texts.ts';

  const BACK_OFFS_MS = backOffStepsMs();

  const { lifecycle, delay }: { lifecycle: Lifecycle; delay: NonNullable<Lifecycle['delay']> } = $props();
  const texts = $derived(chartTexts().countdown);
  const title = $derived((texts.titles as Readonly<Record<string, typeof texts.other>>)[lifecycle.state] ?? texts.other);
  // Use the back-off's full delay if it's longer than the timer's. The back-off counts from the container's exit, but the kubelet starts
  // the timer a moment later.
  const totalMs = $derived(Math.max(delay.ms, Number(lifecycle.transitions.at(-1)?.detail?.['delayMs'] ?? 0)));
  const progress = $derived(texts.progress(Math.floor((totalMs - delay.remainingMs) / 1_000), Math.ceil(totalMs / 1_000)));
  const step = $derived(BACK_OFFS_MS.find((ms) => ms >= totalMs));
</script>

<p class="head flex-wrap"><b role="timer">{title(delayText(delay.remainingMs))}</b> <span class="soft">{progress}</span></p>
<progress max={totalMs} value={totalMs - delay.remainingMs} aria-label={progress}></progress>
{#if lifecycle.kind === 'container'}
  <p class="steps fine-print">
    {texts.doubles}
    {#each BACK_OFFS_MS as ms, index (ms)}
      {const isLast = $derived(index === BACK_OFFS_MS.length - 1)}
      {const text = $derived(delayText(ms).replaceAll(' ', '\u00a0'))}
      <svelte:element this={ms === step ? 'b' : 'span'}>{isLast ? texts.atMost(text) : `${text}, `}</svelte:element>
    {/each}
  </p>
{/if}

<style>
  .head {
    justify-content: space-between;
    column-gap: var(--s2);
    font-variant-numeric: tabular-nums;
  }
  progress {
    display: block;
    width: 100%;
    height: 8px;
    margin: var(--s1) 0 var(--s2);
    overflow: hidden;
    border: 0;
    border-radius: 4px;
    appearance: none;
    background: var(--line);
  }
  progress::-webkit-progress-bar {
    background: none;
  }
  progress::-webkit-progress-value {
    background: var(--accent);
  }
  progress::-moz-progress-bar {
    background: var(--accent);
  }
  .steps {
    margin-bottom: var(--s2h);
  }
  .steps :global(b) {
    color: var(--ink);
  }
</style>

<!-- The controls for choosing a pair of clusters, and then for acting on both. -->
<script lang="ts">
  import { compareTexts } from '#texts/en/compare.ts';
  import { getViews } from '../../../state/context.ts';
  import type { Comparison } from './comparison.svelte.ts';
  import { PAIRS } from './shapes.ts';
  import Switches from './switches.svelte';
  import Button from '../../../components/button.svelte';
  import ToggleGroup from '../../../components/toggle-group.svelte';

  const { comparison }: { comparison: Comparison } = $props();
  const { lab, openLab, parameters } = getViews();
  const QUESTIONS = ['topology', 'members'] as const;
  const { choice, switches } = $derived(compareTexts());
  const isChoosing = $derived(comparison.phase === 'choosing');
  const isRunning = $derived(comparison.phase === 'running');
  const disabledReason = $derived.by(() => {
    if (parameters.readonly || !openLab) return choice.readonly;
    // Disable the comparison while the user's own cluster is booting. A booting cluster ignores the clock rate, so it can't be paused.
    return lab.isStarting ? choice.ownBoots : undefined;
  });

  function startOrEnd(): void {
    if (!isChoosing) comparison.end();
    else if (openLab) void comparison.start(openLab);
  }
</script>

<div class="wrapping-row surface" role="group" aria-label={isChoosing ? choice.title : switches.title}>
  <h3>{isChoosing ? choice.title : switches.title}</h3>
  {#if isChoosing}
    <ToggleGroup
      label={choice.title}
      items={QUESTIONS}
      labelOf={(pair) => choice.pairs[pair]}
      chosen={QUESTIONS.find((pair) => comparison.shapes === PAIRS[pair])}
      onChoose={(pair) => (comparison.shapes = PAIRS[pair])}
    />
    <p class="fine-print">{disabledReason ?? choice.kept}</p>
  {:else}
    <Switches {comparison} />
    <Button disabled={!isRunning} onclick={() => comparison.power(comparison.off, true)}>{switches.allOn}</Button>
    <Button variant="primary" disabled={!isRunning} onclick={() => comparison.runOnBoth()}>{switches.ask}</Button>
  {/if}
  <!-- Start and End share one button, so that it keeps the keyboard focus. -->
  <Button variant={isChoosing && 'primary'} disabled={isChoosing && disabledReason !== undefined} onclick={startOrEnd}>
    {isChoosing ? choice.start : switches.end}
  </Button>
  {#if isRunning}<b>{comparison.briefs.join(' · ')}</b>{/if}
</div>

<style>
  div {
    grid-area: controls;
    align-self: center;
    gap: var(--s1h);
    padding: var(--s2h) var(--s3);
  }
  h3 {
    flex-basis: 100%;
  }
  @container compare (min-width: 1000px) {
    div {
      display: grid;
    }
    /* Hide the summary at this width, where both clusters' statuses are already visible. */
    b {
      display: none;
    }
  }
</style>

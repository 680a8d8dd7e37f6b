<!-- The timeline's buttons while a past moment is shown: return to the present, step through the recorded moments, or restore one. -->
<script lang="ts">
  import { timeTexts } from '#texts/en/time.ts';
  import { undoTexts } from '#texts/en/undo.ts';
  import { getViews } from '../../../state/context.ts';
  import type { Moment } from '../../../state/undo/recording.svelte.ts';
  import { factText } from '../../../model/happenings.ts';
  import { clockText } from '../../../model/lab-clock.ts';
  import StepVerbs from './step-verbs.svelte';
  import type { IconName } from '../../../components/icons.ts';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';

  const { onBack }: { onBack: () => void } = $props();
  const { recording, undo } = getViews().lab;
  const step = $derived(recording.shown && undo.loaded?.stepAt(recording.shown));
  const at = $derived(recording.moments.findIndex((moment) => moment === recording.shown));
</script>

{#snippet goTo(moment: Moment | undefined, name: string, icon: IconName)}
  <Button aria-label={name} title={name} aria-disabled={!moment} onclick={() => moment && recording.show(moment)}>
    <Icon name={icon} />
  </Button>
{/snippet}

<div class="controls">
  <Button variant="primary" onclick={onBack}>{timeTexts().now}</Button>
  {@render goTo(recording.moments[at - 1], timeTexts().earlier, 'ArrowLeft')}
  {@render goTo(recording.moments[at + 1], timeTexts().later, 'ArrowRight')}
  <span class="fine-print">{at + 1}/{recording.moments.length}</span>
  <span class="visually-hidden" role="status">
    {#if recording.shown}{clockText(recording.shown.wallMs)} {factText(recording.shown.fact)}{/if}
  </span>
</div>
<div class="clock">
  {#if step}<StepVerbs {step} onChoose={onBack} hasCompare={false} />
  {:else if undo.loaded}<span class="nothing fine-print">{undoTexts().noChangeSince}</span>{/if}
</div>

<style>
  .nothing {
    max-width: min(220px, 40cqw);
    line-height: 13px;
    text-align: right;
    white-space: normal;
  }
</style>

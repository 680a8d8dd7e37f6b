<!--
  Explains the selected mark (a numbered highlight in command output), with a button to the next one. It appears above the terminal on a
  small screen, where the terminal hides the lesson.
-->
<script lang="ts">
  import { learnTexts } from '#texts/en/learn.ts';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';
  import MarkNumber from '../../../components/mark-number.svelte';
  import { getLesson } from './lesson-view.svelte.ts';
  import Line from './line.svelte';
  import type { StepMark } from './step-marks.svelte.ts';

  const { mark }: { mark: StepMark } = $props();
  const view = getLesson();
  const texts = $derived(learnTexts().marks);
  const { found } = $derived(view.marks);
  const next = $derived(found.find(({ number }) => number > mark.number));
</script>

<div class="flex-row" data-current-mark>
  <MarkNumber>{mark.number}</MarkNumber>
  <p>
    <Line parts={mark.sentence} at={view.at} isPlain />
    {#if view.marks.selection?.isGone}{texts.gone}{:else if view.hasResult && !next}<b>
        <Icon name="Check" />
        {learnTexts().step.complete}
      </b>{/if}
  </p>
</div>
{#if found.length > 1}
  <Button data-does="next-mark" onclick={() => (next ?? found[0])?.select()}>{next ? texts.next : texts.first}</Button>
{/if}

<style>
  div {
    flex: 1;
    gap: var(--s2);
    min-width: 0;
    min-height: 44px;
    font-size: var(--text-compact);
    overflow-wrap: anywhere;
  }
</style>

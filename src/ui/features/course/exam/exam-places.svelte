<!-- The exam's navigation: a button to flag the current item, and a button for each task or question. -->
<script lang="ts">
  import type { ExamRecord } from '#lessons';
  import { examTexts } from '#texts/en/exam.ts';
  import { homeTexts } from '#texts/en/home.ts';
  import { getViews } from '../../../state/context.ts';
  import { ExamView } from './exam-view.svelte.ts';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';

  const { record }: { record: ExamRecord } = $props();
  const view = new ExamView(getViews());
  const texts = $derived(examTexts().sitting);
  const isTest = $derived(record.kind === 'architecture');
  const placeOf = (at: number): string => (isTest ? homeTexts().quiz.place : texts.task)(at + 1, record.items.length);
</script>

<div class="exam-row apart">
  <b>{placeOf(record.at)}</b>
  <Button class="flag" aria-pressed={record.items[record.at]!.isFlagged === true} onclick={() => view.exam.toggleFlag()}>
    <Icon name="Flag" />
    {texts.flag}
  </Button>
</div>
<div class="places small-text">
  {#each record.items as { isBegun, isFlagged }, at (at)}
    <button
      type="button"
      class={{ begun: isBegun, flagged: isFlagged }}
      aria-current={at === record.at ? 'step' : undefined}
      aria-label={[placeOf(at), isBegun && (isTest ? texts.answered : texts.visited), isFlagged && texts.flagged]
        .filter(Boolean)
        .join(', ')}
      onclick={() => view.go(at)}
    >
      <Icon name={isFlagged ? 'Flag' : ''} />
      {at + 1}
    </button>
  {/each}
</div>

<style>
  .exam-row :global(.flag) {
    min-height: 28px;
  }
  .places {
    display: grid;
    grid-template-columns: repeat(var(--places, 8), 1fr);
    gap: 5px;
    margin-top: var(--s2);
  }
  button {
    min-height: 28px;
    border: 1px dashed var(--line-control);
    border-radius: var(--radius-cell);
    white-space: nowrap;
  }
  :global(.tabbed) .places {
    grid-template-columns: repeat(auto-fill, minmax(44px, 1fr));
    grid-auto-rows: 44px;
  }
  .places .begun {
    border-style: solid;
    background: var(--line-soft);
  }
  .places .flagged,
  .exam-row > :global(.flag[aria-pressed='true']) {
    border-color: var(--warn);
    background: var(--warn-soft);
    color: var(--warn);
  }
  .places [aria-current] {
    border: 2px solid var(--accent);
    background: var(--accent-soft);
    color: var(--accent);
    font-weight: 700;
  }
</style>

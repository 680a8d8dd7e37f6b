<!-- Explains the marks, the numbered highlights in a command's output. Clicking a number scrolls to the highlighted text. -->
<script lang="ts">
  import { learnTexts } from '#texts/en/learn.ts';
  import MarkNumber from '../../../components/mark-number.svelte';
  import { getLesson } from './lesson-view.svelte.ts';
  import Line from './line.svelte';
  import type { StepMark } from './step-marks.svelte.ts';

  const { marks }: { marks: readonly StepMark[] } = $props();
  const view = getLesson();
  const texts = $derived(learnTexts().marks);
</script>

<ol>
  {#each marks as mark (mark.number)}
    <li value={mark.number}>
      <button type="button" aria-label={texts.show(mark.number)} data-show-mark={mark.number} onclick={mark.select}>
        <MarkNumber>{mark.number}</MarkNumber>
      </button>
      <p data-marked><Line parts={mark.sentence} at={view.at} /></p>
      {#if view.marks.selection?.isGone && view.marks.current === mark}<p class="fine-print" data-mark-gone>{texts.gone}</p>{/if}
    </li>
  {/each}
</ol>

<style>
  ol {
    display: grid;
    gap: var(--s1h);
    margin: var(--s2h) 0 var(--s3h);
    padding: 0;
    font-size: var(--text-read);
  }
  li {
    display: grid;
    grid-template-columns: 30px minmax(0, 1fr);
    align-items: start;
  }
  button {
    display: grid;
    place-items: center;
    width: 24px;
    height: 24px;
    margin: -1px -2px;
  }
  :global(.tabbed) button {
    width: 44px;
    height: 44px;
    margin: -11px -12px 0;
  }
  :global(.tabbed) ol {
    gap: var(--s3);
  }
  p {
    grid-column: 2;
    overflow-wrap: anywhere;
  }
</style>

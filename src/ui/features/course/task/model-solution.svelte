<!-- A task's model solution and why it works, after an incident's timeline. Lines that would fix a failed check are highlighted. -->
<script lang="ts">
  import { shownIncident, solutionText, type Grade, type Task } from '#lessons';
  import { practiceTexts } from '#texts/en/practice.ts';
  import { activeLanguage } from '#texts/active-language.svelte.ts';
  import CodeBlock from '../steps/code-block.svelte';
  import Blocks from '../steps/blocks.svelte';
  import { getViews } from '../../../state/context.ts';
  import IncidentTimeline from './incident-timeline.svelte';
  import { fillTaskValues } from './task-values.ts';

  const { task, grade }: { task: Task; grade: Grade | undefined } = $props();
  const fill = fillTaskValues(() => task);
  const texts = $derived(practiceTexts().grade);
  const { learning } = getViews();
  const timeline = $derived(grade && learning.task?.grade === grade ? shownIncident(learning.task, activeLanguage()) : undefined);
  const marks = $derived(
    task.checks.flatMap(({ id, mark }) => (mark && grade?.checks.some((each) => each.id === id && !each.passed) ? mark : [])),
  );
  const lines = $derived(
    solutionText(task, fill)
      .trimEnd()
      .split('\n')
      .map((text) => ({ text: `${text}\n`, isMarked: marks.some((mark) => text.includes(mark)) })),
  );
</script>

{#snippet why()}
  {#if task.why.length > 0}
    <h3 class="later">{texts.why}</h3>
    <Blocks blocks={task.why} at={0} />
  {/if}
{/snippet}

{#if timeline}<IncidentTimeline {...timeline} />{@render why()}{/if}
<h3 class={{ later: timeline }} tabindex="-1" data-solution>{texts.solution}</h3>
<CodeBlock>
  {#each lines as { text, isMarked }, at (at)}<svelte:element this={isMarked ? 'mark' : 'span'}>{text}</svelte:element>{/each}
</CodeBlock>
{#if lines.some(({ isMarked }) => isMarked)}<p class="fine-print">{texts.marked}</p>{/if}
{#if !timeline}{@render why()}{/if}

<style>
  h3 {
    outline: none;
  }
  pre > :global(*) {
    display: block;
    margin-inline: -10px;
    /* A hanging indent, so that a wrapped line doesn't look like the next command. */
    padding-inline: calc(var(--s2h) + 3ch) var(--s2h);
    text-indent: -3ch;
  }
  pre > :global(mark) {
    box-shadow: inset 3px 0 var(--accent);
    background: var(--accent-soft);
    color: inherit;
    font-weight: 700;
  }
  .later {
    margin-top: var(--s3);
  }
</style>

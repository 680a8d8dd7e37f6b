<!--
  Explains a command's marks when there's no output to show: in an answer key or a read-only lesson. Each quotes the marked text if it can.
-->
<script lang="ts">
  import { marksOf, type Command } from '#lessons';
  import Line from './line.svelte';

  const { block, at }: { block: Command; at: number } = $props();
  // Skip a mark that is given as a pattern. Its label isn't a full sentence, and makes no sense without the matched output.
  const marks = $derived(block.output?.mark?.by === 'pattern' ? [] : marksOf(block.output));
</script>

{#if marks.length > 0}
  <ul>
    {#each marks as { by, text, says }, index (index)}
      <li data-marked>
        {#if by === 'text'}<Line parts={[{ kind: 'code', text }]} {at} isPlain />:{/if}
        <Line parts={says} {at} />
      </li>
    {/each}
  </ul>
{/if}

<style>
  ul {
    margin: var(--s2) 0;
    padding-left: var(--s4h);
    font-size: var(--text-read);
  }
</style>

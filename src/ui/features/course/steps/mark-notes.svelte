<!-- A command's marks without its output: in an answer key, in a read-only lesson, or after a reload. Each quotes its words if it can. -->
<script lang="ts">
  import { marksOf, type Command } from '#lessons';
  import Line from './line.svelte';

  const { block, at }: { block: Command; at: number } = $props();
  // The short form's label isn't a sentence, so it needs its words.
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

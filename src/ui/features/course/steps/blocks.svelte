<!-- The text of step `at`: paragraphs, lists, quotes, tables, samples and commands. -->
<script lang="ts">
  import type { Block } from '#lessons';
  import Command from './command.svelte';
  import Line from './line.svelte';
  import { getPaper } from './on-paper.ts';

  const { blocks, at }: { blocks: readonly Block[]; at: number } = $props();
  const paper = getPaper();
</script>

{#snippet text(all: readonly Block[])}
  {#each all as block, index (index)}
    {#if block.kind === 'paragraph'}
      <p class="read"><Line parts={block.parts} {at} /></p>
    {:else if block.kind === 'list'}
      <svelte:element this={block.isOrdered ? 'ol' : 'ul'} class="read list">
        {#each block.items as parts, item (item)}<li>
            <Line {parts} {at} />{@render text(block.nested?.[item] ?? [])}
          </li>{/each}
      </svelte:element>
    {:else if block.kind === 'quote'}
      <blockquote>{@render text(block.blocks)}</blockquote>
    {:else if block.kind === 'rule'}
      <hr />
    {:else if block.kind === 'table'}
      <table>
        <thead
          ><tr
            >{#each block.head as parts, cell (cell)}<th><Line {parts} {at} /></th>{/each}</tr
          ></thead
        >
        <tbody>
          {#each block.rows as cells, row (row)}<tr
              >{#each cells as parts, cell (cell)}<td><Line {parts} {at} /></td>{/each}</tr
            >{/each}
        </tbody>
      </table>
    {:else if block.kind === 'commands' && paper}
      <pre class="lesson-code">{paper.text(block.text, at)}</pre>
    {:else if block.kind === 'commands'}
      <Command {block} {at} />
    {:else if block.kind === 'sample'}
      <pre class="lesson-code">{block.text}</pre>
    {/if}
  {/each}
{/snippet}

{@render text(blocks)}

<style>
  .read {
    margin: var(--s2) 0;
    font-size: var(--text-read);
  }
  .list {
    padding-left: var(--s4h);
  }
  .list :global(.list) {
    margin: var(--s0h) 0;
  }
  blockquote {
    margin: var(--s2) 0;
    padding-left: var(--s3);
    border-left: 3px solid var(--line);
  }
  hr {
    margin: var(--s3) 0;
    border: 0;
    border-top: 1px solid var(--line);
  }
  table {
    width: 100%;
    margin: var(--s2) 0;
    border-collapse: collapse;
  }
  th,
  td {
    min-width: 5em;
    padding: var(--s1) var(--s1h) var(--s1) 0;
    border-bottom: 1px solid var(--line-soft);
    text-align: left;
    vertical-align: top;
    overflow-wrap: anywhere;
  }
</style>

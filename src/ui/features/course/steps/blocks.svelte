<!-- The text of step `at`: headings, paragraphs, lists, disclosures, quotes, tables, samples and commands. -->
<script lang="ts">
  import { lineText, type Block } from '#lessons';
  import { learnTexts } from '#texts/en/learn.ts';
  import CodeBlock from './code-block.svelte';
  import Command from './command.svelte';
  import Line from './line.svelte';
  import { chipsIn } from './link-chips.ts';
  import ManifestButton from './manifest-button.svelte';
  import MarkNotes from './mark-notes.svelte';
  import { getStaticText } from './static-text.ts';

  /** `passage` is the whole text, if `blocks` are only a part of it. */
  const { blocks, at, passage }: { blocks: readonly Block[]; at: number; passage?: readonly Block[] } = $props();
  const chips = $derived(chipsIn(passage ?? blocks));
  const paper = getStaticText();
  const hasCluster = paper?.hasCluster ?? true;
</script>

{#snippet text(all: readonly Block[])}
  {#each all as block, index (index)}
    {#if block.kind === 'paragraph'}
      <p class="read"><Line parts={block.parts} {at} {chips} /></p>
    {:else if block.kind === 'heading'}
      <svelte:element this={`h${Math.min(6, Math.max(4, block.depth + 1))}`} class="heading">
        <Line parts={block.parts} {at} {chips} />
      </svelte:element>
    {:else if block.kind === 'details'}
      <details class="lesson-more" data-disclosure open={block.isOpen || !hasCluster}>
        <summary>
          {#if block.summary.length > 0}<Line parts={block.summary} {at} isPlain />{:else}{learnTexts().markdown.details}{/if}
        </summary>
        {@render text(block.blocks)}
      </details>
    {:else if block.kind === 'list'}
      <svelte:element this={block.isOrdered ? 'ol' : 'ul'} class="read list" start={block.start}>
        {#each block.items as parts, item (item)}{const checked = $derived(block.checked?.[item] ?? undefined)}
          <li class={{ boxed: checked !== undefined && !block.isOrdered }}>
            {#if checked !== undefined}<input type="checkbox" {checked} aria-label={lineText(parts)} />{/if}
            <Line {parts} {at} {chips} />{@render text(block.nested?.[item] ?? [])}
          </li>{/each}
      </svelte:element>
    {:else if block.kind === 'quote'}
      <blockquote>{@render text(block.blocks)}</blockquote>
    {:else if block.kind === 'rule'}
      <hr />
    {:else if block.kind === 'table'}
      <div class="table">
        <table>
          <thead>
            <tr>
              {#each block.head as parts, cell (cell)}<th style:text-align={block.align?.[cell]}><Line {parts} {at} {chips} /></th>{/each}
            </tr>
          </thead>
          <tbody>
            {#each block.rows as cells, row (row)}<tr>
                {#each cells as parts, cell (cell)}<td style:text-align={block.align?.[cell]}><Line {parts} {at} {chips} /></td>{/each}
              </tr>{/each}
          </tbody>
        </table>
      </div>
    {:else if block.kind === 'commands' && paper}
      <CodeBlock>{paper.text(block.text, at)}</CodeBlock>
      {#if paper.isKey()}<MarkNotes {block} {at} />{/if}
    {:else if block.kind === 'commands'}
      <Command {block} {at} />
    {:else if block.kind === 'sample' && block.shownAs}
      {@render text(block.shownAs)}
    {:else if block.kind === 'sample'}
      <CodeBlock>{block.text}</CodeBlock>
      {#if block.fileName && hasCluster}<ManifestButton name={block.fileName} text={block.text} />{/if}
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
  .heading {
    margin: var(--s4) 0 var(--s1);
    font-size: var(--text-read);
  }
  h4.heading {
    font-size: var(--text-heading);
  }
  .boxed {
    list-style: none;
  }
  .boxed > input {
    margin-left: calc(-1 * var(--s4h));
  }
  details {
    margin: var(--s2) 0;
    padding: 0 var(--s2);
    border: 1px solid var(--line-soft);
    border-radius: var(--radius-small);
  }
  .table {
    overflow-x: auto;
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

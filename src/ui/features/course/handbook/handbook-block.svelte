<!-- One block of a handbook section. -->
<script lang="ts">
  import type { HandbookBlock } from '#texts/handbook-pages.ts';
  import Marked from '../../../components/marked.svelte';
  import type { Mentions } from './first-mentions.ts';
  import Figure from './figure.svelte';
  import { handbookTexts } from './pages.ts';
  import KindChip from '../../../components/kind-chip.svelte';

  const { block, mentions }: { block: HandbookBlock; mentions: Mentions } = $props();
</script>

{#snippet prose(whole: string)}
  {#each mentions.get(whole) ?? [{ text: whole }] as { text, kind }, at (at)}
    {#if kind}<KindChip {kind}>{text}</KindChip>{:else}<Marked {text} />{/if}
  {/each}
{/snippet}

{#snippet items(texts: readonly string[])}
  {#each texts as text (text)}<li>{@render prose(text)}</li>{/each}
{/snippet}

{#if typeof block === 'string'}
  <p>{@render prose(block)}</p>
{:else if 'list' in block}
  <ul>{@render items(block.list)}</ul>
{:else if 'steps' in block}
  <ol>{@render items(block.steps)}</ol>
{:else if 'pairs' in block}
  <dl>
    {#each block.pairs as [name, says] (name)}
      <div class={{ command: name.startsWith('`') }}>
        <dt>
          {#if /^`[^`]+`$/.test(name)}
            <!-- A flag stays in one piece when the command wraps. -->
            <code>
              {#each name.slice(1, -1).split(/(?= )/) as word, at (at)}{word.startsWith(' ') ? ' ' : ''}<i>{word.trim()}</i>{/each}
            </code>
          {:else}{@render prose(name)}{/if}
        </dt>
        <dd>{@render prose(says)}</dd>
      </div>
    {/each}
  </dl>
{:else if 'table' in block}
  {const [head = [], ...rows] = $derived(block.table)}
  <table>
    <thead>
      <tr>
        {#each head as cell, at (at)}<th>{cell}</th>{/each}
      </tr>
    </thead>
    <tbody>
      {#each rows as row (row)}<tr>
          {#each row as cell, at (at)}<td>{cell}</td>{/each}
        </tr>{/each}
    </tbody>
  </table>
{:else if 'figure' in block}
  <Figure id={block.figure} caption={block.caption} />
{:else}
  <div class="simplified">
    <p><span>{handbookTexts().course}</span> {@render prose(block.course)}</p>
    <p><span>{handbookTexts().exact}</span> {@render prose(block.exact)}</p>
  </div>
{/if}

<style>
  p,
  ul,
  ol,
  dl,
  table {
    margin: var(--s2h) 0;
  }
  ul,
  ol {
    padding-left: 22px;
  }
  li {
    margin: var(--s1) 0;
  }
  dl div {
    display: grid;
    grid-template-columns: 2fr 5fr;
    gap: 0 var(--s4);
    break-inside: avoid;
  }
  dl .command {
    grid-template-columns: 3fr 2fr;
  }
  dl div,
  th,
  td {
    padding: var(--s1h) 0;
    border-top: 1px solid var(--line-soft);
  }
  div:not(.command) > dt {
    font-weight: 600;
  }
  i {
    font-style: normal;
    white-space: nowrap;
  }
  dd {
    margin: 0;
  }
  table {
    border-collapse: collapse;
    text-align: left;
  }
  th {
    padding-right: var(--s5);
    border: 0;
  }
  .simplified {
    margin: var(--s4) 0;
    padding: 1px var(--s4);
    border-left: 3px solid var(--accent);
    background: var(--sunk);
    break-inside: avoid;
  }
  span {
    display: block;
    color: var(--ink-soft);
    font-size: var(--text);
    font-weight: 600;
  }
  @container handbook (max-width: 479.98px) {
    dl div {
      display: block;
    }
  }
</style>

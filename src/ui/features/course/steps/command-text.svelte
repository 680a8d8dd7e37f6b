<!-- A command as its author wrote it. It wraps at spaces. A word that is longer than the line wraps too, with an arrow before its rest. -->
<script lang="ts">
  import { learnTexts } from '#texts/en/learn.ts';
  import MoreCue from '../../../components/more-cue.svelte';

  const ROW_PX = 18;

  const { id, text }: { id: string; text: string } = $props();
  const lines = $derived(text.split(/^/m));
  const texts = $derived(learnTexts().command);
  let heightPx = $state(0);
  let widthPx = $state(0);
  let hasSplitWord = $state(false);
  const isOneWrappedLine = $derived(lines.length === 1 && heightPx >= 2 * ROW_PX);

  function findSplitWord(code: HTMLElement): void {
    void [text, widthPx];
    hasSplitWord = heightPx >= 2 * ROW_PX && [...code.querySelectorAll('.word')].some((word) => word.clientHeight > 1.5 * ROW_PX);
  }
</script>

<code {id} style:line-height="{ROW_PX}px" bind:clientHeight={heightPx} bind:clientWidth={widthPx} {@attach findSplitWord}>
  {#each lines as line, at (at)}<span class="row">
      {#each line.split(/(\s+)/) as part, index (index)}{#if part.trim()}<span class="word">{part}</span>{:else}{part}{/if}{/each}
    </span>{/each}{#if heightPx >= 2 * ROW_PX}<MoreCue of="lines" />{/if}
</code>
{#if isOneWrappedLine || hasSplitWord}
  <p class="fine-print">
    {#if isOneWrappedLine}{texts.oneLine}{/if}
    {#if hasSplitWord}{texts.noSpace}{/if}
  </p>
{/if}

<style>
  code {
    position: relative;
    flex: auto;
    min-width: 0;
    margin-block: 3px;
    font: var(--text-small) var(--mono);
    white-space: pre-wrap;
  }
  .row {
    display: block;
    padding-left: 2ch;
    text-indent: -2ch;
  }
  .word {
    position: relative;
    display: inline-block;
    text-indent: 0;
    word-break: break-all;
    overflow-wrap: anywhere;
  }
  /* A column of arrows beside every row of a word but the first. It isn't copied with the text. */
  .word::before {
    content: '↳ ↳ ↳ ↳ ↳ ↳ ↳ ↳ ↳ ↳ ↳ ↳ ↳ ↳ ↳ ↳' / '';
    position: absolute;
    inset: 1lh 100% 0 auto;
    width: 1.4ch;
    overflow: clip;
    color: var(--accent);
    font-weight: 700;
  }
</style>

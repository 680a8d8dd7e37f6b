<!-- A command as its author wrote it. It wraps at spaces, and inside a word only if that is longer than the line. -->
<script lang="ts">
  import MoreCue from '../../../components/more-cue.svelte';
  import { learnTexts } from '../../../i18n/en/learn.ts';

  const ROW_PX = 18;

  const { id, text }: { id: string; text: string } = $props();
  const lines = $derived(text.split(/^/m));
  let heightPx = $state(0);
</script>

<code {id} style:line-height="{ROW_PX}px" bind:clientHeight={heightPx}
  >{#each lines as line, at (at)}<span class="row"
      >{#each line.split(/(\s+)/) as part, index (index)}{#if part.trim()}<span class="word">{part}</span>{:else}{part}{/if}{/each}</span
    >{/each}{#if heightPx >= 2 * ROW_PX}<MoreCue of="lines" />{/if}</code
>
{#if lines.length === 1 && heightPx >= 2 * ROW_PX}<p class="fine-print">{learnTexts().command.oneLine}</p>{/if}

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
    display: inline-block;
    text-indent: 0;
    overflow-wrap: anywhere;
  }
</style>

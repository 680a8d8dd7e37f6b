<!-- Renders a catalog text with `code` and **bold** markup. It never interprets HTML. -->
<script lang="ts">
  import { splitMarkup, unescapeMarkup } from '#texts/markup.ts';

  const { text }: { text: string } = $props();
  const parts = $derived(splitMarkup(text));
</script>

{#each parts as part, at (at)}{#if at % 2 === 0}{unescapeMarkup(part)}{:else if part.startsWith('`')}<code>
      {#each unescapeMarkup(part.slice(1, -1)).split(/( )/) as word, index (index)}{#if word.startsWith('-')}<span>
            {word}
          </span>{:else}{word}{/if}{/each}
    </code>{:else}<b>{unescapeMarkup(part.slice(2, -2))}</b>{/if}{/each}

<style>
  /* Keep a flag from wrapping after its dashes. */
  span {
    display: inline-block;
    max-width: 100%;
  }
</style>

<!-- A sentence in which the name of an object is a link: where the name stands is the language's choice. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  const { sentence, children }: { sentence: (name: string) => string; children: Snippet } = $props();
  /** No text of the catalogue has it. */
  const PLACE = '\n';
  const parts = $derived(sentence(PLACE).split(PLACE));
</script>

{parts[0]}{#if parts.length > 1}{@render children()}{parts[1]}{/if}

<!-- A sentence of the catalogue in which `code` stands between backticks and what weighs **more** between stars. Text stays text. -->
<script lang="ts">
  const { text }: { text: string } = $props();
  const parts = $derived(text.split(/(`[^`]+`|\*\*[^*]+\*\*)/));
</script>

{#each parts as part, at (at)}{#if at % 2 === 0}{part}{:else if part.startsWith('`')}<code>{part.slice(1, -1)}</code>{:else}<b
      >{part.slice(2, -2)}</b
    >{/if}{/each}

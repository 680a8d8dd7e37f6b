<!-- What stands where there is nothing to show yet, or any more: what it is, and the way on. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  const { title, children }: { title: string; children: Snippet } = $props();
</script>

<section role="status" aria-label={title}>
  <h3>{title}</h3>
  {@render children()}
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
    align-items: flex-start;
    gap: 8px;
    max-width: 640px;
    padding: var(--s5);
    overflow-wrap: anywhere;
  }
  h3 {
    font-size: 16px;
  }
  section :global(code) {
    padding: 4px 8px;
    border-radius: 6px;
    background: var(--sunk);
    font: 12.5px var(--mono);
  }
  section :global(.ways) {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px;
  }
</style>

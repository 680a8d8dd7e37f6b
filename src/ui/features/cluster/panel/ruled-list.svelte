<!-- A titled list in the panel, with a line above each item. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  const { title, isOrdered = false, children }: { title: string; isOrdered?: boolean; children: Snippet } = $props();
</script>

<h3>{title}</h3>
<svelte:element this={isOrdered ? 'ol' : 'ul'} class="plain-list compact-text">{@render children()}</svelte:element>

<style>
  .plain-list {
    margin: var(--s1) 0 var(--s3h);
  }
  .plain-list > :global(li) {
    display: flex;
    padding: 3px 0;
    border-top: 1px solid var(--line-soft);
  }
</style>

<!-- The numbered badge for a part of a command's output that a lesson points out. It looks the same in the lesson and in the terminal. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  const { children }: { children: Snippet } = $props();
</script>

<span>{@render children()}</span>

<style>
  span {
    display: inline-block;
    flex: none;
    min-width: var(--mark-size, 20px);
    height: var(--mark-size, 20px);
    padding: 0 2px;
    border-radius: 5px;
    background: var(--mark);
    color: var(--term);
    font: 700 var(--text-small) / var(--mark-size, 20px) var(--sans);
    text-align: center;
    white-space: nowrap;
  }
</style>

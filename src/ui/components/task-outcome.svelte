<!-- Shows a `Task`'s progress message, result or error. -->
<script lang="ts">
  import type { Task } from './task.svelte.ts';
  import Notice from './notice.svelte';

  const { task }: { task: Task } = $props();
</script>

<p class="breakable" role="status">{task.message?.() ?? ''}</p>
{#if task.errorText}<Notice tone="error">{task.errorText}</Notice>{/if}

<style>
  p {
    align-self: center;
  }
</style>

<!-- The message or the error of something that the user started. -->
<script lang="ts">
  import type { Task } from './task.svelte.ts';

  const { task }: { task: Task } = $props();
</script>

<p role="status">{task.message?.() ?? ''}</p>
{#if task.errorText}<p class="lesson-note" role="alert">{task.errorText}</p>{/if}

<style>
  p {
    align-self: center;
    overflow-wrap: anywhere;
  }
</style>

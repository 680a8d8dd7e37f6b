<!-- Shows a task's progress or result. The element is always present, so that screen readers announce changes. -->
<script lang="ts">
  import type { Task } from '../../../components/task.svelte.ts';

  const { task }: { task: Task } = $props();
  const text = $derived(task.errorText || task.message?.());
</script>

<div role="status">
  {#if text}<p class="told" class:problem={task.error}>{text}</p>{/if}
</div>

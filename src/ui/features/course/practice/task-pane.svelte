<!-- The open practice or exam task, shown instead of the lesson column. -->
<script lang="ts">
  import '../styles/learn.css';
  import { getViews } from '../../../state/context.ts';
  import Lazy from '../../../components/lazy.svelte';
  import TaskColumn from '../task/task-column.svelte';

  const loadExam = () => import('../exam/exam-column.svelte');

  const { learning } = getViews();
  const session = $derived(learning.session);
</script>

{#if learning.task}
  <div class="lesson-pane">
    {#if learning.isExam}<Lazy load={loadExam} />{:else}{#key session}<TaskColumn open={learning.task} />{/key}{/if}
  </div>
{/if}

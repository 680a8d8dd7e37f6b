<!-- The open task in the lesson column's place. While another view covers it, a bar leads back to it. -->
<script lang="ts">
  import '../styles/learn.css';
  import { getViews } from '../../../state/context.ts';
  import Lazy from '../../../components/lazy.svelte';
  import { practiceTexts } from '../../../i18n/en/practice.ts';
  import TaskColumn from '../task/task-column.svelte';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';

  const loadExam = () => import('../exam/exam-column.svelte');

  const { router, learning, parameters } = getViews();
  const session = $derived(learning.session);
</script>

{#if learning.task}
  <div class={parameters.embed ? 'compact-lesson' : 'lesson-pane'}>
    {#if learning.isExam}<Lazy load={loadExam} />{:else}{#key session}<TaskColumn open={learning.task} />{/key}{/if}
  </div>
  <div class="lesson-back">
    <Button onclick={() => router.showLesson()}><Icon name="ChevronLeft" /> {practiceTexts().task.back}</Button>
    <p>{learning.task.task.title}</p>
  </div>
{/if}

<!-- An exam's current task, shown instead of the lesson column. It shows neither hints nor checks. -->
<script lang="ts">
  import '../styles/learn.css';
  import './exam.css';
  import type { ExamRecord, OpenTask } from '#lessons';
  import { examTexts } from '#texts/en/exam.ts';
  import { getViews } from '../../../state/context.ts';
  import FailureText from '../../../components/failure-text.svelte';
  import TaskText from '../task/task-text.svelte';
  import ExamPlaces from './exam-places.svelte';
  import ExamSteps from './exam-steps.svelte';
  import { ExamView } from './exam-view.svelte.ts';
  import Button from '../../../components/button.svelte';
  import Notice from '../../../components/notice.svelte';

  const views = getViews();
  const view = new ExamView(views);
  const texts = $derived(examTexts().sitting);
  const record = $derived(view.running);
  const isReady = $derived(view.exam.clusters.readyAt === record?.at);
  /** Returns the open task only if it's the exam's current item. Right after moving to another item, the previous task is still open. */
  const taskOf = ({ items, at }: ExamRecord, open: OpenTask | undefined) => (open?.task.id === items[at]!.id ? open.task : undefined);
  const at = $derived(record?.at);

  function startAtTop(column: HTMLElement): void {
    void at;
    column.scrollTop = 0;
  }
</script>

{#if record}
  {const task = $derived(taskOf(record, views.learning.task))}
  <section
    class="lesson-column"
    aria-label={examTexts().kinds[record.kind]}
    data-pane
    data-phase={isReady ? 'working' : 'preparing'}
    {@attach startAtTop}
  >
    <div class="head"><ExamPlaces {record} /></div>
    {#key record.at}
      <!-- svelte-ignore a11y_no_noninteractive_tabindex (the keyboard has to scroll a long task) -->
      <div class="lesson-body flex-column" tabindex="0">
        {#if view.exam.failure}
          <Notice tone="error"><FailureText text={texts.notOpened(view.exam.failure)} /></Notice>
          <Button class="lesson-button" onclick={() => view.exam.resume()}>{texts.retry}</Button>
        {/if}
        {#if task}<div><TaskText {task} note={texts.weight(Math.round(record.items[record.at]!.weight))} /></div>{/if}
        <p class="soft rule">{texts.rule}</p>
      </div>
    {/key}
    <div role="status">
      {#if isReady}<span class="visually-hidden">{task?.title}</span>
      {:else if !view.exam.failure}<Notice tone="info">{texts.preparing}</Notice>{/if}
    </div>
    <div class="lesson-foot"><ExamSteps {record} next={texts.nextTask} /></div>
  </section>
{/if}

<style>
  .head {
    padding: var(--s2h) var(--lesson-side);
    border-bottom: 1px solid var(--line-soft);
  }
  .rule {
    margin-top: auto;
    padding-top: var(--s4);
  }
  /* On a small page, the header and footer scroll with the task. Fixed ones would leave it only a few lines. */
  @container page (max-width: 899.98px) or (max-height: 479.98px) {
    .lesson-column {
      position: relative;
      overflow: auto;
    }
    .lesson-body {
      flex: 1 0 auto;
      overflow: visible;
    }
  }
</style>

<!-- The open task's fixed footer: what's going on or went wrong, and the buttons to grade it, start over and move on. -->
<script lang="ts">
  import type { OpenTask } from '#lessons';
  import { learnTexts } from '#texts/en/learn.ts';
  import { practiceTexts } from '#texts/en/practice.ts';
  import { getViews } from '../../../state/context.ts';
  import FailureText from '../../../components/failure-text.svelte';
  import { Task } from '../../../components/task.svelte.ts';
  import { openTask } from '../../../state/course/open-task.ts';
  import { TaskList } from '../../../state/course/task-list.svelte.ts';
  import Button from '../../../components/button.svelte';
  import Notice from '../../../components/notice.svelte';
  import DrillProgress from './drill-progress.svelte';
  import { drillStopOf } from './feedback.ts';
  import { entriesOf } from '../../../state/course/assigned.ts';
  import { AssignmentView } from '../../../state/course/assignment-view.svelte.ts';
  import { isInCourse } from '../../../state/offered.ts';

  const { open }: { open: OpenTask } = $props();
  const views = getViews();
  const { router, parameters, storage } = views;
  const list = parameters.embed ? undefined : new TaskList(views);
  const course = new AssignmentView(views, entriesOf());
  const grading = new Task();
  const texts = $derived(practiceTexts().task);
  const { task, seed, phase, grade, drill } = $derived(open);
  const stop = $derived(drillStopOf(grading.error));
  let foot = $state<HTMLElement>();
  const isFull = $derived(grade !== undefined && grade.points === grade.of);
  const next = $derived(grade && list?.after(task.id));

  function requestGrade(): void {
    if (phase === 'working') void grading.run(async () => void (await views.lab.lab?.practice.grade()));
  }

  /** Moves the focus to Grade, because Cancel is about to disappear. */
  function cancelDrill(): void {
    foot?.querySelector<HTMLElement>('[data-does=grade]')?.focus();
    drill?.cancel();
  }

  /**
   * Returns a click handler that opens a task. It ignores the second click of a double click, which was aimed at the Grade button that was
   * here before.
   */
  const opening = (id: string, withSeed?: number) => (event: MouseEvent) => event.detail <= 1 && openTask(views, id, withSeed);
</script>

{#if phase === 'failed'}<Notice tone="error">
    <FailureText text={texts.notOpened(open.problem)} retry={() => openTask(views, task.id)} />
  </Notice>{/if}
{#if grading.errorText && !stop}<Notice tone="error">{texts.notGraded(grading.errorText)}</Notice>{/if}
{#if list?.problem && storage.refusal === undefined}<Notice role="status">
    {practiceTexts().list.notKept(list.problem)}
  </Notice>{/if}
{#if drill && task.drill}<DrillProgress progress={drill.progress} limitSeconds={task.drill.limitSeconds} cancel={cancelDrill} />{/if}
<div role="status">
  {#if phase !== 'working' && phase !== 'failed'}{#if !drill}<Notice tone="info">{texts[phase]}</Notice>{/if}
  {:else if stop}<Notice tone="info">{practiceTexts().drill.stopped[stop]}</Notice>{/if}
</div>
{#if !parameters.readonly}
  <div class="foot lesson-foot flex-wrap" bind:this={foot}>
    {#if isFull}
      <Button data-does="again" title={texts.againMeans} onclick={opening(task.id, seed + 1)}>{texts.again}</Button>
    {:else if !grade || phase === 'failed'}
      <Button
        variant={phase === 'failed' && 'primary'}
        data-does="restart"
        disabled={phase === 'preparing'}
        onclick={opening(task.id, seed)}
      >
        {texts.startOver}
      </Button>
    {/if}
    {#if grade && parameters.assignment}
      <Button variant={isFull && 'primary'} data-does="assignment" onclick={() => router.go('learn')}>
        {learnTexts().assignment.back}
      </Button>
    {:else if grade && !parameters.embed && isInCourse(task.id, 'task')}
      {const item = $derived(course.after(task.id))}
      <Button
        variant={isFull && 'primary'}
        data-does="next-in-course"
        title={item?.title}
        onclick={({ detail }) => detail <= 1 && (item ? course.open(item) : router.go('learn'))}
      >
        {!item ? learnTexts().course.back : item.kind === 'task' ? practiceTexts().list.next : learnTexts().end.next}
      </Button>
    {:else if next}
      <Button variant={isFull && 'primary'} data-does="next-task" title={next.title} onclick={opening(next.id)}>
        {practiceTexts().list.next}
      </Button>
    {/if}
    {#if !isFull && phase !== 'failed'}
      <Button variant={phase === 'working' && 'primary'} data-does="grade" aria-disabled={phase !== 'working'} onclick={requestGrade}>
        {grade ? texts.gradeAgain : texts.grade}
      </Button>
    {/if}
  </div>
{/if}

<style>
  [role='status'] > :global(.notice) {
    margin: 0;
  }
  .foot {
    justify-content: end;
    gap: var(--s1) var(--s1h);
  }
  .foot > :global(.control:first-child:not([data-does='grade'])) {
    margin-right: auto;
  }
  .foot > :global(.control:last-child) {
    min-width: 96px;
  }
</style>

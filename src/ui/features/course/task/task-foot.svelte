<!-- The open task's fixed footer: what's going on or went wrong, and the buttons to grade it, start over and move on. -->
<script lang="ts">
  import type { OpenTask } from '#lessons';
  import { getViews } from '../../../state/context.ts';
  import FailureText from '../../../components/failure-text.svelte';
  import { learnTexts } from '../../../i18n/en/learn.ts';
  import { practiceTexts } from '../../../i18n/en/practice.ts';
  import { Task } from '../../../components/task.svelte.ts';
  import { openTask } from '../../../state/course/open-task.ts';
  import { TaskList } from '../../../state/course/task-list.svelte.ts';

  const { open }: { open: OpenTask } = $props();
  const views = getViews();
  const { router, parameters, storage } = views;
  const list = parameters.embed ? undefined : new TaskList(views);
  const grading = new Task();
  const texts = $derived(practiceTexts().task);
  const { task, seed, phase, grade } = $derived(open);
  const isFull = $derived(grade !== undefined && grade.points === grade.of);
  const next = $derived(grade && list?.after(task.id));

  function requestGrade(): void {
    if (phase === 'working') void grading.run(async () => void (await views.lab.lab?.practice.grade()));
  }

  /** The second half of a double click on Grade could land on the button that takes its place. */
  const opening = (id: string, withSeed?: number) => (event: MouseEvent) => event.detail <= 1 && openTask(views, id, withSeed);
</script>

{#if phase === 'failed'}<p class="lesson-note" role="alert"><FailureText text={texts.notOpened(open.problem)} /></p>{/if}
{#if grading.errorText}<p class="lesson-note" role="alert">{texts.notGraded(grading.errorText)}</p>{/if}
{#if list?.problem && storage.refusal === undefined}<p class="lesson-note" role="status">
    {practiceTexts().list.notKept(list.problem)}
  </p>{/if}
<div role="status">
  {#if phase !== 'working' && phase !== 'failed'}<p class="lesson-note calm">{texts[phase]}</p>
  {:else if grade}<p class="visually-hidden">{practiceTexts().grade.points(grade.points, grade.of)}</p>{/if}
</div>
{#if !parameters.readonly}
  <div class="foot">
    {#if grade}
      <button type="button" class="verb" data-does="again" title={texts.againMeans} onclick={opening(task.id, seed + 1)}
        >{texts.again}</button
      >
    {:else}
      <button
        type="button"
        class="verb"
        class:main={phase === 'failed'}
        data-does="restart"
        disabled={phase === 'preparing'}
        onclick={opening(task.id, seed)}>{texts.startOver}</button
      >
    {/if}
    {#if grade && parameters.assignment}
      <button type="button" class="verb" class:main={isFull} data-does="assignment" onclick={() => router.go('learn')}
        >{learnTexts().assignment.back}</button
      >
    {:else if next}
      <button type="button" class="verb" class:main={isFull} data-does="next-task" title={next.title} onclick={opening(next.id)}
        >{practiceTexts().list.next}</button
      >
    {/if}
    {#if !isFull && phase !== 'failed'}
      <button
        type="button"
        class="verb"
        class:main={phase === 'working'}
        data-does="grade"
        aria-disabled={phase !== 'working'}
        onclick={requestGrade}>{grade ? texts.gradeAgain : texts.grade}</button
      >
    {/if}
  </div>
{/if}

<style>
  [role='status'] > .lesson-note {
    margin: 0;
  }
  .foot {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s1) 6px;
    padding: 10px var(--lesson-side);
    border-top: 1px solid var(--line);
  }
  .verb {
    min-height: 36px;
  }
  .verb:first-child {
    margin-right: auto;
  }
  .verb:last-child {
    min-width: 96px;
  }
</style>

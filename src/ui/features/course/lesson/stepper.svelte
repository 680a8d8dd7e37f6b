<!-- The lesson's steps in a row. The learner can go back to any step that has passed. -->
<script lang="ts">
  import { learnTexts } from '#texts/en/learn.ts';
  import { getViews } from '../../../state/context.ts';
  import { getLesson } from '../steps/lesson-view.svelte.ts';
  import Icon from '../../../components/icon.svelte';

  const { learning, parameters } = getViews();
  const view = getLesson();
  const { now, lesson } = $derived(view);
  const texts = $derived(learnTexts());
  const reached = $derived(view.isPrepared ? now.step : view.at);
  const endName = $derived(lesson.yourTurn ? texts.yourTurn.title : texts.end.summary);
  const isEndPassed = $derived(lesson.yourTurn ? now.yourTurn === 'passed' : now.phase === 'finished');
  /** Whether the learner may jump straight to "Your turn", because they passed all guided steps earlier, such as before a reload. */
  const mayJump = $derived(
    now.step === 0 &&
      !!lesson.yourTurn &&
      !parameters.readonly &&
      learning.course?.progress.all.lessons.get(lesson.id)?.passed.length === lesson.steps.length,
  );
  const go = (at: number): unknown => (at > reached ? view.attempt(() => learning.course?.yourTurn()) : view.show(at));

  /** Scrolls the row to the current step. On a phone, it can be wider than the screen. */
  function revealCurrent(row: HTMLElement): void {
    // Run again when the last step passes, because its check mark widens the last button.
    void isEndPassed;
    row.scrollLeft = ((row.scrollWidth - row.clientWidth) * view.at) / lesson.steps.length;
  }
</script>

<ol class="plain-list" aria-label={texts.lesson.steps} {@attach revealCurrent}>
  {#each [...lesson.steps, undefined] as step, at (at)}
    {const isPassed = $derived(step ? at < reached : isEndPassed)}
    {const name = $derived(step ? `${texts.step.of(at + 1, lesson.steps.length)}: ${step.title}` : endName)}
    <li class={['flex-row', { passed: isPassed }]}>
      <button
        class="fine-print"
        type="button"
        aria-current={at === view.at ? 'step' : undefined}
        aria-label={isPassed ? `${name} (${texts.step.done})` : name}
        title={name}
        data-goto={at + 1}
        disabled={(at > reached && !(mayJump && !step)) || !view.isPrepared}
        onclick={() => go(at)}
      >
        {#if isPassed}<Icon name="Check" />{:else if step}{at + 1}{/if}
        {step ? '' : endName}
      </button>
    </li>
  {/each}
</ol>

<style>
  ol {
    display: flex;
    margin: 0 -4px;
    padding: var(--s1);
    overflow-x: auto;
    scrollbar-width: thin;
  }
  li:not(:last-child) {
    flex: 1;
  }
  li:not(:last-child)::after {
    content: '';
    flex: 1;
    margin: 0 var(--s1);
    border-top: 1.5px solid var(--line);
  }
  li.passed::after {
    border-color: var(--ok);
  }
  button {
    min-width: 24px;
    height: 24px;
    border: 1.5px solid var(--line-control);
    border-radius: 12px;
    line-height: 1;
    white-space: nowrap;
  }
  :global(.tabbed) button {
    min-width: 44px;
    height: 44px;
    border-radius: 22px;
  }
  li:last-child button {
    padding: 0 9px;
  }
  .passed button {
    border-color: var(--ok);
    color: var(--ok);
  }
  li [aria-current] {
    box-shadow: 0 0 0 1px;
    font-weight: 700;
  }
  li:not(.passed) [aria-current] {
    border-color: var(--accent);
    background: var(--accent-soft);
    color: var(--accent);
  }
</style>

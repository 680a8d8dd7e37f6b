<!-- Announces what has just passed, wherever the learner is. While another view has taken the lesson's place, it also shows the way back. -->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import { learnTexts } from '../../../i18n/en/learn.ts';
  import { getLesson } from '../steps/lesson-view.svelte.ts';
  import Line from '../steps/line.svelte';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';
  import { tick } from 'svelte';
  import { reveal } from '../steps/step-focus.ts';
  import FoundExpected from '../steps/found-expected.svelte';
  import { messageOf } from '../steps/coach-message.ts';
  import { coachTexts } from '../../../i18n/en/coach.ts';

  const { router, layout } = getViews();
  const view = getLesson();
  const { at, step } = $derived(view);
  const texts = $derived(learnTexts());
  const checks = $derived(step?.checks.filter((_, index) => view.isOpen && view.now.checks[index]?.passed) ?? []);
  const passed = $derived(view.isPassed && step ? texts.step.passed(step.title) : '');
  const task = $derived(view.isAtEnd ? step?.text.find((block) => block.kind === 'paragraph') : undefined);

  const openCheck = $derived(
    view.isOpen && !view.needsGuess ? step?.checks.find((_, index) => !view.now.checks[index]?.passed) : undefined,
  );
  const { advice } = $derived(view.now);
  const explanation = $derived(
    layout.isPhone && layout.isTerminalShown ? step?.checks.map((check) => view.explain(check)).find(Boolean) : undefined,
  );

  function goBack(): void {
    router.closeReplay();
    router.showLesson();
    void tick().then(() => reveal(document.querySelector('[data-coach]')));
  }
</script>

<div class="visually-hidden" aria-live="polite" data-announcements>
  {#each checks as check (check.id)}<p>{texts.step.checks.passed} <Line parts={check.says} {at} isPlain /></p>{/each}
  {#if passed}<p>{passed}</p>{/if}
</div>
<div class="lesson-back">
  <Button variant={view.isPassed && view.mayLead && 'primary'} onclick={goBack}><Icon name="ChevronLeft" /> {texts.lesson.back}</Button>
  <p>
    {#if passed}<Icon name="Check" /> {passed}
    {:else if advice && advice.kind !== 'idle'}<b><Icon name="Lightbulb" /> {messageOf(advice, coachTexts()).title}</b>
    {:else if openCheck && !task}<Line parts={openCheck.says} {at} isPlain />
    {:else if task}<Line parts={task.parts} {at} isPlain />
    {:else if !view.isAtEnd}{texts.step.of(at + 1, view.lesson.steps.length)}{/if}
  </p>
  {#if explanation}<FoundExpected {...explanation} />{/if}
</div>

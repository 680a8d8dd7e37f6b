<!-- The card for multiple-choice questions: a quiz for each part, all of them as a timed test, and a review of the missed ones. -->
<script lang="ts">
  import { EXAM_MINUTES } from '#lessons';
  import { examTexts } from '#texts/en/exam.ts';
  import { homeTexts } from '#texts/en/home.ts';
  import { practiceTexts } from '#texts/en/practice.ts';
  import Icon from '../../../components/icon.svelte';
  import { getViews } from '../../../state/context.ts';
  import type { PathView } from '../../../state/course/path-view.svelte.ts';
  import { ExamView, TEST_QUESTIONS } from '../exam/exam-view.svelte.ts';
  import { QUESTIONS, quizTopic, type QuizPart } from '../quiz/questions.ts';
  import ReviewRow from '../review/review-row.svelte';

  const { path }: { path: PathView } = $props();
  const views = getViews();
  const { router, parameters } = views;
  const view = new ExamView(views);
  const texts = $derived(practiceTexts().list);
  const { quiz, parts } = $derived(homeTexts());
</script>

<div class="home-card" data-card="questions">
  <h3>{texts.questions}</h3>
  <p class="soft">{texts.questionsLead}</p>
  <div class="home-rows">
    {#each Object.keys(QUESTIONS) as QuizPart[] as part (part)}
      {const best = $derived(path.quizzes.get(part)?.best)}
      <button type="button" class="home-row" onclick={() => router.go('practice', quizTopic(part))}>
        <span>{parts[part].title} <Icon name="ChevronRight" /></span>
        <span class="soft">{best ? quiz.best(best.right, best.questions) : quiz.questions(QUESTIONS[part].length)}</span>
      </button>
    {/each}
    <!-- Only one exam can run at a time. -->
    {#if !view.running && !view.exam.offered && !parameters.readonly}
      <button type="button" class="home-row stacked" data-exam="architecture" onclick={() => view.start('architecture')}>
        <span>{texts.startTest} <Icon name="ChevronRight" /></span>
        <span class="soft">{examTexts().start.architecture(TEST_QUESTIONS.length, EXAM_MINUTES.architecture)}</span>
      </button>
    {/if}
    <ReviewRow />
  </div>
</div>

<style>
  button:not(.stacked) > .soft {
    flex: none;
  }
</style>

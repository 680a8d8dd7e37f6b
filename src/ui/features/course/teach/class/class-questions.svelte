<!-- The predictions and quiz questions that most students got wrong. -->
<script lang="ts">
  import { QUIZ_QUESTIONS } from '#texts/en/quiz-questions.ts';
  import { teachTexts } from '#texts/en/teach.ts';
  import { inActiveLanguage } from '#texts/languages.ts';
  import { reasonOf } from '#texts/reason-of.ts';
  import ErrorBoundary from '../../../../components/error-boundary.svelte';
  import { getViews } from '../../../../state/context.ts';
  import Marked from '../../../../components/marked.svelte';
  import { missedQuestions } from './missed-questions.ts';
  import type { Student } from './students.ts';
  import Notice from '../../../../components/notice.svelte';
  import { isInCourse } from '../../../../state/offered.ts';

  const { students }: { students: readonly Student[] } = $props();
  const course = getViews().learning.course!;
  const texts = $derived(teachTexts().class);
  const finding = $derived(missedQuestions(students, { lesson, quiz: inActiveLanguage(QUIZ_QUESTIONS, 'quizQuestions') }));

  /** Loads a lesson only if the ID is a known one. IDs come from students' files, so they must never be fetched as URLs. */
  async function lesson(id: string, seed: number) {
    if (!isInCourse(id, 'lesson') && !(await course.heads()).some((head) => head.id === id)) return undefined;
    // eslint-disable-next-line no-restricted-globals -- the page gets a turn between two lessons
    await new Promise((resolve) => setTimeout(resolve));
    return course.lesson(id, seed);
  }
</script>

{#await finding}
  <p class="soft" role="status">{texts.reading}</p>
{:then questions}
  <ErrorBoundary>
    <p class="soft">{questions.length > 0 ? texts.questionsLead : texts.noneWrong}</p>
    {#each questions as { key, source, ask, chose, wrong, answered } (key)}
      <div class="lesson-row" data-question>
        <b class="count">{texts.wrong(wrong, answered)}</b>
        <div>
          <p><Marked text={ask} /></p>
          <p class="soft">
            {source}{#if chose}&nbsp;· {texts.chose} <Marked text={chose} />{/if}
          </p>
        </div>
      </div>
    {/each}
  </ErrorBoundary>
{:catch error}<Notice tone="error">{reasonOf(error)}</Notice>{/await}

<style>
  .lesson-row {
    align-items: baseline;
  }
  .count {
    width: 140px;
  }
  .lesson-row > div {
    flex: 1 1 260px;
    overflow-wrap: anywhere;
  }
</style>

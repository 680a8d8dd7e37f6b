<!-- The end of a quiz: the score, and each missed question with its answer and its lesson. -->
<script lang="ts">
  import { homeTexts } from '#texts/en/home.ts';
  import Marked from '../../../components/marked.svelte';
  import type { PathView } from '../../../state/course/path-view.svelte.ts';
  import type { QuizPart } from './questions.ts';
  import QuizExplanation from './quiz-explanation.svelte';
  import { textsOf, type QuizRun } from './quiz-run.svelte.ts';
  import Button from '../../../components/button.svelte';

  const { path, part, run, onContinue }: { path: PathView; part: QuizPart; run: QuizRun; onContinue: () => void } = $props();
  const texts = $derived(homeTexts().quiz);
  const best = $derived(path.quizzes.get(part)?.best);
</script>

<h3 tabindex="-1" {@attach (heading) => heading.focus()}>{texts.score(run.questions.length - run.missed.length, run.questions.length)}</h3>
{#if best}<p class="soft">{texts.best(best.right, best.questions)}</p>{/if}
<div class="home-buttons">
  <Button variant="primary" isLarge onclick={onContinue}>{homeTexts().resume.continue}</Button>
  <Button isLarge onclick={() => run.restart()}>{texts.again}</Button>
</div>
{#if run.missed.length > 0}
  <h4>{texts.missed}</h4>
  <ul class="plain-list">
    {#each run.missed as question (question.id)}
      {const { ask, choices } = $derived(textsOf(question))}
      <li>
        <Marked text={ask} />
        <QuizExplanation {path} {question} verdict="{choices[question.answer]}." isLinked />
      </li>
    {/each}
  </ul>
{/if}

<style>
  h4 {
    margin: var(--s5) 0 var(--s2);
  }
  li {
    padding: var(--s3) 0;
    border-top: 1px solid var(--line-soft);
  }
</style>

<!-- One quiz question. Once the learner submits a choice, it shows the right answer, its explanation and the lesson that teaches it. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { homeTexts } from '../../../i18n/en/home.ts';
  import type { PathView } from '../../../state/course/path-view.svelte.ts';
  import type { Question } from './questions.ts';
  import QuizChoices from './quiz-choices.svelte';
  import QuizExplanation from './quiz-explanation.svelte';
  import { textsOf, type QuizRun } from './quiz-run.svelte.ts';
  import Button from '../../../components/button.svelte';
  import { learnTexts } from '../../../i18n/en/learn.ts';

  const { path, run, question }: { path: PathView; run: QuizRun; question: Question } = $props();
  const texts = $derived(homeTexts().quiz);
  const checked = $derived(run.answerTo(question));
  const isChecked = $derived(checked !== undefined);
  let choice = $derived(checked);
  let button = $state<HTMLElement>();

  async function submit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (isChecked) return run.next();
    if (choice !== undefined) await run.check(choice);
    await tick();
    button?.focus();
  }
</script>

<form onsubmit={submit}>
  <p class="soft quiz-note">{texts.place(run.at + 1, run.questions.length)}</p>
  <QuizChoices ask={textsOf(question).ask} choices={run.choicesOf(question)} answer={isChecked ? question.answer : undefined} bind:choice />
  <div role="status">
    {#if isChecked}<QuizExplanation {path} {question} verdict={choice === question.answer ? texts.right : texts.wrong} />{/if}
  </div>
  <Button variant="primary" isLarge type="submit" disabled={choice === undefined} bind:element={button}>
    {!isChecked ? texts.check : run.at + 1 < run.questions.length ? texts.next : texts.finish}
  </Button>
  {#if run.at > 0}<Button variant="quiet" isLarge onclick={() => run.restart()}>{learnTexts().lesson.reset}</Button>{/if}
</form>

<style>
  form > :global(button) {
    margin-top: var(--s4);
  }
  @container page (max-width: 599.98px) {
    form > :global(button) {
      width: 100%;
    }
  }
</style>

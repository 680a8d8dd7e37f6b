<!-- One question of a review. Once the learner submits a choice, it shows the explanation and when the question is due again. -->
<script lang="ts">
  import { tick } from 'svelte';
  import type { Course } from '#lessons';
  import { homeTexts } from '../../../i18n/en/home.ts';
  import { reviewTexts } from '../../../i18n/en/review.ts';
  import Marked from '../../../i18n/marked.svelte';
  import QuizChoices from '../quiz/quiz-choices.svelte';
  import { daysUntil } from './due.ts';
  import type { ReviewItem } from './review-questions.ts';
  import Button from '../../../components/button.svelte';

  interface Props {
    review: Course['review'];
    item: ReviewItem;
    isLast: boolean;
    onNext(isRight: boolean): void;
    onFailure(error: unknown): void;
  }

  const { review, item, isLast, onNext, onFailure }: Props = $props();
  const texts = $derived(homeTexts().quiz);
  /** The choices. The right answer's position is derived from the due time, so it changes with every review. */
  const choices = $derived.by(() => {
    const wrong = item.wrong.map((text, at) => [`wrong-${at}`, text] as const);
    const place = [...`${item.key}${item.dueMs}`].reduce((sum, letter) => sum + letter.charCodeAt(0), 0) % (wrong.length + 1);
    return [...wrong.slice(0, place), ['right', item.right] as const, ...wrong.slice(place)];
  });
  let choice = $state<string>();
  let isChecked = $state(false);
  let days = $state<number>();
  let button = $state<HTMLElement>();

  async function submit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (isChecked) return onNext(choice === 'right');
    isChecked = true;
    await tick();
    button?.focus();
    await review.answer(item.key, choice === 'right').then(({ dueMs }) => (days = daysUntil(dueMs, review.nowMs())), onFailure);
  }
</script>

<form onsubmit={submit}>
  <QuizChoices ask={item.ask} {choices} answer={isChecked ? 'right' : undefined} bind:choice />
  <div role="status">
    {#if isChecked}
      <p><b>{choice === 'right' ? texts.right : texts.wrong}</b> <Marked text={item.why} /></p>
      <p class="soft quiz-note">{texts.revisit} {item.lesson}{days === undefined ? '' : ` · ${reviewTexts().returns(days)}`}</p>
    {/if}
  </div>
  <Button variant="primary" isLarge type="submit" disabled={choice === undefined} bind:element={button}>
    {!isChecked ? texts.check : isLast ? texts.finish : texts.next}
  </Button>
</form>

<style>
  p {
    margin-top: var(--s3);
  }
  .soft {
    margin-top: var(--s1);
  }
  form > :global(button) {
    margin-top: var(--s4);
  }
</style>

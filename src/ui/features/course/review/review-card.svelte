<!-- The Review card on the Learn page: how many questions are due, or when the next one is. -->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import { reviewTexts } from '../../../i18n/en/review.ts';
  import { daysUntil, isDue, REVIEW_TOPIC } from './due.ts';
  import Button from '../../../components/button.svelte';

  const QUESTIONS_PER_MINUTE = 2;

  const { router, learning } = getViews();
  const texts = $derived(reviewTexts());
  const { due, days } = $derived.by(() => {
    const review = learning.watch(learning.course)?.review;
    if (!review || review.cards.size === 0) return { due: 0, days: undefined };
    const nextMs = Math.min(...[...review.cards.values()].map(({ dueMs }) => dueMs));
    return { due: [...review.cards.keys()].filter((key) => isDue(review, key)).length, days: daysUntil(nextMs, review.nowMs()) };
  });
</script>

<div class="home-card" data-review>
  <h3>{texts.title}</h3>
  <p class="soft">{texts.lead}</p>
  <p class="standing">
    {#if due > 0}<b>{texts.due(due)}</b> <span class="soft">· {texts.minutes(Math.ceil(due / QUESTIONS_PER_MINUTE))}</span>
    {:else}{days === undefined ? texts.empty : texts.nextDue(days)}{/if}
  </p>
  {#if days !== undefined}
    <Button onclick={() => router.go('learn', REVIEW_TOPIC)}>{due > 0 ? texts.start : texts.early}</Button>
  {/if}
</div>

<style>
  .standing {
    flex: 1;
    margin-top: var(--s2);
  }
</style>

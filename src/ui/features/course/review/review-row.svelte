<!-- A card's row that starts a review. It says how many questions are due, or when the next one is. -->
<script lang="ts">
  import { reviewTexts } from '#texts/en/review.ts';
  import Icon from '../../../components/icon.svelte';
  import { getViews } from '../../../state/context.ts';
  import { countDue, daysUntil, REVIEW_TOPIC } from './due.ts';

  const QUESTIONS_PER_MINUTE = 2;

  const { router, learning } = getViews();
  const texts = $derived(reviewTexts());
  const { due, days } = $derived.by(() => {
    const review = learning.watch(learning.course)?.review;
    if (!review || review.cards.size === 0) return { due: 0, days: undefined };
    const nextMs = Math.min(...[...review.cards.values()].map(({ dueMs }) => dueMs));
    return { due: countDue(review), days: daysUntil(nextMs, review.nowMs()) };
  });
</script>

{#if days === undefined}
  <div class="home-row stacked soft" data-review><span>{texts.title}</span> <span>{texts.lead}</span></div>
{:else}
  <button type="button" class="home-row stacked" data-review onclick={() => router.go(router.stage, REVIEW_TOPIC)}>
    <span>{due > 0 ? texts.start : texts.early} <Icon name="ChevronRight" /></span>
    <span class="soft">
      {due > 0 ? `${texts.due(due)} · ${texts.minutes(Math.ceil(due / QUESTIONS_PER_MINUTE))}` : texts.nextDue(days)}
    </span>
  </button>
{/if}

<style>
  div {
    color: var(--ink-soft);
  }
</style>

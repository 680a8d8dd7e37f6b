<!-- The checks of "Your turn", the lesson's final exercise. They turn into a result card when they have passed. -->
<script lang="ts">
  import type { Step } from '#lessons';
  import { learnTexts } from '#texts/en/learn.ts';
  import { getViews } from '../../../state/context.ts';
  import Checks from './checks.svelte';
  import { getLesson } from './lesson-view.svelte.ts';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';
  import Notice from '../../../components/notice.svelte';

  const { step }: { step: Step } = $props();
  const { layout } = getViews();
  const view = getLesson();
  const texts = $derived(learnTexts().yourTurn);
</script>

<p class="soft">{texts.lead}</p>
{#if view.now.yourTurn === 'preparing'}<Notice tone="info" role="status">{texts.preparing}</Notice>{/if}
<div class={{ passed: view.isPassed }} data-your-turn>
  {#if view.isPassed}<h4><Icon name="Check" /> {texts.passed(view.now.yourTurnResult?.hints ?? 0)}</h4>{/if}
  <Checks {step} />
</div>
{#if view.isOpen && view.hasTerminal && layout.isCompact}
  <Button variant={view.mayLead && !view.hasSummary && 'primary'} class="lesson-button" onclick={() => view.actions.showTerminal()}>
    {texts.terminal}
  </Button>
{/if}

<style>
  .passed {
    margin: var(--s3) 0;
    padding: var(--s3) var(--s3h) var(--s0h);
    border: 1.5px solid var(--ok);
    border-radius: var(--radius);
  }
  h4 {
    margin: 0;
    font-size: var(--text-heading);
    color: var(--ok);
  }
</style>

<!-- The state of the lesson's last task: its checks, which become a card when it has passed. -->
<script lang="ts">
  import type { Step } from '#lessons';
  import { getViews } from '../../../state/context.ts';
  import { learnTexts } from '../../../i18n/en/learn.ts';
  import Checks from './checks.svelte';
  import { getLesson } from './lesson-view.svelte.ts';

  const { step }: { step: Step } = $props();
  const { layout, parameters } = getViews();
  const view = getLesson();
  const texts = $derived(learnTexts().yourTurn);
</script>

<p class="soft">{texts.lead}</p>
{#if view.now.yourTurn === 'preparing'}<p class="lesson-note calm" role="status">{texts.preparing}</p>{/if}
<div class:passed={view.isPassed} data-your-turn>
  {#if view.isPassed}<h4>✓ {texts.passed(view.now.yourTurnResult?.hints ?? 0)}</h4>{/if}
  <Checks {step} />
</div>
{#if view.isOpen && view.mayRun && layout.isPhone && !parameters.embed}
  <button type="button" class="verb lesson-verb" class:main={view.mayLead && !view.hasSummary} onclick={() => view.showTerminal()}
    >{texts.terminal}</button
  >
{/if}

<style>
  .passed {
    margin: var(--s3) 0;
    padding: var(--s3) 14px 2px;
    border: 1.5px solid var(--ok);
    border-radius: var(--radius);
  }
  h4 {
    margin: 0;
    font-size: 17px;
    color: var(--ok);
  }
</style>

<!-- The step's own button, which injects a fault or lets time pass, and what it's doing. -->
<script lang="ts">
  import type { Inline } from '#lessons';
  import { getViews } from '../../../state/context.ts';
  import { learnTexts } from '../../../i18n/en/learn.ts';
  import { ageText } from '../../../model/lab-clock.ts';
  import { getLesson } from './lesson-view.svelte.ts';
  import Line from './line.svelte';
  import { focusNext } from './step-focus.ts';

  const { says }: { says: readonly Inline[] } = $props();
  const { lab } = getViews();
  const view = getLesson();
  const { now } = $derived(view);
  const texts = $derived(learnTexts().step);
  const isNext = $derived(view.tasksLeft[0] === 'act');
  const isDisabled = $derived(!view.isOpen || view.needsGuess || now.isActing);
  let button = $state<HTMLElement>();

  async function act(): Promise<void> {
    if (isDisabled) return;
    await view.act();
    if (document.activeElement === button && !view.failure) focusNext(button);
  }
</script>

<button
  type="button"
  class="verb lesson-verb"
  class:main={isNext && view.mayLead && !isDisabled}
  data-does="act"
  data-next={isNext ? '' : undefined}
  aria-disabled={isDisabled}
  bind:this={button}
  onclick={act}
>
  {#if view.isPassed || (view.isOpen && now.hasActed)}<span aria-hidden="true">✓</span>{/if}
  <Line parts={says} at={view.at} isPlain />
</button>
{#if view.needsGuess}<p class="soft">{texts.guessFirst}</p>{/if}
{#if view.isPrepared && now.forwardSinceMs !== undefined}
  <p class="lesson-note calm" role="timer">{texts.forward(ageText(lab.nowMs - now.forwardSinceMs))}</p>
{:else if view.isOpen && now.isActing}<p class="lesson-note calm">{texts.acting}</p>{/if}

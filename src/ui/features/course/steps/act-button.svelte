<!-- The step's action button, which injects a fault or lets time pass, with its progress. -->
<script lang="ts">
  import type { Inline } from '#lessons';
  import { learnTexts } from '#texts/en/learn.ts';
  import { getViews } from '../../../state/context.ts';
  import { ageText } from '../../../model/lab-clock.ts';
  import { getLesson } from './lesson-view.svelte.ts';
  import Line from './line.svelte';
  import { focusNext, reveal } from './step-focus.ts';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';
  import Notice from '../../../components/notice.svelte';

  const { says }: { says: readonly Inline[] } = $props();
  const { lab } = getViews();
  const view = getLesson();
  const { now } = $derived(view);
  const texts = $derived(learnTexts().step);
  const isNext = $derived(view.tasksLeft[0] === 'act');
  const isDisabled = $derived(!view.isOpen || view.needsGuess || now.isActing);
  /** A short wait runs at real speed. */
  const isForwarding = $derived(view.isPrepared && now.forwardSinceMs !== undefined && lab.clock.status.rate > 1);
  let button = $state<HTMLElement>();

  async function act(): Promise<void> {
    if (isDisabled) return;
    await view.actions.act();
    if (document.activeElement === button && !view.failure) focusNext(button);
  }
</script>

<Button
  variant={isNext && view.mayLead && !isDisabled && 'primary'}
  class="lesson-button"
  data-does="act"
  data-next={isNext ? '' : undefined}
  aria-disabled={isDisabled}
  bind:element={button}
  onclick={act}
>
  {#if view.isPassed || (view.isOpen && now.hasActed)}<Icon name="Check" />{/if}
  <Line parts={says} at={view.at} isPlain />
</Button>
{#if view.needsGuess}<p class="soft">{texts.guessFirst}</p>{/if}
{#if isForwarding || (view.isOpen && now.isActing)}
  <div {@attach (progress) => reveal(progress)}>
    {#if isForwarding}<Notice tone="info" role="timer">{texts.forward(ageText(lab.nowMs - now.forwardSinceMs!))}</Notice>
    {:else}<Notice tone="info">{texts.acting}</Notice>{/if}
  </div>
{/if}

<!-- The time bar's buttons while a past moment is shown: return to the present, step through the recorded moments, or restore one. -->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import { timeTexts } from '../../../i18n/en/time.ts';
  import { undoTexts } from '../../../i18n/en/undo.ts';
  import type { Moment } from '../../../state/undo/recording.svelte.ts';
  import StepVerbs from './step-verbs.svelte';
  import type { IconName } from '../../../components/icons.ts';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';

  const { recording, undo } = getViews().lab;
  let now = $state<HTMLElement>();
  const step = $derived(recording.shown && undo.loaded?.stepAt(recording.shown));
  const at = $derived(recording.moments.findIndex((moment) => moment === recording.shown));

  /** Returns to the present, and moves the focus to the time bar because these buttons are about to be removed. */
  function comeBack(): void {
    now?.closest('section')?.focus();
    recording.show(undefined);
  }
</script>

{#snippet goTo(moment: Moment | undefined, name: string, icon: IconName)}
  <Button aria-label={name} title={name} aria-disabled={!moment} onclick={() => moment && recording.show(moment)}
    ><Icon name={icon} /></Button
  >
{/snippet}

<Button variant="primary" bind:element={now} onclick={comeBack}>{timeTexts().now}</Button>
{@render goTo(recording.moments[at - 1], timeTexts().earlier, 'ArrowLeft')}
{@render goTo(recording.moments[at + 1], timeTexts().later, 'ArrowRight')}
<span class="fine-print">{at + 1}/{recording.moments.length}</span>
{#if step}<StepVerbs {step} onChoose={comeBack} />{:else if undo.loaded}<span class="fine-print">· {undoTexts().noChangeSince}</span>{/if}

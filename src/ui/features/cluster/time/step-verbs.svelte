<!-- The "Go back to here" and "Compare from here" buttons for one step of the undo history. -->
<script lang="ts">
  import { undoTexts } from '#texts/en/undo.ts';
  import { textOf } from '#texts/text-of.ts';
  import { compareFrom, mayCompare } from '../../../state/fork.ts';
  import { getViews } from '../../../state/context.ts';
  import type { Step } from '../../../state/undo/history.svelte.ts';
  import Button from '../../../components/button.svelte';

  const { step, onChoose, hasCompare = true }: { step: Step; onChoose: () => void; hasCompare?: boolean } = $props();
  const views = getViews();
  const undo = $derived(views.lab.undo.loaded);
  const texts = $derived(undoTexts());
  const isPossible = $derived(!undo?.isBusy);

  function choose(act: (chosen: Step) => unknown): void {
    // Read the prop first, because `onChoose` may close the menu or mark that provides it.
    const chosen = step;
    if (!isPossible) return;
    onChoose();
    act(chosen);
  }

  const compare = ({ snapshot, label }: Step) => compareFrom(views, { snapshot, origin: () => undoTexts().before(textOf(label)) });
</script>

<Button title={texts.undoesFrom(textOf(step.label))} aria-disabled={!isPossible} onclick={() => choose((chosen) => undo?.goBack(chosen))}>
  {texts.goBack}
</Button>
{#if hasCompare && mayCompare(views)}
  <Button aria-disabled={!isPossible} onclick={() => choose(compare)}>{texts.compare}</Button>
{/if}

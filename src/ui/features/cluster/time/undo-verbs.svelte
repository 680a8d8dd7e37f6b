<!-- The time bar's Undo, Redo and History buttons, and a message about the latest result. -->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import { undoTexts } from '../../../i18n/en/undo.ts';
  import HistoryMenu from './history-menu.svelte';
  import { stepsText } from '../../../state/undo/undo.svelte.ts';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';
  import { isWelcoming } from '../../../state/welcome.ts';

  /** How long a message stays on screen, in real time. */
  const SHOWN_MS = { result: 5_000, warning: 12_000 };

  const views = getViews();
  const { lab } = views;
  const undo = $derived(lab.undo.loaded);
  const texts = $derived(undoTexts());
  const last = $derived(undo?.history.steps.at(-1));
  const undone = $derived(undo?.history.undone.at(-1));
  const undoName = $derived(last ? texts.undoStep(stepsText([last])) : texts.nothingToUndo);
  const redoName = $derived(undone ? texts.redoStep(stepsText(undone.steps)) : texts.nothingToRedo);
  const message = $derived(undo?.isBusy || lab.isRestoring ? texts.restoring : undo?.outcome?.text());

  $effect(() => {
    if (!undo?.outcome) return;
    // eslint-disable-next-line no-restricted-globals -- the user's clock
    const timer = setTimeout(() => undo.dismissOutcome(), undo.outcome.isWarning ? SHOWN_MS.warning : SHOWN_MS.result);
    // eslint-disable-next-line no-restricted-globals -- the user's clock
    return () => clearTimeout(timer);
  });
</script>

{#if last || undone || undo?.isBusy}
  <!-- Use `aria-disabled` and not `disabled`, so that the buttons keep the focus. -->
  <Button variant="quiet" aria-label={texts.undo} title={undoName} aria-disabled={!last || undo?.isBusy} onclick={() => undo?.goBack()}>
    <Icon name="Undo" />
    <span class="word">{texts.undo}</span>
  </Button>
  <Button variant="quiet" aria-label={texts.redo} title={redoName} aria-disabled={!undone || undo?.isBusy} onclick={() => undo?.redo()}>
    <Icon name="Redo" />
    {#if undone}<span class="word">{texts.redo}</span>{/if}
  </Button>
{/if}
<!--
  Outside a lesson or task, offer History even with nothing to undo, because the cluster may have named snapshots from an earlier session.
-->
{#if last || undone || !(views.learning.session || isWelcoming(views))}<HistoryMenu />{/if}
<div role="status">
  {#if message}<p class="breakable" class:warning={undo?.outcome?.isWarning}>{message}</p>{/if}
</div>

<style>
  div {
    position: absolute;
    inset: auto var(--s3) calc(100% + var(--s2));
    z-index: 3;
    display: flex;
    justify-content: end;
    pointer-events: none;
  }
  p {
    padding: var(--s1) var(--s3);
    border: 1px solid var(--line-control);
    border-left: 3px solid var(--accent);
    border-radius: var(--radius-small);
    background: var(--panel);
    box-shadow: var(--shadow);
    white-space: normal;
  }
  .warning {
    border-left-color: var(--warn);
  }
  @container page (max-width: 599.98px) {
    .word {
      display: none;
    }
  }
</style>

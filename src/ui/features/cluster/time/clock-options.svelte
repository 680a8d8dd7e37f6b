<!-- The clock's menu: the speed, running until something happens, looking back, Redo, the history, and the end of measuring. -->
<script lang="ts">
  import { timeTexts } from '#texts/en/time.ts';
  import { undoTexts } from '#texts/en/undo.ts';
  import { visitorTexts } from '#texts/en/visitors.ts';
  import { getViews } from '../../../state/context.ts';
  import { rateText } from '../../../model/lab-clock.ts';
  import { AWAITABLE } from '../../../state/lab/until-next.svelte.ts';
  import { stepsText } from '../../../state/undo/undo.svelte.ts';
  import { mayStopVisitors } from '../../visitors/may-stop.ts';
  import { stopVisitors } from '../../visitors/send.ts';
  import HistoryList from './history-list.svelte';
  import { mayLookBack, showMoment } from './look-back.ts';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';

  const SPEEDS = [0.1, 0.5, 1, 5, 20, 60];

  const { close }: { close: () => void } = $props();
  const views = getViews();
  const { lab, parameters } = views;
  const texts = $derived(timeTexts());
  const undo = $derived(lab.undo.loaded);
  const undone = $derived(undo?.history.undone.at(-1));
  const latest = $derived(mayLookBack(views) && parameters.panels.includes('map') ? lab.recording.moments.at(-1) : undefined);
  const speeds = $derived([...new Set([...SPEEDS, lab.clock.chosenRate])].sort((a, b) => a - b));

  const closing = (act: () => unknown) => (): void => {
    close();
    act();
  };
</script>

<div class="options flex-column">
  <div class="wrapping-row">
    {#if !parameters.readonly}
      <label>
        {texts.speed}
        <select class="control" value={lab.clock.chosenRate} onchange={(event) => lab.clock.chooseRate(Number(event.currentTarget.value))}>
          {#each speeds as speed (speed)}<option value={speed}>{rateText(speed)}</option>{/each}
        </select>
      </label>
    {/if}
    {#if undone}
      <Button title={undoTexts().redoStep(stepsText(undone.steps))} disabled={undo?.isBusy} onclick={closing(() => undo?.redo())}>
        <Icon name="Redo" />
        {undoTexts().redo}
      </Button>
    {/if}
    <Button disabled={!latest} onclick={closing(() => latest && showMoment(views, latest))}>{texts.lookBack}</Button>
    {#if mayStopVisitors(views)}<Button onclick={closing(() => stopVisitors(lab))}>{visitorTexts().strip.stop}</Button>{/if}
  </div>
  {#if !parameters.readonly}
    <div class="wrapping-row">
      {#each AWAITABLE as next (next)}
        <Button title={texts.next[next].means} onclick={closing(() => lab.runUntil(next))}>{texts.next[next].title}</Button>
      {/each}
    </div>
  {/if}
  {#if undo}<section aria-label={undoTexts().history.title}><HistoryList onChoose={close} /></section>{/if}
</div>

<style>
  .options,
  .wrapping-row {
    gap: var(--s2);
  }
  section {
    padding-top: var(--s2);
    border-top: 1px solid var(--line);
  }
</style>

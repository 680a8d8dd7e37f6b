<!--
  The time bar: clock controls, the actual speed, any machines that are stalling the clock, recorded moments, and the displayed time.
  The controls are in time-verbs.svelte, and the recorded moments in time-marks.svelte.
-->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import { timeTexts } from '../../../i18n/en/time.ts';
  import { clockText, dateText, rateText } from '../../../model/lab-clock.ts';
  import { mustHideClient, mustHideFault } from '../../../state/neutral.ts';
  import TimeMarks from './time-marks.svelte';
  import TimeVerbs from './time-verbs.svelte';
  import { isWelcoming } from '../../../state/welcome.ts';
  import Popover from '../../../components/popover.svelte';
  import Button from '../../../components/button.svelte';
  import LegendKeys from '../map/legend-keys.svelte';
  import Lazy from '../../../components/lazy.svelte';

  const loadPastVerbs = () => import('./past-verbs.svelte');
  const loadUndoVerbs = () => import('./undo-verbs.svelte');

  const views = getViews();
  const { lab, router, layout, learning, parameters } = views;
  const { recording } = lab;
  const texts = $derived(timeTexts());
  let bar: HTMLElement;
  const isPaused = $derived(lab.clock.status.rate === 0);
  const shownMs = $derived(Math.floor((recording.shown?.wallMs ?? lab.nowMs) / 1_000) * 1_000);
  const pace = $derived.by(() => {
    const { mode, rate, trueRate } = lab.clock.status;
    if (isPaused && lab.clock.until.reached) return texts.next[lab.clock.until.reached].reached;
    if (isPaused) return parameters.readonly ? texts.paused : '';
    if (mode !== 'granted') return '';
    if (lab.phase === 'booting') return texts.fastest(rateText(trueRate));
    return rate > 1 && trueRate < rate * 0.9 ? texts.really(rateText(trueRate)) : '';
  });
  const told = $derived(
    [pace, lab.clock.status.stuck.length > 0 ? texts.waitsFor(lab.clock.status.stuck.join(', ')) : ''].filter(Boolean).join(' · '),
  );
  const pausedAt = $derived(isPaused && !recording.shown ? texts.pausedAt(clockText(lab.nowMs)) : undefined);

  // Only the map can show the past, so leaving it returns to the present.
  $effect(() => {
    const isCovered = layout.isCompact ? learning.session && layout.isLessonShown : layout.large === 'terminal';
    if (router.stage !== 'map' || layout.isTerminalShown || isCovered) recording.show(undefined);
  });

  $effect(() => {
    if (lab.lab && !parameters.readonly) lab.undo.start(lab, lab.lab, learning.session !== undefined);
  });

  function comeBack(): void {
    recording.show(undefined);
    bar.focus();
  }

  function takeKey(event: KeyboardEvent): void {
    if (event.key === 'Escape' && recording.shown) comeBack();
    // Space toggles the pause only if the bar itself has the focus.
    if (event.key !== ' ' || event.target !== bar || event.repeat || parameters.readonly || recording.shown) return;
    event.preventDefault();
    void lab.clock.setPaused(!isPaused);
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_element_interactions (Space and Escape only add to the buttons) -->
<section
  class="time"
  class:unused={learning.hidesTimeBar}
  aria-label={texts.title}
  title={pausedAt}
  tabindex="-1"
  data-pane
  bind:this={bar}
  onkeydown={takeKey}
>
  <div class="controls">
    {#if recording.shown}<div><Lazy load={loadPastVerbs} /></div>{/if}
    <div class:absent={recording.shown}>
      {#if !parameters.readonly}<TimeVerbs />{/if}
      {#if lab.undo.loaded}<Lazy load={loadUndoVerbs} />{/if}
      <span class="told fine-print truncated" role="status">{told}<span class="visually-hidden">&nbsp;{pausedAt}</span></span>
    </div>
  </div>
  <div class="strip">
    {#if !mustHideFault(learning) && !mustHideClient(learning) && !isWelcoming(views)}<TimeMarks />{/if}
  </div>
  {#if lab.lab}<div><time datetime={new Date(shownMs).toISOString()} title={dateText(shownMs)}>{clockText(shownMs)}</time></div>{/if}
  {#if router.stage === 'map' && router.scene.show === 'cluster' && !layout.isCompact && !learning.session && !parameters.embed}
    <Popover label={texts.legend}>
      {#snippet trigger(props)}<Button variant="quiet" {...props}>{texts.legend}</Button>{/snippet}
      <LegendKeys hasLog />
    </Popover>
  {/if}
</section>

<style>
  .time {
    position: relative;
    display: flex;
    align-items: center;
    gap: var(--s1);
    min-height: var(--time);
    padding: 3px var(--s3);
    border-top: 1px solid var(--line);
    background: var(--panel);
    white-space: nowrap;
    outline-offset: -2px;
  }
  .unused {
    display: none;
  }
  .time :global(.control) {
    min-height: 26px;
    padding: var(--s0h) var(--s2);
  }
  .controls {
    display: grid;
    min-width: 0;
  }
  .controls > div {
    grid-area: 1 / 1;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s1) var(--s1h);
    min-width: 0;
  }
  /* Hidden controls keep their space, so that the marks don't shift under the pointer. */
  .absent {
    visibility: hidden;
  }
  .told {
    flex: 1 1 0;
  }
  .strip {
    flex: 1 0 24px;
  }
  /* A fixed size keeps the ticking clock from reflowing the page. */
  time {
    display: block;
    width: 7.2ch;
    height: 1lh;
    contain: size layout;
    font-variant-numeric: tabular-nums;
  }
  @container page (max-width: 599.98px) {
    .time {
      flex-wrap: wrap;
      row-gap: 0;
      padding-inline: var(--s2);
    }
    .controls > div {
      gap: 0;
    }
    .time :global(.control) {
      padding-inline: var(--s1);
    }
    .strip:has(:global(*)) {
      flex-basis: 56px;
    }
    .told {
      flex-basis: auto;
    }
  }
</style>

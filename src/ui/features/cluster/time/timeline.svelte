<!--
  The timeline: Pause and Undo, the recorded moments, the clock with its menu, and the visitors' lanes on the same axis. Its three columns
  have fixed widths, so nothing that happens moves the axis.
-->
<script lang="ts">
  import { timeTexts } from '#texts/en/time.ts';
  import { getViews } from '../../../state/context.ts';
  import { clockText } from '../../../model/lab-clock.ts';
  import { isView } from '../../../state/named-panels.ts';
  import ClockMenu from './clock-menu.svelte';
  import TimeVerbs from './time-verbs.svelte';
  import Lazy from '../../../components/lazy.svelte';
  import NotLoaded from '../map/not-loaded.svelte';

  const loadPastVerbs = () => import('./past-verbs.svelte');
  const loadTracks = () => import('./time-tracks.svelte');

  const { lab, router, layout, learning, parameters } = getViews();
  const { recording } = lab;
  const texts = $derived(timeTexts());
  let bar: HTMLElement;
  const isPaused = $derived(lab.clock.status.rate === 0);
  const pausedAt = $derived(isPaused && !recording.shown ? texts.pausedAt(clockText(lab.nowMs)) : undefined);
  /** The visitors of a step or of the shop start by themselves. Their lanes have room beforehand, so that the map keeps its size then. */
  const keepsRoom = $derived((learning.showsVisitors || lab.visitors.isShopStarting) && !lab.visitors.isHidden);
  const hasLanes = $derived(isView(router.stage) && !(layout.isCompact && layout.isTerminalShown) && (lab.visitors.isOn || keepsRoom));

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
  class={['time', { unused: learning.hidesTimeline && !hasLanes }]}
  aria-label={texts.title}
  title={pausedAt}
  tabindex="-1"
  data-pane
  bind:this={bar}
  onkeydown={takeKey}
>
  <div class={['timeline', { 'has-lanes': hasLanes }]}>
    {#if recording.shown}<Lazy load={loadPastVerbs} props={{ onBack: comeBack }} Failure={NotLoaded} />
    {:else}<div class="controls">
        {#if !parameters.readonly}<TimeVerbs />{/if}
      </div>{/if}
    <Lazy load={loadTracks} props={{ hasLanes }} Failure={NotLoaded} />
    {#if lab.lab && !recording.shown}<div class="clock"><ClockMenu /></div>{/if}
  </div>
  <span class="visually-hidden" role="status">{pausedAt}</span>
</section>

<style>
  .time {
    position: relative;
    container: availability / inline-size;
    border-top: 1px solid var(--line);
    background: var(--panel);
    white-space: nowrap;
    outline-offset: -2px;
  }
  .unused {
    display: none;
  }
  .timeline {
    --lanes: 46px;
    display: grid;
    grid-template: 'controls marks clock' minmax(30px, auto) 'lanes lanes lanes' auto / 220px minmax(0, 1fr) 220px;
    align-items: center;
    column-gap: var(--s2);
    padding-inline: var(--s2h);
  }
  .has-lanes {
    grid-template-rows: minmax(26px, auto) minmax(var(--lanes), auto);
  }
  .timeline > :global(:is(.controls, .clock)) {
    grid-area: controls;
    display: flex;
    align-items: center;
    gap: var(--s1);
    min-width: 0;
  }
  .timeline > :global(.clock.clock) {
    grid-area: clock;
    justify-content: end;
  }
  .timeline > :global(:is(.controls, .clock) > .control) {
    min-height: 24px;
    padding: 0 var(--s1h);
  }
  @container availability (max-width: 699.98px) {
    .timeline {
      --lanes: 56px;
      grid-template: 'marks marks' minmax(26px, auto) 'lanes lanes' auto 'controls clock' auto / minmax(0, 1fr) auto;
      column-gap: 0;
      padding-inline: var(--s2);
    }
    .has-lanes {
      grid-template-rows: minmax(26px, auto) minmax(var(--lanes), auto) auto;
    }
    /* A phone has no room for these words beside the buttons that step the clock. */
    .timeline:has(:global([data-does='step'])) :global(.word) {
      display: none;
    }
  }
</style>

<!-- The timeline's axis: a message and the marks in one row, and the visitors' lanes below it. -->
<script lang="ts">
  import { visitorTexts } from '#texts/en/visitors.ts';
  import { etcdReach } from '#diagnoses';
  import { getViews } from '../../../state/context.ts';
  import { MINUTE_MS, windowOf } from '../../../model/visitors/lanes.ts';
  import { momentMarks, placeLabels } from '../../../model/visitors/marks.ts';
  import { hidesCause } from '../../../state/neutral.ts';
  import { isWelcoming } from '../../../state/welcome.ts';
  import Lanes from '../../visitors/lanes.svelte';
  import { mayLookBack } from './look-back.ts';
  import TimeMarks from './time-marks.svelte';
  import TimeMessage from './time-message.svelte';

  /** Without visitors, the axis moves in steps of this length, so that an idle page isn't redrawn on every tick. */
  const MOVES_EVERY_MS = 10_000;

  const { hasLanes }: { hasLanes: boolean } = $props();
  const views = getViews();
  const { lab, learning } = views;
  const { recording } = lab;
  let widthPx = $state(0);
  let messagePx = $state(0);
  const record = $derived(hasLanes ? lab.visitors.record : undefined);
  const nowMs = $derived(record ? lab.nowMs : Math.ceil(lab.nowMs / MOVES_EVERY_MS) * MOVES_EVERY_MS);
  const hasMarks = $derived(mayLookBack(views) && !isWelcoming(views));
  const all = $derived(hasMarks ? momentMarks(recording.moments, recording.shown, recording.earlier) : []);
  const shown = $derived(windowOf(record ?? { visits: [], changes: [], marks: all }, nowMs, recording.shown?.wallMs));
  const marks = $derived(all.filter(({ wallMs, moment }) => wallMs >= shown.fromMs || (moment && moment === recording.shown)));
  const labels = $derived(placeLabels(marks, shown, widthPx, messagePx));
  const hasLostQuorum = $derived(record !== undefined && !etcdReach(lab.machines, lab.faults).hasQuorum);
  const length = $derived(visitorTexts().strip.window((shown.toMs - shown.fromMs) / MINUTE_MS));
</script>

<div class="marks small-text" bind:clientWidth={widthPx}>
  <div class="message flex-row" bind:offsetWidth={messagePx}>
    <TimeMessage otherwise={hasMarks && !recording.shown ? length : ''} />
  </div>
  {#if labels.length > 0}<TimeMarks {labels} />{/if}
</div>
{#if hasLanes}
  <div class={['lanes small-text', record && 'availability']} role="group" aria-label={visitorTexts().strip.label} aria-hidden={!record}>
    <Lanes {record} {shown} marks={marks.filter(({ isFault }) => isFault)} {widthPx} {hasLostQuorum} hidesCause={hidesCause(learning)} />
  </div>
{/if}

<style>
  .marks {
    grid-area: marks;
    position: relative;
    display: flex;
    height: 26px;
  }
  .message {
    gap: var(--s1h);
    max-width: 100%;
  }
  .lanes {
    grid-area: lanes;
    position: relative;
    display: grid;
    grid-template-columns: subgrid;
    row-gap: 2px;
    max-height: 112px;
    padding-bottom: var(--s1);
    overflow: hidden auto;
    scrollbar-width: thin;
    line-height: 18px;
  }
  @container availability (min-width: 700px) {
    .lanes > :global(.name) {
      padding-left: var(--s2);
    }
  }
  @container availability (max-width: 699.98px) {
    .lanes {
      grid-template-columns: minmax(0, 1fr) auto;
      grid-auto-flow: dense;
      row-gap: 0;
      padding: 0;
    }
  }
</style>

<!-- The time bar's strip of marks, one per recorded moment, labeled if there's room. It's one tab stop, and arrow keys move within it. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { getViews } from '../../../state/context.ts';
  import { timeTexts } from '../../../i18n/en/time.ts';
  import { createTextWidth } from '../map/text-width.ts';
  import type { Moment } from '../../../state/undo/recording.svelte.ts';
  import { factLabel } from '../../../model/happenings.ts';
  import { clockText } from '../../../model/lab-clock.ts';
  import { placeMarks } from './timeline.ts';

  /** The current lab time is rounded up to this interval, so that the strip isn't redrawn on every clock tick. */
  const MOVES_EVERY_MS = 10_000;
  /** The width of a mark's line and the padding around its label. */
  const AROUND_PX = 18;

  const { lab, router, layout, parameters } = getViews();
  const { recording } = lab;
  const textWidth = createTextWidth();
  let strip: HTMLElement;
  let stripPx = $state(0);
  const nowMs = $derived(Math.ceil(lab.nowMs / MOVES_EVERY_MS) * MOVES_EVERY_MS);
  const marks = $derived(
    recording.moments.map((moment) => {
      const label = factLabel(moment.fact);
      const sign = moment.stepOrder === undefined ? '' : '↶ ';
      return { moment, label, sign, wallMs: moment.wallMs, labelPx: Math.ceil(textWidth(sign + label)) + AROUND_PX };
    }),
  );
  const chosen = $derived(recording.shown ? recording.moments.indexOf(recording.shown) : -1);
  const placed = $derived(placeMarks(marks, stripPx, nowMs, chosen));

  function show(moment: Moment): void {
    if (router.stage !== 'map' || layout.isTerminalShown) router.go('map');
    layout.enlarge('scene');
    recording.show(moment);
  }

  async function move(event: KeyboardEvent, from: Moment): Promise<void> {
    const at = recording.moments.indexOf(from);
    const to = { ArrowLeft: at - 1, ArrowUp: at - 1, ArrowRight: at + 1, ArrowDown: at + 1, Home: 0, End: marks.length - 1 }[event.key];
    if (to === undefined || event.altKey || event.metaKey) return;
    event.preventDefault();
    show(recording.moments[to] ?? from);
    await tick();
    strip.querySelector<HTMLElement>('[aria-checked="true"]')?.focus();
  }
</script>

<div role="radiogroup" aria-label={timeTexts().marks} bind:this={strip} bind:clientWidth={stripPx}>
  {#each placed as { mark: { moment, label, sign }, leftPx, widthPx, hasLabel } (moment)}
    {@const name = `${clockText(moment.wallMs)} ${label}`}
    <button
      class="fine-print"
      type="button"
      role="radio"
      class:fault={moment.fact.lane === 'fault' && !moment.fact.isOver}
      aria-checked={moment === recording.shown}
      aria-label={name}
      title={name}
      data-label={hasLabel ? sign + label : ''}
      tabindex={moment === (recording.shown ?? recording.moments.at(-1)) ? 0 : -1}
      disabled={!parameters.panels.includes('map')}
      style:left="{leftPx}px"
      style:width="{widthPx}px"
      onclick={() => show(moment)}
      onkeydown={(event) => move(event, moment)}
    ></button>
  {/each}
</div>

<style>
  div {
    position: relative;
    height: 26px;
    border-bottom: 1px solid var(--line);
  }
  button {
    position: absolute;
    height: 25px;
    padding: 0 0 var(--s1) var(--s1h);
    border-left: 2px solid var(--accent);
    border-radius: 0;
    background: var(--panel);
    text-align: left;
    white-space: nowrap;
    overflow: hidden;
  }
  button::after {
    content: attr(data-label);
  }
  .fault {
    border-left: 4px double var(--warn);
  }
  button:hover:not(:disabled),
  button[aria-checked='true'] {
    background: var(--accent-soft);
    color: var(--ink);
  }
  button[aria-checked='true'] {
    border-bottom: 3px solid var(--accent);
    padding-bottom: 1px;
  }
</style>

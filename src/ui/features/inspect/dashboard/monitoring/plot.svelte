<!-- A small chart with the shared marks and cursor. Screen reader and keyboard users use its caption and the time slider instead. -->
<script lang="ts">
  import { pathOf, stepAt, type TimeAxis, type Curve, type Scale } from './curves.ts';
  import type { Mark, Monitor } from './monitor.svelte.ts';

  interface Props {
    monitor: Monitor;
    clock: TimeAxis;
    marks: readonly Mark[];
    values: Curve['values'];
    scale: Scale;
    isBar: boolean;
  }
  const { monitor, clock, marks, values, scale, isBar }: Props = $props();
  const spanMs = $derived(clock.toMs - clock.fromMs);
  const upright = (atMs: number): string => `M${((atMs - clock.fromMs) / spanMs) * 100} 0v100`;
  const path = $derived(pathOf(isBar ? values.map((value) => (value === 1 ? 0.4 : undefined)) : values, scale));

  function timeOf({ clientX, currentTarget }: MouseEvent & { currentTarget: Element }): number {
    const { left, width } = currentTarget.getBoundingClientRect();
    return clock.fromMs + stepAt(clock, clock.fromMs + ((clientX - left) / width) * spanMs) * clock.stepMs;
  }
</script>

<svg
  viewBox="0 0 100 100"
  preserveAspectRatio="none"
  aria-hidden="true"
  class={{ bar: isBar }}
  onpointermove={(event) => (monitor.pointedMs = timeOf(event))}
  onpointerleave={() => (monitor.pointedMs = undefined)}
  onclick={(event) => (monitor.chosenMs = timeOf(event))}
>
  {#each marks as { wallMs, isFault }, at (at)}
    {#if wallMs <= clock.toMs}<path class={['mark', { fault: isFault }]} d={upright(wallMs)} />{/if}
  {/each}
  <path class="curve" d={path} />
  {#if monitor.cursorMs !== undefined}<path class="cursor" d={upright(monitor.cursorMs)} />{/if}
</svg>

<style>
  svg {
    width: 100%;
    height: 34px;
    margin-top: var(--s0h);
    border-bottom: 1px solid var(--line);
    overflow: visible;
    cursor: crosshair;
  }
  path {
    fill: none;
    stroke: currentColor;
    stroke-width: 1.5;
    vector-effect: non-scaling-stroke;
  }
  .curve {
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .bar {
    height: 18px;
  }
  .bar .curve {
    stroke: var(--accent);
    stroke-width: 8;
  }
  .mark {
    stroke: var(--accent);
    stroke-width: 1;
  }
  .fault {
    stroke: var(--warn);
    stroke-dasharray: 4 2;
  }
  .cursor {
    stroke-width: 4;
    opacity: 0.5;
  }
</style>

<!-- Messages as labeled arrows, drawn over the map or a still picture. Screen readers skip them, because the caption says the same. -->
<script lang="ts">
  import Icon from '../../../../components/icon.svelte';
  import type { BeatArrow } from '../../../../model/trace/beats/beat.ts';
  import { every } from '../../../../state/updates/every.ts';
  import { textWidth } from '../text-width.ts';
  import type { Point } from './arrow-routes.ts';
  import { drawArrows, outlineOf, surveyOf, tileOf, type DrawnArrow } from './map-survey.ts';

  /** Tiles move and their text changes for many reasons, none of which has an event. */
  const SURVEY_MS = 400;
  const CORNER_PX = 6;
  const HEAD = { lengthPx: 8, halfPx: 4.5 };

  /** `inView` is a target to scroll to. */
  const { arrows, inView }: { arrows: readonly BeatArrow[]; inView?: string } = $props();
  let layer = $state<HTMLElement>();
  let drawn = $state.raw<readonly DrawnArrow[]>([]);

  $effect(() => {
    const sheet = layer?.parentElement;
    if (!sheet) return;
    const target = inView;
    let outlined = '';
    let surveyed = '';
    const draw = (): void => {
      // Measuring all text is slow, so skip it while the map is at rest.
      const outline = outlineOf(sheet, arrows);
      if (outline === outlined) return;
      outlined = outline;
      const survey = surveyOf(sheet, arrows);
      const text = JSON.stringify(survey);
      if (text !== surveyed) drawn = drawArrows(survey, arrows, (label) => textWidth(label, 12, 600));
      surveyed = text;
    };
    // Wait two frames, because the tiles decide in the first whether their notes fit.
    let frame = requestAnimationFrame(() => {
      frame = requestAnimationFrame(() => {
        draw();
        if (target !== undefined) showInFrame(sheet.parentElement!, tileOf(sheet, target));
      });
    });
    const stop = arrows.length > 0 ? every(SURVEY_MS, draw) : undefined;
    return () => {
      cancelAnimationFrame(frame);
      stop?.();
      drawn = [];
    };
  });

  /** Scrolls only the map. `scrollIntoView` would also scroll a page that embeds the lab. */
  function showInFrame(frame: Element, tile: Element | undefined): void {
    const inner = tile?.getBoundingClientRect();
    const outer = frame.getBoundingClientRect();
    if (inner && (inner.top < outer.top || inner.bottom > outer.bottom))
      frame.scrollTop += (inner.top + inner.bottom - outer.top - outer.bottom) / 2;
  }

  /** Returns the point that lies `px` from `from` toward `to`, but at most halfway. */
  function toward(from: Point, to: Point, px: number): Point {
    const share = Math.min(0.5, px / Math.hypot(to[0] - from[0], to[1] - from[1]));
    return [from[0] + (to[0] - from[0]) * share, from[1] + (to[1] - from[1]) * share];
  }

  function lineOf(path: readonly Point[]): string {
    const turns = path
      .slice(1, -1)
      .map((point, at) => `L${toward(point, path[at]!, CORNER_PX)} Q${point} ${toward(point, path[at + 2]!, CORNER_PX)}`);
    return `M${path[0]} ${turns.join(' ')} L${toward(path.at(-1)!, path.at(-2)!, HEAD.halfPx)}`;
  }

  function headOf(path: readonly Point[]): string {
    const [x, y] = path.at(-1)!;
    const dx = Math.sign(x - path.at(-2)![0]);
    const dy = Math.sign(y - path.at(-2)![1]);
    const side = (sign: number): Point => [
      x - dx * HEAD.lengthPx + sign * dy * HEAD.halfPx,
      y - dy * HEAD.lengthPx + sign * dx * HEAD.halfPx,
    ];
    return `M${x},${y} L${side(1)} L${side(-1)} Z`;
  }
</script>

<div class="map-layer" aria-hidden="true" data-beat-arrows bind:this={layer}>
  <svg class="map-layer">
    {#each drawn as { paths, hasFailed }, at (at)}
      {#each paths as path, part (part)}
        <g class={{ failed: hasFailed }}>
          <path class="halo" d={lineOf(path)} />
          <path class="line" d={lineOf(path)} />
          <path class="head" d={headOf(path)} />
        </g>
      {/each}
    {/each}
  </svg>
  {#each drawn as { label, icon, labelBox: box, hasFailed }, at (at)}
    {#if box}<span class={{ failed: hasFailed }} style:left="{box.x}px" style:top="{box.y}px" style:width="{box.width}px">
        <Icon name={icon} />
        {label}
      </span>{/if}
  {/each}
</div>

<style>
  div {
    z-index: 2;
    color: var(--accent);
  }
  /* Live messages and a learner's own path have the arrows' color, so they step back. */
  :global(.sheet:has(> [data-beat-arrows]) > .marks) {
    display: none;
  }
  :global(.sheet:has(> [data-beat-arrows]) > svg.below) {
    --accent: var(--link);
  }
  .failed {
    color: var(--bad);
  }
  .halo,
  .line {
    fill: none;
    stroke: currentColor;
    stroke-width: 2;
  }
  .halo {
    stroke: var(--panel);
    stroke-width: 5;
  }
  .failed .line {
    stroke-dasharray: 5 3;
  }
  .head {
    fill: currentColor;
  }
  span {
    position: absolute;
    border-radius: 9px;
    background: var(--accent);
    box-shadow: 0 0 0 1px var(--panel);
    color: var(--on-accent);
    font-weight: 600;
    line-height: 18px;
    text-align: center;
    white-space: nowrap;
  }
  span.failed {
    background: var(--bad);
    color: var(--panel);
  }
  @media (forced-colors: active) {
    svg,
    svg .failed {
      color: Highlight;
    }
    .halo {
      stroke: Canvas;
    }
  }
</style>

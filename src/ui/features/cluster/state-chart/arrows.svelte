<!-- The arrows of a state chart. Line width and dashes show an arrow's emphasis, so it doesn't depend on color alone. -->
<script lang="ts">
  import type { Arrow, Emphasis } from './layout.ts';

  /** `cell` is the size of one grid cell in pixels. */
  const { arrows, cell }: { arrows: readonly (Arrow & { emphasis: Emphasis })[]; cell: { x: number; y: number } } = $props();
  const HEAD_PX = 6;

  function shapes({ path }: Arrow): { line: string; head: string } {
    const points = path.map(([x, y]) => [x * cell.x, y * cell.y] as const);
    const [tipX, tipY] = points.pop()!;
    const dx = Math.sign(tipX - points.at(-1)![0]) * HEAD_PX;
    const dy = Math.sign(tipY - points.at(-1)![1]) * HEAD_PX;
    const [x, y] = [tipX - dx, tipY - dy];
    return {
      line: [...points, [x, y]].join(' '),
      head: [tipX, tipY, x - dy * 0.6, y - dx * 0.6, x + dy * 0.6, y + dx * 0.6].join(' '),
    };
  }
</script>

<svg>
  {#each arrows as arrow (`${arrow.from} ${arrow.to}`)}
    {const { line, head } = $derived(shapes(arrow))}
    <g class={arrow.emphasis} data-from={arrow.from} data-to={arrow.to}><polyline points={line} /><polygon points={head} /></g>
  {/each}
</svg>

<style>
  svg {
    position: absolute;
    width: 100%;
    height: 100%;
    overflow: visible;
    color: var(--link);
  }
  polyline {
    fill: none;
    stroke: currentColor;
    stroke-linejoin: round;
  }
  polygon {
    fill: currentColor;
  }
  .possible,
  .next {
    color: var(--accent);
  }
  .possible {
    stroke-width: 1.5;
  }
  .next {
    stroke-width: 2;
    stroke-dasharray: 5 3;
  }
  .last {
    color: var(--ink);
    stroke-width: 3;
  }
</style>

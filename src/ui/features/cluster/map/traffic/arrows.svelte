<!-- Draws calls between workloads as arrows. A failing call is dashed, with a cross, or with a barred circle if a policy blocked it. -->
<script lang="ts">
  import type { Box } from '../link-shapes.ts';
  import type { Edge } from '../../../../state/lab/call-tracker.ts';

  interface Props {
    lines: readonly { readonly edge: Edge; readonly path: string; readonly x: number; readonly y: number }[];
    /** The workload whose calls are highlighted. */
    chosen: string | undefined;
    /** Areas that the arrows must not cover when they're drawn over the machines. */
    behind?: readonly Box[];
  }
  const { lines, chosen, behind }: Props = $props();
  const id = $props.id();
  const outline = ({ x, y, width, height }: Box): string => `M${x} ${y}h${width}v${height}h${-width}z`;
  const toneOf = ({ from, to, isFailed }: Edge): string => (isFailed ? 'failing' : from === chosen || to === chosen ? 'chosen' : 'plain');
</script>

<svg class={['map-layer', { faint: behind }]} aria-hidden="true">
  {#if behind}<clipPath id="{id}-free"><path clip-rule="evenodd" d="M0 0H99999V99999H0z{behind.map(outline).join('')}" /></clipPath>{/if}
  {#each ['plain', 'chosen', 'failing'] as tone (tone)}
    <g class={tone} clip-path={behind && `url(#${id}-free)`}>
      <marker id="{id}-{tone}" markerUnits="userSpaceOnUse" markerWidth="7" markerHeight="8" refX="7" refY="4" orient="auto">
        <polygon points="0,0 7,4 0,8" />
      </marker>
      {#each lines.filter(({ edge }) => toneOf(edge) === tone) as { edge, path } (edge.key)}
        <path class="way" d={path} marker-end="url(#{id}-{tone})" data-call={edge.key} />
      {/each}
    </g>
  {/each}
  {#each lines.filter(({ edge }) => edge.isFailed) as { edge, x, y } (edge.key)}
    <g class="failing" transform="translate({x} {y})">
      <circle r="6" class={{ barred: edge.policies.length > 0 }} />
      <path d={edge.policies.length > 0 ? 'M-4 4l8 -8' : 'M-4 4l8 -8m0 8l-8 -8'} />
    </g>
  {/each}
</svg>

<style>
  svg {
    z-index: 1;
  }
  path {
    fill: none;
    stroke: currentcolor;
  }
  polygon {
    fill: currentcolor;
  }
  circle {
    fill: var(--bg);
  }
  .barred {
    stroke: currentcolor;
  }
  .plain {
    color: var(--ok);
    stroke-width: 1.25px;
  }
  .faint .plain {
    opacity: 0.4;
  }
  .chosen {
    color: var(--accent);
    stroke-width: 2px;
  }
  .failing {
    color: var(--bad);
    stroke-width: 1.75px;
  }
  .failing .way {
    stroke-dasharray: 5 4;
  }
  .faint .way {
    stroke-width: 1px;
  }
</style>

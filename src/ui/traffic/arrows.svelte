<!-- Calls as arrows. One that fails is dashed and has a cross; one that a policy refused has a barred circle. -->
<script lang="ts">
  import type { Edge } from './call-book.ts';

  interface Props {
    lines: readonly { readonly edge: Edge; readonly path: string; readonly x: number; readonly y: number }[];
    /** The part whose calls stand out. */
    chosen: string | undefined;
    /** They lie over other things, which must stay readable. */
    isFaint?: boolean;
  }
  const { lines, chosen, isFaint = false }: Props = $props();
  const id = $props.id();
  const toneOf = ({ from, to, isFailed }: Edge): string => (isFailed ? 'failing' : from === chosen || to === chosen ? 'chosen' : 'plain');
</script>

<svg aria-hidden="true" class:faint={isFaint}>
  {#each ['plain', 'chosen', 'failing'] as tone (tone)}
    <g class={tone}>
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
      <circle r="6" class:barred={edge.policies.length > 0} />
      <path d={edge.policies.length > 0 ? 'M-4 4l8 -8' : 'M-4 4l8 -8m0 8l-8 -8'} />
    </g>
  {/each}
</svg>

<style>
  svg {
    position: absolute;
    inset: 0;
    z-index: 1;
    width: 100%;
    height: 100%;
    pointer-events: none;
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
  .faint .failing .way {
    stroke-width: 1px;
  }
</style>

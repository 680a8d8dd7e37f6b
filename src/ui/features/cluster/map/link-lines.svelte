<!--
  Draws the links. Busy ones are thicker. On a path that the learner built, the links in use are arrows, and the spare ones are dashed. A link
  between etcd members has a line only if the band doesn't say all about it.
-->
<script lang="ts">
  import { getDrawing } from './drawing.ts';
  import type { LinkPath } from './link-paths.ts';

  const { paths }: { paths: readonly LinkPath[] } = $props();
  const { live } = getDrawing();
  const id = $props.id();
  const selection = $derived(live?.router.selection);
  const selected = $derived(selection?.kind === 'link' ? [selection.machine, selection.other] : []);
  const isHealthy = ({ isDead, isFailing, fault }: LinkPath): boolean => !isDead && !isFailing && fault === '';

  /** Requests do reach a machine at which the path ends, so the link to it stays an arrow. */
  const isArrow = (link: LinkPath): boolean =>
    link.use === 'active' && !link.isDead && !link.isCut && !(link.isFailing && link.key.startsWith('backend/'));

  /** Links may share a line, which should look healthy if any of them is. So those come last. */
  const inOrder = (links: readonly LinkPath[]): LinkPath[] => links.toSorted((a, b) => Number(isHealthy(a)) - Number(isHealthy(b)));
</script>

{#snippet lines(links: readonly LinkPath[])}
  {#each inOrder(links) as link (link.key)}
    {const { key, a, b, kind, path, use, isDead, isFailing, isInBand, fault, isCut } = $derived(link)}
    {#if isArrow(link)}
      <path d={path} class={['active', { ill: fault !== '' }]} pathLength="1" marker-end="url(#{id})" data-wire />
    {:else if !isInBand && !(kind === 'raft' && isDead)}
      <path
        d={path}
        class={[
          kind,
          {
            spare: use === 'spare' && isHealthy(link),
            busy: isHealthy(link) && live !== undefined && key in live.messages.dense,
            dead: isDead || isFailing,
            ill: fault !== '',
            cut: isCut,
          },
        ]}
        data-wire
      />
    {/if}
    <!-- A click target for the mouse only. Keyboard users select a link in either machine's panel. -->
    {#if live && a && b}<path
        d={path}
        role="presentation"
        class={['target', { selected: selected.includes(a) && selected.includes(b) }]}
        data-link={key}
        onclick={() => live.router.select({ kind: 'link', machine: a, other: b })}
        data-use={use}
      />{/if}
  {/each}
{/snippet}

<svg class="map-layer below" aria-hidden="true">
  <marker {id} viewBox="0 0 8 8" refX="7" refY="4" markerWidth="8" markerHeight="8" markerUnits="userSpaceOnUse" orient="90">
    <polygon points="0,0 8,4 0,8" />
  </marker>
  {@render lines(paths.filter(({ kind }) => kind === 'request'))}
</svg>
<svg class="map-layer above" aria-hidden="true">{@render lines(paths.filter(({ kind }) => kind === 'raft'))}</svg>

<style>
  .below {
    z-index: -1;
  }
  .above {
    z-index: 1;
  }
  path {
    fill: none;
    stroke: var(--link);
    stroke-width: calc(var(--hair) + 0.25px);
  }
  .raft {
    stroke: var(--hue-etcd);
    stroke-width: 2px;
  }
  .spare {
    stroke-dasharray: 5 4;
  }
  /* A link draws itself when it comes into use, so that a failover catches the eye. */
  .active {
    stroke: var(--accent);
    stroke-width: 2px;
    animation: draw 0.5s ease-out;
  }
  @keyframes draw {
    from {
      stroke-dasharray: 0 1;
    }
    to {
      stroke-dasharray: 1 0;
    }
  }
  polygon {
    fill: var(--accent);
  }
  .dead {
    stroke-dasharray: 2 5;
    stroke: var(--line-control);
  }
  .ill {
    stroke-width: 1.5px;
    stroke: var(--warn);
  }
  .cut {
    stroke-width: 2px;
    stroke-dasharray: 6 4;
  }
  .busy {
    stroke-width: 3px;
  }
  .target {
    stroke: var(--accent);
    stroke-width: 12px;
    stroke-opacity: 0;
    pointer-events: stroke;
    cursor: pointer;
  }
  .target:hover,
  .selected {
    stroke-opacity: 0.25;
  }
</style>

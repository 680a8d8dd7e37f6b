<!--
  Draws request links as single lines behind the machines, and Raft links as double lines between etcd members. Busy links are thicker.
-->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import type { LinkPath } from './link-paths.ts';

  const { paths, up }: { paths: readonly LinkPath[]; up: ReadonlySet<string> } = $props();
  const { router, messages } = getViews();
  /**
   * Whether both of a link's machines are up and it has no fault. If not, its own branch is drawn as broken, while the trunk that it shares
   * with other links stays normal.
   */
  const isHealthy = ({ isDead, fault }: LinkPath): boolean => !isDead && fault === '';
  const wires = $derived(
    paths
      .filter(({ kind, a }) => kind === 'request' && up.has(a))
      .map((link) => (isHealthy(link) ? link.path : link.trunk))
      .join(''),
  );
  const raft = $derived(paths.filter(({ kind }) => kind === 'raft'));
  const requests = $derived(paths.filter(({ kind }) => kind === 'request'));
  const selected = $derived(router.selection?.kind === 'link' ? [router.selection.machine, router.selection.other] : []);
</script>

{#snippet marked(links: readonly LinkPath[])}
  {#each links as link (link.key)}
    {@const { key, a, b, path, branch, isDead, fault, isCut } = link}
    {#if !isHealthy(link)}<path d={up.has(a) ? branch : path} class:dead={isDead} class:ill={fault !== ''} class:cut={isCut} />{/if}
    <!-- A click target for the mouse only. Keyboard users select a link in either machine's panel. -->
    <path
      d={branch}
      role="presentation"
      class="target"
      class:selected={selected.includes(a) && selected.includes(b)}
      data-link={key}
      onclick={() => router.select({ kind: 'link', machine: a, other: b })}
    />
  {/each}
{/snippet}

<svg class="map-layer" aria-hidden="true">
  <path d={wires} />
  {#each requests.filter((link) => isHealthy(link) && link.key in messages.dense) as { key, path } (key)}<path
      d={path}
      class="dense"
    />{/each}
  {@render marked(requests)}
</svg>
<svg class="above map-layer" aria-hidden="true">
  {#each raft.filter(isHealthy) as { key, path, isLed } (key)}<path
      d={path}
      class="raft"
      class:led={isLed}
      class:dense={key in messages.dense}
    />{/each}
  {#each raft.filter(isHealthy) as { key, path } (key)}<path d={path} class="core" />{/each}
  {@render marked(raft)}
</svg>

<style>
  .above {
    z-index: 1;
  }
  path {
    fill: none;
    stroke: var(--link);
    stroke-width: var(--hair);
  }
  /* A double line, made of a wide stroke with the background color drawn over its middle. */
  .raft {
    stroke-width: 5px;
  }
  .core {
    stroke: var(--bg);
    stroke-width: 3px;
  }
  .led {
    stroke: var(--accent);
  }
  .dead {
    stroke-width: 1.5px;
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
  .dense {
    stroke-width: 3px;
  }
  .raft.dense {
    stroke-width: 7px;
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

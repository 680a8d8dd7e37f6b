<!--
  One line below the picture, with the spots that the picture can't show. Below tiles, those are the notes that didn't fit, components that
  don't exist yet, and a question's hint. Below any other view, it's all that the step is about and the view doesn't draw.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import { clusterSceneTexts } from '#texts/en/cluster-scene.ts';
  import KindIcon from '../../../components/kind-icon.svelte';
  import Icon from '../../../components/icon.svelte';
  import { mapItems } from '../../../model/map-items.ts';
  import { getViews } from '../../../state/context.ts';
  import { mustHideFault } from '../../../state/neutral.ts';
  import { spotLabel } from './spot-label.ts';

  /** The strip has tiles, whatever the view is, and shows the hint itself. The map keeps a place for its own line. */
  const { isInStrip = false, isInMap = false }: { isInStrip?: boolean; isInMap?: boolean } = $props();
  const { lab, router, layout, learning, spotlight } = getViews();
  const isOnMap = $derived(router.stage === 'map' && router.scene.show === 'cluster' && !layout.isEditorInFront);
  const hasTiles = $derived(isInStrip || isOnMap);
  const isShown = $derived(
    !mustHideFault(learning) &&
      (isInStrip || isInMap === isOnMap) &&
      (isInStrip || layout.isEditorInFront || ['map', 'dashboard', 'etcd'].includes(router.stage)),
  );
  const hint = $derived(isOnMap && !isInStrip ? spotlight.hint : undefined);
  const entries = $derived.by(() => {
    const spots = (hasTiles ? spotlight.spots : spotlight.step).filter((spot) => !spotlight.isNoteDrawn(spot));
    const items = spots.length > 0 ? mapItems(lab.drawn.machines.values(), lab.drawn.pods.all, lab.drawn.spec?.topology) : [];
    return spots.flatMap((spot) => {
      const found = items.filter((item) => spotlight.matches(spot.target, item));
      const label = spotLabel(spot.target, found, lab.drawn.machines);
      const isMissing = found.length === 0 && label.problem !== undefined && spotlight.step.includes(spot);
      return spot.note || isMissing || (!hasTiles && found.length > 0) ? { ...label, note: spot.note, hasTile: found.length > 0 } : [];
    });
  });

  let widthPx = $state(0);
  let heightPx = $state(0);
  /** A line that has shrunk and grown again keeps its height. A taller picture can have narrower tiles, and the two would take turns forever. */
  let keptPx = $state(0);
  const isBeat = $derived(spotlight.beat !== undefined);
  $effect(() => {
    void [widthPx, hasTiles, isBeat, spotlight.ofLesson];
    let lastPx = 0;
    let hasShrunk = false;
    keptPx = 0;
    $effect(() => {
      if (hasShrunk && heightPx > lastPx)
        keptPx = Math.max(
          untrack(() => keptPx),
          heightPx,
        );
      if (heightPx < lastPx) hasShrunk = true;
      lastPx = heightPx;
    });
  });
</script>

{#if isShown}
  <div class={['spot-line small-text', { 'in-strip': isInStrip, 'in-map': isInMap }]} style:min-height="{keptPx}px" data-spot-line>
    <div class="flex-column" bind:clientWidth={widthPx} bind:clientHeight={heightPx}>
      {#if hint}<p><Icon name="Circle" /> {hint}</p>{/if}
      {#if entries.length > 0}
        <ul class="plain-list flex-wrap" aria-label={clusterSceneTexts().spots}>
          {#if !hasTiles}<li class="soft" aria-hidden="true">{clusterSceneTexts().spots}:</li>{/if}
          {#each entries as { kind, name, place, problem, note, hasTile }, at (at)}
            <li>
              <KindIcon {kind} isQuiet={problem !== undefined} />
              <span>
                <b>{name}</b>
                {#if place}<span class="soft">{place}</span>{/if}
                {#if problem}<span class={{ 'on-tile': hasTile }}>
                    <span class={problem.tone}><Icon name={problem.mark} /> {problem.label}</span>
                    {#if note}·{/if}
                  </span>{/if}
                {note}
              </span>
            </li>
          {/each}
        </ul>
      {/if}
    </div>
  </div>
{/if}

<style>
  .spot-line {
    flex: none;
    background: var(--bg);
    line-height: 18px;
  }
  p,
  ul {
    gap: var(--s1) var(--s4h);
    padding: var(--s1h) var(--s4);
    border-top: 1px solid var(--line);
    background: var(--panel);
  }
  .in-strip ul {
    padding: var(--s2) 0 0;
    border: 0;
    background: none;
  }
  .in-map {
    flex: 1 1 240px;
    min-width: 0;
    background: none;
    color: var(--ink);
    white-space: normal;
    line-height: 15px;
    --kind-icon: 15px;
  }
  .in-map :is(p, ul) {
    row-gap: 0;
    padding: 0;
    border: 0;
    background: none;
  }
  /* A phone's map keeps room for three rows, and a fourth would cover the tags below the cards. */
  @container scene (max-width: 599.98px) {
    .in-map .on-tile {
      display: none;
    }
  }
  p {
    color: var(--accent);
    font-size: var(--text-compact);
    font-weight: 600;
  }
  li {
    display: flex;
    gap: var(--s1h);
    overflow-wrap: anywhere;
  }
  b {
    font-weight: 600;
  }
  .failed,
  .off {
    color: var(--bad);
  }
  .waiting,
  .frozen {
    color: var(--warn);
  }
</style>

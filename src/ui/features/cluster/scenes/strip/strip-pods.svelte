<!--
  The pods on a card in the compact cluster view, grouped by owner, with failing and lit groups first. Detail decreases as the pod count grows.
-->
<script lang="ts">
  import { clusterSceneTexts } from '#texts/en/cluster-scene.ts';
  import { isTroubled, keyOf, podStatusLabel, podTone } from '#diagnoses';
  import { isLit, podItem } from '../../../../model/spots.ts';
  import { getViews } from '../../../../state/context.ts';
  import SpotNote from '../../map/spot-note.svelte';
  import PodChip from '../../map/pod-chip.svelte';
  import { versionText } from '../../map/pod-groups.ts';
  import type { PodOwner } from '../../map/pod-owners.ts';

  const { owners, rows, isStale }: { owners: readonly PodOwner[]; rows: number; isStale: boolean } = $props();
  /** The approximate widths of a named pod, a pod drawn as a square, and one character of the owner's name. */
  const [NAMED_PX, SQUARE_PX, LETTER_PX] = [54, 17, 6];
  const { spotlight } = getViews();
  const spotsOf = ({ pods }: PodOwner) => pods.map((pod) => spotlight.at(podItem(pod)));
  const rankOf = (owner: PodOwner): number => 2 * Number(owner.pods.some(isTroubled)) + Number(spotsOf(owner).some(isLit));
  let widthPx = $state(0);
  const texts = $derived(clusterSceneTexts().strip);
  const columns = $derived(owners.length > rows && widthPx >= 170 ? 2 : 1);
  const sorted = $derived(owners.toSorted((a, b) => rankOf(b) - rankOf(a)));
  const others = $derived(sorted.slice(rows * columns).flatMap(({ pods }) => pods));
</script>

<div class="pods" bind:clientWidth={widthPx}>
  <div class="owners" style:--columns={columns}>
    {#each sorted.slice(0, rows * columns) as owner (owner.key)}
      {const { pods } = $derived(owner)}
      {const isOwned = $derived(pods[0]!.metadata.ownerReferences !== undefined)}
      {const troubled = $derived(columns === 1 && pods.find(isTroubled))}
      {const status = $derived(troubled && podStatusLabel(troubled))}
      {const label = $derived(owner.name + versionText(owner, false))}
      {const podPx = $derived((widthPx / columns - label.length * LETTER_PX - (status && pods.length > 1 ? NAMED_PX : 0)) / pods.length)}
      <div class="owner">
        {#if isOwned}<span title={owner.name}>{label}</span>{/if}
        {#if pods.length > 2 && podPx < SQUARE_PX}
          {const ready = $derived(pods.filter((pod) => podTone(pod) === 'ready').length)}
          <span class="count soft" data-spot={spotsOf(owner).find(isLit)?.look} title={isStale ? texts.lastKnown : texts.readyCount}>
            {isStale ? '?' : ready}/{pods.length}
          </span>
        {:else}{#each pods as pod (keyOf(pod))}<PodChip
              {pod}
              isSquare={isOwned && (podPx < NAMED_PX || !spotlight.shows('suffixes'))}
              {isStale}
            />{/each}{/if}
        {#if status}<b title={status}>{status === 'Running' ? texts.notReady : status}</b>{/if}
        {#if columns === 1}<SpotNote spot={spotsOf(owner).at(-1)} />{/if}
      </div>
    {/each}
  </div>
  {#if others.length > 0}<span class="count soft" title={texts.morePods}>+{others.length}</span>{/if}
</div>

<style>
  .pods {
    display: flex;
    align-items: end;
    gap: var(--s1);
  }
  .owners {
    flex: 1;
    min-width: 0;
    display: grid;
    grid-template-columns: repeat(var(--columns), minmax(0, max-content));
    column-gap: var(--s2);
  }
  .owner {
    display: flex;
    align-items: center;
    gap: 3px;
    height: 24px;
  }
  .owner > :is(span, b) {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .count {
    flex: none;
    line-height: 24px;
  }
  .owner > :global(.spot-note) {
    margin-left: 3px;
  }
  b {
    flex-shrink: 100;
    color: var(--warn);
  }
</style>

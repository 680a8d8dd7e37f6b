<!-- Draws the pods that have no node beside the control plane, if there's room. Otherwise the legend names them. -->
<script lang="ts">
  import { clusterSceneTexts } from '#texts/en/cluster-scene.ts';
  import type { MachineRow } from '#diagnoses';
  import type { Boxes } from './boxes.svelte.ts';
  import { pendingPlace } from './pending-place.ts';
  import { fitPods, type PodGroup } from './pod-fit.ts';
  import PodLines from './pod-lines.svelte';

  const LINES_MAX = 3;
  /** The padding and the border, on both sides together. */
  const INSET_PX = 22;

  interface Props {
    groups: readonly PodGroup[];
    rows: readonly MachineRow[];
    boxes: Boxes;
    widthPx: number;
    hasNotes: boolean;
    onShown: (isShown: boolean) => void;
  }
  const { groups, rows, boxes, widthPx, hasNotes, onShown }: Props = $props();
  const title = $derived(clusterSceneTexts().strip.noNode);
  const row = $derived(rows.find(({ role }) => role === 'control-plane')?.machines.map(({ name }) => name) ?? []);
  const place = $derived(pendingPlace({ boxes: boxes.boxes, row, widthPx, hasNotes }));
  const isShown = $derived(place !== undefined);
  const count = $derived(groups.reduce((sum, { pods }) => sum + pods.length, 0));
  $effect(() => {
    onShown(isShown);
    return () => onShown(false);
  });
</script>

{#if place}
  {const linePx = $derived(place.width - INSET_PX)}
  {const fitted = $derived(fitPods(groups, linePx, LINES_MAX))}
  <div role="group" aria-label={title} style:left="{place.x}px" style:top="{place.y}px" style:width="{place.width}px" data-pending>
    <p><b class="compact-text">{title}</b> <span class="soft">Pending</span></p>
    <span class="visually-hidden" role="status">{clusterSceneTexts().headline.unscheduled(count)}</span>
    <PodLines {groups} machine="" lines={fitted.omitted.length > 0 ? LINES_MAX : fitted.lines.length} {linePx} isStale={false} />
  </div>
{/if}

<style>
  div {
    position: absolute;
    padding: var(--s1h) 10px var(--s2);
    border: 1px dashed var(--warn);
    border-radius: var(--radius-small);
    background: var(--warn-soft);
  }
  p {
    display: flex;
    align-items: baseline;
    justify-content: space-between;
    margin-bottom: var(--s1h);
  }
  b {
    font-weight: 600;
  }
</style>

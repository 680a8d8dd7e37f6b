<!--
  A still picture of a cluster, with the map's own layout and parts. It needs no lab and no worker: `describeCluster` makes its `cluster` from a
  spec. It takes the width that it's given.
-->
<script lang="ts">
  import type { SceneDetail } from '#lessons';
  import type { Spot } from '../../../model/spots.ts';
  import type { BeatArrow } from '../../../model/trace/beats/beat.ts';
  import type { DrawnCluster } from '../../../state/lab/shown-picture.svelte.ts';
  import { Spotlight } from '../../../state/spotlight.svelte.ts';
  import { Arrangement } from './arrangement.svelte.ts';
  import BeatArrows from './beats/beat-arrows.svelte';
  import { Boxes } from './boxes.svelte.ts';
  import { setDrawing } from './drawing.ts';
  import { layoutFor, naturalLayout, TILE_PX } from './layout.ts';
  import { groupsByNode, podGroups } from './pod-groups.ts';
  import { ownersOf } from './pod-owners.ts';
  import { podsByNode } from './pods-by-node.ts';
  import PowerTargets, { powerBoxOf } from './power-targets.svelte';
  import Sheet from './sheet.svelte';
  import { textWidth } from './text-width.ts';

  interface Props {
    cluster: DrawnCluster;
    /** The text alternative. Without one, screen readers skip the picture. */
    label?: string;
    /** As in a lesson's scene. */
    parts: readonly string[] | undefined;
    details?: readonly SceneDetail[];
    spots?: readonly Spot[] | undefined;
    arrows?: readonly BeatArrow[] | undefined;
    /** The height to fill. Without it, the height follows from `tilePx`. */
    heightPx?: number;
    tilePx?: number;
    isThumbnail?: boolean;
    /** Gives the machines power buttons. They're placed relative to the nearest positioned parent, in whose corner the picture has to be. */
    onPower?: (machine: string, isOn: boolean) => void;
  }

  const {
    cluster,
    label,
    parts,
    details = [],
    spots = [],
    arrows = [],
    heightPx,
    tilePx = TILE_PX.twoLines,
    isThumbnail = false,
    onPower,
  }: Props = $props();
  const described = {
    get machines() {
      return cluster.machines;
    },
  };
  const spotlight = new Spotlight(described, { followed: undefined });
  $effect.pre(() => {
    spotlight.picture = { parts, details, pointedAt: [], hasVisitors: false };
    spotlight.step = spots;
    spotlight.beat = arrows.length > 0 ? spots : undefined;
  });
  const boxes = new Boxes();
  const drawing = setDrawing({
    get cluster() {
      return cluster;
    },
    spotlight,
    live: undefined,
    // svelte-ignore state_referenced_locally (a picture has power buttons or hasn't)
    powerBox: onPower && ((machine) => boxes.box(powerBoxOf(machine))),
  });
  const groups = $derived(groupsByNode(podsByNode(cluster.pods.all), (pods) => podGroups(ownersOf(pods, new Map()), [], textWidth)));
  const arrangement = new Arrangement(drawing, () => groups);
  let widthPx = $state(0);
  const layout = $derived.by(() => {
    const extras = { ...arrangement.extras, isThumbnail };
    if (heightPx === undefined) return naturalLayout(widthPx, arrangement.needs, extras, tilePx);
    return layoutFor({ width: widthPx, height: heightPx, hasFoot: false }, arrangement.needs, extras);
  });
</script>

<div class="cluster-picture" role={label && 'img'} aria-label={label} aria-hidden={!label} bind:clientWidth={widthPx}>
  {#if widthPx > 0}
    <Sheet {arrangement} {layout} {boxes} {widthPx} {heightPx}>
      {#if arrows.length > 0}<BeatArrows {arrows} />{/if}
    </Sheet>
  {/if}
</div>
{#if onPower}<PowerTargets machines={arrangement.machines} {boxes} {onPower} />{/if}

<style>
  .cluster-picture {
    width: 100%;
    container: scene / inline-size;
  }
</style>

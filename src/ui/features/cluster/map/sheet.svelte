<!--
  The drawing of a cluster, for the live map and for every still picture. Requests flow from top to bottom: worker nodes and clients, the load
  balancer, the API servers, etcd. In the document the workstation comes first, because it's the keyboard's way in.
  A still picture keeps its width on paper, where its links aren't measured again.
-->
<script lang="ts">
  import './tiles.css';
  import type { Snippet } from 'svelte';
  import { machineOfRole } from '#diagnoses';
  import type { Arrangement } from './arrangement.svelte.ts';
  import type { Boxes } from './boxes.svelte.ts';
  import { getDrawing } from './drawing.ts';
  import EtcdBand from './etcd-band.svelte';
  import { TILE_PX, type MapLayout } from './layout.ts';
  import Links from './links.svelte';
  import LoadBalancer from './load-balancer.svelte';
  import Row from './row.svelte';
  import Workstation from './workstation.svelte';

  interface Props {
    arrangement: Arrangement;
    layout: MapLayout;
    boxes: Boxes;
    widthPx: number;
    /** The height to fill. Without it, the drawing has its least height. */
    heightPx?: number | undefined;
    /** Something for the free place beside the load balancer. */
    aside?: Snippet | undefined;
    children?: Snippet;
  }

  const { arrangement, layout, boxes, widthPx, heightPx, aside, children }: Props = $props();
  const CLIENT_PX = { thumbnail: 24, leastStation: 104, mostStation: 172, balancer: 270, between: 16 };
  const drawing = getDrawing();
  const { sizes, marginPx, contentPx, isThumbnail } = $derived(layout);
  const station = $derived(machineOfRole(arrangement.machines, 'workstation'));
  const insetPx = $derived(Math.floor((widthPx - marginPx - contentPx) / 2));
  const stationPx = $derived.by(() => {
    if (isThumbnail) return CLIENT_PX.thumbnail;
    const roomPx = marginPx + (contentPx - CLIENT_PX.balancer) / 2 - CLIENT_PX.between;
    return Math.floor(Math.min(CLIENT_PX.mostStation, Math.max(CLIENT_PX.leastStation, roomPx)));
  });
  /** The load balancer is in the middle, unless the workstation is in its way. */
  const leastLeftPx = $derived(station ? stationPx + CLIENT_PX.between - marginPx : 0);
  const balancerPx = $derived(isThumbnail ? 2 * CLIENT_PX.thumbnail : Math.min(CLIENT_PX.balancer, contentPx - leastLeftPx));
  const balancerLeftPx = $derived(Math.max(leastLeftPx, Math.floor((contentPx - balancerPx) / 2)));
</script>

<div
  class={['sheet flex-column small-text', { dense: sizes.tile <= TILE_PX.dense, few: arrangement.parts.isFew }]}
  inert={!drawing.live}
  style:width={drawing.live ? undefined : `${widthPx}px`}
  style:min-height={heightPx === undefined ? undefined : `${heightPx}px`}
  style:padding="6px {insetPx}px 6px {insetPx + marginPx}px"
  style:--margin="{marginPx}px"
  style:--gap="{sizes.gap}px"
  style:--card-head="{sizes.head}px"
  style:--agent-line="{sizes.agentLine}px"
  style:--pod-line="{sizes.podLine}px"
  style:--pod-gap="{sizes.podGap}px"
  style:--wire="{sizes.wire}px"
  style:--band="{sizes.band}px"
  {@attach boxes.surface}
>
  <Links {boxes} {arrangement} {layout} />
  <div class="head" style:height="{sizes.client}px">
    {#if station}<div class="station"><Workstation machine={station} {boxes} widthPx={stationPx} heightPx={sizes.client} /></div>{/if}
    {#if arrangement.path.kind === 'direct'}
      <div class="junction" {@attach boxes.box('/junction')}></div>
    {:else}
      <div class="endpoint" style:left="{balancerLeftPx}px">
        <LoadBalancer path={arrangement.path} {boxes} widthPx={balancerPx} heightPx={sizes.client} />
      </div>
    {/if}
    {#if aside}<div class="aside flex-row" style:left="{balancerLeftPx + balancerPx + CLIENT_PX.between}px">{@render aside()}</div>{/if}
  </div>
  {#each arrangement.rows as row, at (row.role)}
    <div class={['wires', { above: row.role === 'worker' }]} {@attach boxes.gap}></div>
    <Row {arrangement} {at} {boxes} {layout} />
  {/each}
  <EtcdBand {boxes} {arrangement} {layout} />
  {@render children?.()}
</div>

<style>
  .sheet {
    position: relative;
    isolation: isolate;
    justify-content: center;
    line-height: 16px;
    text-align: left;
    print-color-adjust: exact;
  }
  /* The links lie below these, and take clicks. */
  .head,
  .wires {
    pointer-events: none;
  }
  .head {
    position: relative;
    flex: none;
  }
  .head > div {
    position: absolute;
    top: 0;
    pointer-events: auto;
  }
  .station {
    left: calc(-1 * var(--margin));
  }
  .head > .junction {
    inset: 50% auto auto calc(50% - 1px);
    width: 2px;
    height: 1px;
  }
  .aside {
    inset: 0;
    justify-content: flex-end;
    width: max-content;
    max-width: calc(50% + var(--margin) - 150px);
  }
  .wires {
    flex: 1 0 var(--wire);
    max-height: calc(3 * var(--wire));
  }
  .above {
    order: -1;
  }
</style>

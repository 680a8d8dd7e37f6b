<!-- etcd as one band through its members. It's above the cards and below their tiles, or behind the hosts of an external cluster. -->
<script lang="ts">
  import { linkBetween } from '#diagnoses';
  import { steady } from '../../../state/updates/steady.ts';
  import type { Arrangement } from './arrangement.svelte.ts';
  import { bandOf, type BandPlace } from './band-shapes.ts';
  import type { Boxes } from './boxes.svelte.ts';
  import { getDrawing } from './drawing.ts';
  import { WIDE_CARD_PX, type MapLayout } from './layout.ts';

  const { boxes, arrangement, layout }: { boxes: Boxes; arrangement: Arrangement; layout: MapLayout } = $props();
  const RADIUS_PX = 12;
  const drawing = getDrawing();
  const id = $props.id();
  const rows = $derived.by(steady(() => arrangement.rows.map(({ role, machines }) => ({ role, names: machines.map(({ name }) => name) }))));

  function placeOf(name: string): BandPlace[] {
    const card = boxes.boxes.get(name);
    const tile = boxes.boxes.get(`etcd/${name}`);
    return card && tile ? [{ name, card, tile, isMember: arrangement.path.members.includes(name) }] : [];
  }

  const bands = $derived(
    rows.flatMap(({ role, names }, at) => {
      const places = names.flatMap(placeOf);
      const seats = arrangement.seatsRow === at ? boxes.boxes.get('/quorum') : undefined;
      if (places.filter(({ isMember }) => isMember).length < (seats ? 1 : 2)) return [];
      return bandOf({
        places,
        seats,
        holdsCards: role === 'etcd',
        isAtBottom: layout.marginPx === 0,
        paddingPx: layout.sizes.band,
        sidePx: places[0]!.card.width < WIDE_CARD_PX ? 4 : 8,
        isCut: (a, b) => linkBetween(drawing.cluster.faults, a, b)?.down === true,
      });
    }),
  );
  const holes = $derived(bands.flatMap((band) => band.holes));
</script>

<svg class="map-layer" aria-hidden="true" data-band>
  {#if holes.length > 0}
    <mask {id}>
      <rect width="100%" height="100%" fill="white" />
      {#each holes as hole, at (at)}<rect {...hole} data-hole />{/each}
    </mask>
  {/if}
  <g mask={holes.length > 0 ? `url(#${id})` : undefined}>
    {#each bands.flatMap(({ areas }) => areas) as area, at (at)}<rect {...area} rx={layout.isThumbnail ? 6 : RADIUS_PX} />{/each}
  </g>
</svg>

<style>
  g {
    fill: var(--hue-etcd);
    fill-opacity: 0.12;
  }
  @media (forced-colors: active), (prefers-contrast: more) {
    g {
      stroke: currentColor;
    }
  }
</style>

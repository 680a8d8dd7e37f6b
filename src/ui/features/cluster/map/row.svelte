<!-- A row of machines of one role, with its caption in the margin. It wraps if they're too many for one line. -->
<script lang="ts">
  import { mapTexts } from '#texts/en/map.ts';
  import { awaitsPrediction } from '../../../state/neutral.ts';
  import type { Arrangement } from './arrangement.svelte.ts';
  import type { Boxes } from './boxes.svelte.ts';
  import { getDrawing } from './drawing.ts';
  import type { MapLayout } from './layout.ts';
  import MachineCard from './machine-card.svelte';
  import QuorumSeats from './quorum-seats.svelte';

  const { arrangement, at, boxes, layout }: { arrangement: Arrangement; at: number; boxes: Boxes; layout: MapLayout } = $props();
  /** The heights of the caption without and with its second line, and of the seats in the margin. */
  const MARGIN_PX = { title: 22, caption: 44, seats: 36 };
  const { live, spotlight } = getDrawing();
  const { role, machines } = $derived(arrangement.rows[at]!);
  const rowLayout = $derived(layout.rows[at]!);
  const hasMargin = $derived(layout.marginPx > 0);
  const hasSeats = $derived(arrangement.seatsRow === at);
  const seatsTopPx = $derived(Math.max(MARGIN_PX.title, rowLayout.etcdPx - MARGIN_PX.seats / 2));
  const texts = $derived(mapTexts());
  const purposes = $derived<Partial<Record<typeof role, string>>>({
    worker: texts.notes.yourPods,
    'load-balancer': texts.notes.balancers,
    'control-plane': texts.notes.planes,
  });
  const isWithheld = $derived(live !== undefined && awaitsPrediction(live.learning));
  const purpose = $derived(isWithheld || (hasSeats && seatsTopPx < MARGIN_PX.caption) ? undefined : purposes[role]);
</script>

<div
  class={[
    'row',
    {
      above: role === 'worker',
      'ends-in-band': arrangement.needs[at]!.hasEtcd && (role === 'etcd' || !hasMargin),
      'in-band': role === 'etcd',
    },
  ]}
  role="group"
  aria-label={texts.rows[role]}
>
  <!-- Even its title could answer a question about the machines. -->
  {#if hasMargin && !spotlight.question}
    <p class="caption" aria-hidden="true">
      <b>{texts.rows[role]}</b>{#if purpose}<span class="soft">{purpose}</span>{/if}
    </p>
  {/if}
  <div
    class="cards"
    style:gap="{rowLayout.gapPx}px"
    style:width="{rowLayout.columns * (rowLayout.widthPx + rowLayout.gapPx) - rowLayout.gapPx}px"
  >
    {#each machines as machine (machine.name)}
      <MachineCard {machine} {role} {arrangement} {boxes} {layout} {rowLayout} wraps={machines.length > rowLayout.columns} />
    {/each}
  </div>
  {#if hasSeats}<QuorumSeats {boxes} topPx={hasMargin ? seatsTopPx : undefined} />{/if}
</div>

<style>
  .row {
    position: relative;
    flex: none;
  }
  .above {
    order: -2;
  }
  .cards {
    display: flex;
    flex-wrap: wrap;
    justify-content: center;
    margin-inline: auto;
  }
  .ends-in-band > .cards {
    padding-bottom: var(--band);
  }
  .in-band {
    margin-top: var(--band);
  }
  .caption {
    position: absolute;
    z-index: 1;
    top: 2px;
    left: calc(-1 * var(--margin));
    display: grid;
    width: calc(var(--margin) - var(--s3));
    line-height: 19px;
  }
  b {
    font-size: var(--text);
    font-weight: 600;
  }
</style>

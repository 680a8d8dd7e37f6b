<!-- A row of machines of one role. It wraps if they're too many for one line. -->
<script lang="ts">
  import { mapTexts } from '../../../i18n/en/map.ts';
  import type { Boxes } from './boxes.svelte.ts';
  import type { MapLayout, RowLayout } from './layout.ts';
  import MachineCard from './machine-card.svelte';
  import type { MachineRow } from '../../../model/machine-rows.ts';
  import type { PodGroup } from './pod-fit.ts';

  interface Props {
    row: MachineRow;
    boxes: Boxes;
    /** Keyed by node name. */
    groups: ReadonlyMap<string, readonly PodGroup[]>;
    /** Returns the machines on a machine's side of a network partition. It's empty for the largest side, and without a partition. */
    groupOf: (machine: string) => readonly string[];
    layout: MapLayout;
    rowLayout: RowLayout;
  }
  const { row, boxes, groups, groupOf, layout, rowLayout }: Props = $props();
  const wraps = $derived(row.machines.length > rowLayout.columns);
</script>

<div class="row" class:wraps role="group" aria-label={mapTexts().rows[row.role]} style:--gap="{layout.gapPx}px">
  {#each row.machines as machine, place (machine.name)}
    <MachineCard
      {machine}
      {boxes}
      groups={groups.get(machine.name) ?? []}
      apart={groupOf(machine.name)}
      {layout}
      {rowLayout}
      {wraps}
      hasNotes={layout.notes && place === 0}
    />
  {/each}
</div>

<style>
  .row {
    flex: none;
    display: flex;
    justify-content: center;
    gap: var(--gap);
  }
  .wraps {
    flex-wrap: wrap;
  }
</style>

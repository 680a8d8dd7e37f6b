<!-- A label on the edge of each machine whose result is known, such as that of its trial. -->
<script lang="ts">
  import Icon from '../../../components/icon.svelte';
  import type { MachineResult } from '../../../model/spots.ts';
  import type { Boxes } from './boxes.svelte.ts';

  const { results, boxes }: { results: readonly MachineResult[]; boxes: Boxes } = $props();
  /** How far a label reaches into its machine's box, and how far it stays from the corner. */
  const OVERLAP_PX = 4;
  const LABEL_PX = 20;
  /** A card at the top of the map has no room above it, so its label goes inside, at the right. */
  const BELOW_NAME_PX = 33;
</script>

{#each results as { machine, text, isBad } (machine)}
  {const box = $derived(boxes.boxes.get(machine) ?? (machine === 'load-balancer' ? boxes.boxes.get('/endpoint') : undefined))}
  {#if box}
    {const isInside = $derived(box.y + OVERLAP_PX < LABEL_PX)}
    <p
      class={{ bad: isBad, inside: isInside }}
      data-result-of={machine}
      style:left="{isInside ? box.x + box.width - OVERLAP_PX : box.x + OVERLAP_PX}px"
      style:top="{isInside ? box.y + BELOW_NAME_PX : box.y + OVERLAP_PX - LABEL_PX}px"
    >
      <span class="visually-hidden">{machine}:</span><Icon name={isBad ? 'X' : 'Check'} />{text}
    </p>
  {/if}
{/each}

<style>
  p {
    position: absolute;
    z-index: 3;
    display: flex;
    align-items: center;
    gap: var(--s1);
    padding: 1px var(--s2) 1px var(--s1h);
    border: 1px solid transparent;
    border-radius: 10px;
    background: var(--ok);
    color: var(--panel);
    font-weight: 600;
    white-space: nowrap;
  }
  .inside {
    translate: -100% 0;
  }
  .bad {
    background: var(--bad);
  }
</style>

<!-- Shows as many of the latest Raft log indexes as fit. Entries that the member hasn't stored yet are dashed. -->
<script lang="ts">
  import type { MemberProgress } from '#diagnoses';

  const { progress, availablePx }: { progress: MemberProgress | undefined; availablePx: number } = $props();
  /** The widths of one digit, and of a cell's border and gap. */
  const FIGURE_PX = 6.6;
  const FRAME_PX = 10;
  const LEAST = 2;
  const MOST = 8;

  const newest = $derived(progress?.newest ?? 0);
  const fitting = $derived(Math.floor(availablePx / (FRAME_PX + FIGURE_PX * String(newest).length)));
  const count = $derived(Math.min(newest, MOST, Math.max(LEAST, fitting)));
  const cells = $derived(Array.from({ length: count }, (_, cell) => newest - count + 1 + cell));
</script>

<span class="cells" aria-hidden="true">
  {#each cells as index, place (place)}<i class={{ missing: index > (progress?.stored ?? 0) }}>{index}</i>{/each}
</span>

<style>
  .cells {
    display: flex;
    gap: 3px;
    height: 20px;
    /* The indexes change every second, so containment limits the reflow to this row. */
    width: calc(100% - 10px);
    contain: strict;
    margin: 0 5px 4px;
  }
  i {
    flex: 1;
    min-width: 0;
    border: 1px solid var(--accent);
    border-radius: var(--radius-cell);
    background: var(--panel);
    color: var(--ink);
    font: var(--text-small) / 18px var(--mono);
    letter-spacing: -0.05em;
    text-align: center;
    overflow: hidden;
  }
  .missing {
    border-style: dashed;
    border-color: var(--line-control);
    background: none;
    color: var(--ink-soft);
  }
</style>

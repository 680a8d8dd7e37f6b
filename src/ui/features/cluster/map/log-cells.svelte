<!-- The newest entries of a member's log by their numbers, as many as fit; dashed: not stored by it yet. -->
<script lang="ts">
  import type { MemberProgress } from '../../../model/etcd-reach.ts';

  const { progress, availablePx }: { progress: MemberProgress | undefined; availablePx: number } = $props();
  /** A figure of an entry's number, and the frame of its cell with the gap beside it. */
  const FIGURE_PX = 6.6;
  const FRAME_PX = 10;
  const LEAST = 3;
  const MOST = 8;

  const newest = $derived(progress?.newest ?? 0);
  const fitting = $derived(Math.floor(availablePx / (FRAME_PX + FIGURE_PX * String(newest).length)));
  const count = $derived(Math.min(newest, MOST, Math.max(LEAST, fitting)));
  const cells = $derived(Array.from({ length: count }, (_, cell) => newest - count + 1 + cell));
</script>

<span class="cells" aria-hidden="true"
  >{#each cells as index, place (place)}<i class:missing={index > (progress?.stored ?? 0)}>{index}</i>{/each}</span
>

<style>
  .cells {
    display: flex;
    gap: 3px;
    height: 20px;
    /* The numbers change every second, and only this row is laid out again. */
    width: 100%;
    contain: strict;
    margin: 4px 0 3px;
  }
  i {
    flex: 1;
    min-width: 0;
    border: 1px solid var(--accent);
    border-radius: var(--radius-cell);
    background: var(--panel);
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

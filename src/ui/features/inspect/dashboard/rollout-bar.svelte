<!-- A rollout's progress bar: new pods that are ready, starting or not yet created. Screen readers use the text beside it instead. -->
<script lang="ts">
  import type { Rollout } from './state-sentence.ts';

  const { rollout }: { rollout: Rollout } = $props();
  /** The most segments in the bar. More would be too thin to see. */
  const PARTS_MAX = 12;
  const parts = $derived(Math.min(rollout.wanted, PARTS_MAX));
  const partOf = (count: number): number => Math.floor((count / Math.max(1, rollout.wanted)) * parts);
</script>

<span class="rollout" aria-hidden="true">
  {#each { length: parts }, at (at)}
    <i class={{ served: at < partOf(rollout.served), starts: at >= partOf(rollout.served) && at < partOf(rollout.updated) }}></i>
  {/each}
</span>

<style>
  .rollout {
    display: inline-flex;
    gap: var(--s0h);
    width: 150px;
    height: 6px;
    align-self: center;
  }
  i {
    flex: 1;
    border-radius: 2px;
    background: var(--line);
  }
  .served {
    background: var(--accent);
  }
  .starts {
    background: none;
    box-shadow: inset 0 0 0 1.5px var(--accent);
  }
</style>

<!-- One button for each panel. The dock and the panel's own column both show them, each in its own style. -->
<script lang="ts">
  import { getViews } from '../../state/context.ts';
  import { inActiveLanguage } from '../../i18n/languages.ts';
  import { faultsOf } from '../../model/cluster-summary.ts';
  import { groupFaults } from '../../model/fault-groups.ts';
  import { mustHideFault } from '../../state/neutral.ts';
  import { PANELS } from './panels.ts';

  const { isDocked = false }: { isDocked?: boolean } = $props();
  const { lab, router, learning } = getViews();
  const open = $derived(router.panel);
  /** The dock is short of room, and the page's header opens the Cluster panel too. */
  const panels = $derived(PANELS.filter(({ name }) => router.reaches(name) && !(isDocked && name === 'cluster' && open !== name)));
  const faults = $derived(groupFaults([...lab.machines.keys()], lab.faults).length + faultsOf(lab.machines.values(), lab.pods.all).length);
</script>

{#each panels as { name, title } (name)}
  <button type="button" data-panel={name} aria-pressed={open === name} onclick={() => router.open(name)}
    >{inActiveLanguage(title)}{#if name === 'faults' && faults > 0 && !mustHideFault(learning)}&nbsp;<span class="count">{faults}</span
      >{/if}</button
  >
{/each}

<style>
  .count {
    display: inline-block;
    min-width: 17px;
    padding: 0 5px;
    border-radius: 9px;
    background: var(--warn-soft);
    color: var(--warn);
    font-weight: 600;
    line-height: 17px;
    text-align: center;
  }
</style>

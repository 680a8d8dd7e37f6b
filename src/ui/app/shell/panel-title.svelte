<!-- The text of a panel's tab. The Faults tab also shows the number of faults. -->
<script lang="ts">
  import { faultsOf } from '#diagnoses';
  import { getViews, type PanelEntry } from '../../state/context.ts';
  import { groupFaults } from '../../model/fault-groups.ts';
  import { mustHideFault } from '../../state/neutral.ts';

  const { panel }: { panel: PanelEntry } = $props();
  const { lab, learning } = getViews();
  const faults = $derived(groupFaults([...lab.machines.keys()], lab.faults).length + faultsOf(lab.machines.values(), lab.pods.all).length);
  const isCounted = $derived(faults > 0 && !mustHideFault(learning));
</script>

<span data-panel={panel.name}>{panel.title()}</span>
{#if panel.name === 'faults'}<b class={{ 'has-faults': isCounted }}>{isCounted ? faults : ''}</b>{/if}

<style>
  /* The number's space is always reserved, so that the other tabs don't move when a fault starts. */
  b {
    display: inline-block;
    width: 16px;
    margin-right: calc(-1 * var(--s1));
    text-align: center;
  }
  .has-faults {
    border-radius: var(--radius-small);
    background: var(--warn-soft);
    color: var(--warn);
  }
</style>

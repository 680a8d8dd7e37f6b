<!-- A machine's power button. It waits while the map shows a recording or a cluster that is still loading. -->
<script lang="ts">
  import type { MachineInfo } from '#lab';
  import Icon from '../../../components/icon.svelte';
  import { getViews } from '../../../state/context.ts';
  import { isOff } from './component-display.ts';
  import { powerLabel, setPower } from './power.ts';

  const { machine }: { machine: MachineInfo } = $props();
  const { lab, spotlight } = getViews();
  let isBusy = $state(false);
  const isPossible = $derived(!isBusy && lab.lab !== undefined && !lab.isResuming && !spotlight.replayed?.cluster);
  const label = $derived(powerLabel(machine.name, isOff(machine)));

  async function press(): Promise<void> {
    if (!isPossible) return;
    isBusy = true;
    await setPower(lab, machine.name, isOff(machine));
    isBusy = false;
  }
</script>

<button
  type="button"
  tabindex="-1"
  class:off={isOff(machine)}
  data-does="power"
  aria-label={label}
  title={label}
  aria-disabled={!isPossible}
  onclick={press}><Icon name="Power" /></button
>

<style>
  button {
    --icon: 13px;
    flex: none;
    display: grid;
    place-items: center;
    width: 24px;
    height: min(24px, var(--card-head));
    border-radius: 12px;
    background: var(--off);
    color: var(--ink);
    outline-offset: 0;
  }
  button:hover:not([aria-disabled='true']) {
    box-shadow: inset 0 0 0 1px currentColor;
  }
  .off {
    background: var(--bad);
    color: var(--panel);
  }
  [aria-disabled='true'] {
    cursor: default;
    opacity: 0.55;
  }
</style>

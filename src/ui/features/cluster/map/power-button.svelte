<!-- A machine's power button. It waits while the map shows a recording or a cluster that is still loading. -->
<script lang="ts">
  import type { MachineInfo } from '#lab';
  import Icon from '../../../components/icon.svelte';
  import { isOff } from './component-display.ts';
  import { getDrawing } from './drawing.ts';
  import { powerLabel, setPower } from './power.ts';

  const { machine }: { machine: MachineInfo } = $props();
  const { live, spotlight, powerBox } = getDrawing();
  const name = $derived(machine.name);
  let isBusy = $state(false);
  const isPossible = $derived(!isBusy && live?.lab.lab !== undefined && !live.lab.isResuming && !spotlight.replayed?.cluster);
  const label = $derived(powerLabel(machine.name, isOff(machine)));

  async function press(): Promise<void> {
    if (!live || !isPossible) return;
    isBusy = true;
    await setPower(live.lab, machine.name, isOff(machine));
    isBusy = false;
  }
</script>

<button
  type="button"
  tabindex="-1"
  class={{ off: isOff(machine) }}
  data-does={live && 'power'}
  aria-label={label}
  title={label}
  aria-disabled={live && !isPossible}
  onclick={press}
  {@attach powerBox?.(name)}
>
  <Icon name="Power" />
</button>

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

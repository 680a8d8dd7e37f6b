<!-- Invisible buttons on top of the power buttons that a still picture draws. The picture itself is one image, and takes no input. -->
<script lang="ts" module>
  export const powerBoxOf = (machine: string): string => `power/${machine}`;
</script>

<script lang="ts">
  import type { MachineInfo } from '#lab';
  import type { Boxes } from './boxes.svelte.ts';
  import { isOff } from './component-display.ts';
  import { powerLabel } from './power.ts';

  interface Props {
    machines: readonly MachineInfo[];
    boxes: Boxes;
    onPower: (machine: string, isOn: boolean) => void;
  }

  const { machines, boxes, onPower }: Props = $props();
</script>

{#each machines as machine (machine.name)}
  {const box = $derived(boxes.boxes.get(powerBoxOf(machine.name)))}
  {const label = $derived(powerLabel(machine.name, isOff(machine)))}
  {#if box}
    <button
      type="button"
      data-does="power"
      data-power-of={machine.name}
      aria-label={label}
      title={label}
      style:left="{box.x + box.width / 2}px"
      style:top="{box.y + box.height / 2}px"
      onclick={() => onPower(machine.name, isOff(machine))}
    ></button>
  {/if}
{/each}

<style>
  button {
    position: absolute;
    z-index: 3;
    width: 28px;
    height: 28px;
    border-radius: 50%;
    outline-offset: 0;
    translate: -50% -50%;
  }
  @media (hover: hover) {
    button:hover {
      box-shadow: inset 0 0 0 1.5px var(--ink);
    }
  }
  @media (pointer: coarse) {
    button {
      width: 44px;
      height: 44px;
    }
  }
</style>

<!-- The learner's workstation: the machine behind the terminal. It's the map's only tab stop. -->
<script lang="ts">
  import type { MachineInfo } from '#lab';
  import { stateStyle } from '#diagnoses';
  import { isSame } from '../../../state/router/route.ts';
  import type { Boxes } from './boxes.svelte.ts';
  import { getDrawing } from './drawing.ts';
  import Tile from './tile.svelte';

  const { machine, boxes, widthPx, heightPx }: { machine: MachineInfo; boxes: Boxes; widthPx: number; heightPx: number } = $props();
  const { spotlight, live } = getDrawing();
  const style = $derived(stateStyle(machine.state));
  const selection = $derived({ kind: 'machine', machine: machine.name } as const);
  const hasAddress = $derived(spotlight.shows('addresses') || isSame(live?.router.selection, selection));
  const serving = $derived(hasAddress ? [`kubectl · ${machine.address}`, 'kubectl'] : ['kubectl']);
  const boxName = $derived(machine.name);
</script>

<Tile
  item={{ machine: machine.name, isMachine: true, component: 'kubectl' }}
  {selection}
  kind="kubectl"
  tone={style.tone}
  names={[machine.name]}
  states={style.tone === 'serving' ? serving : [style.label]}
  spoken={style.tone === 'serving' ? `${serving[0]}, ${style.label}` : undefined}
  mark={style.mark}
  tabindex={0}
  {widthPx}
  {heightPx}
  {@attach boxes.box(boxName)}
/>

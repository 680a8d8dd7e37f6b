<!-- HAProxy with its ready backends, or keepalived or kube-vip with the virtual IP that it holds. -->
<script lang="ts">
  import type { MachineInfo } from '#lab';
  import { stateTexts } from '#texts/en/states.ts';
  import { backendsOf, isStandby, virtualIpsOf } from '#diagnoses';
  import type { ApiPath } from '../../../model/api-path.ts';
  import { backendsState } from './backends-state.ts';
  import { componentDisplay, isOff } from './component-display.ts';
  import { getDrawing } from './drawing.ts';
  import Tile from './tile.svelte';

  interface Props {
    machine: MachineInfo;
    name: string;
    path: ApiPath;
    widthPx: number;
    heightPx: number;
  }

  const { machine, name, path, widthPx, heightPx }: Props = $props();
  const drawing = getDrawing();
  const { component, style, kind } = $derived(componentDisplay(machine, name));
  const addresses = $derived(virtualIpsOf(component).join(', '));
  const backends = $derived(style.tone === 'serving' ? backendsOf(component) : undefined);
  const ofBackends = $derived(backends && backendsState(backends, machine.name, path, drawing.cluster, drawing.live?.lab.isStarting));
  const states = $derived.by(() => {
    if (style.tone !== 'serving') return [style.label];
    if (ofBackends) return ofBackends.states;
    if (addresses) return [addresses, 'IP'];
    return [isStandby(component) ? stateTexts().standby : style.label];
  });
  const stateMark = $derived(addresses ? 'Crown' : (ofBackends?.mark ?? style.mark));
</script>

<Tile
  class={[addresses !== '' && 'acts', ofBackends?.isUnaware && 'unaware']}
  item={{ machine: machine.name, component: name }}
  selection={{ kind: 'component', machine: machine.name, component: name }}
  {kind}
  tone={style.tone}
  names={[name]}
  states={isOff(machine) ? [] : states}
  spoken={states[0]}
  mark={isOff(machine) ? '' : stateMark}
  usual={['IP', '3/3']}
  title="{name}: {states[0]}"
  {widthPx}
  {heightPx}
/>

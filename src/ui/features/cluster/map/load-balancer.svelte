<!--
  The API's endpoint: the lab's load balancer with what it believes about the API servers, or else the address that clients use, with the
  machine that has it.
-->
<script lang="ts">
  import { healthyBackends, stateStyle } from '#diagnoses';
  import { mapTexts } from '#texts/en/map.ts';
  import { holdersOf, isSplit, type ApiPath } from '../../../model/api-path.ts';
  import { isSame } from '../../../state/router/route.ts';
  import { backendsState } from './backends-state.ts';
  import type { Boxes } from './boxes.svelte.ts';
  import { isOff } from './component-display.ts';
  import { getDrawing } from './drawing.ts';
  import PowerButton from './power-button.svelte';
  import { mayUsePower, POWER_PX } from './power.ts';
  import Tile from './tile.svelte';

  const { path, boxes, widthPx, heightPx }: { path: ApiPath; boxes: Boxes; widthPx: number; heightPx: number } = $props();
  const drawing = getDrawing();
  const holders = $derived(holdersOf(path).map(({ machine }) => machine));
  const name = $derived(holders[0] ?? '');
  const machine = $derived(drawing.cluster.machines.get(name));
  const style = $derived(stateStyle(machine?.state ?? 'down'));
  const texts = $derived(mapTexts().balancer);
  const selection = $derived({ kind: 'machine', machine: name } as const);
  const common = $derived({ selection, kind: 'load-balancer', tone: style.tone, widthPx, heightPx } as const);
  const kindNames: Partial<Record<ApiPath['kind'], string>> = $derived({ virtual: texts.virtualIp, unknown: texts.unknown });
  const hasAddress = $derived(drawing.spotlight.shows('addresses') || isSame(drawing.live?.router.selection, selection));
</script>

{#if path.kind === 'lab' && machine}
  {const believed = $derived(healthyBackends(drawing.cluster.machines.values()))}
  {const ofBackends = $derived(
    style.tone === 'serving' ? backendsState(believed, name, path, drawing.cluster, drawing.live?.lab.isStarting) : undefined,
  )}
  {const hasPower = $derived(mayUsePower(drawing))}
  <Tile
    {...common}
    class={['balancer', ofBackends?.isUnaware && 'unaware', isOff(machine) && 'is-off']}
    item={{ machine: name, isMachine: true, component: 'load-balancer' }}
    names={hasAddress ? [`${texts.name} ${path.address}:6443`, texts.name] : [texts.name]}
    states={ofBackends?.states ?? [style.label]}
    spoken={ofBackends?.isUnaware === false ? texts.serversReady(believed.healthy, believed.all) : undefined}
    mark={ofBackends?.mark ?? style.mark}
    endPx={hasPower ? POWER_PX : 0}
    {@attach boxes.box('/endpoint')}
  />
  {#if hasPower}<div><PowerButton {machine} /></div>{/if}
{:else}
  {const address = $derived(path.server ?? path.address)}
  <Tile
    {...common}
    class={['balancer endpoint', isSplit(path) && 'unaware']}
    item={{ machine: name, component: 'load-balancer' }}
    names={[`${kindNames[path.kind] ?? texts.endpoint} ${address}`, address, path.address]}
    states={[machine ? texts.on(holders.join(', ')) : texts.noHolder]}
    mark={isSplit(path) ? 'TriangleAlert' : ''}
    disabled={!machine}
    {@attach boxes.box('/endpoint')}
  />
{/if}

<style>
  div {
    position: absolute;
    z-index: 1;
    top: 50%;
    right: var(--s1h);
    translate: 0 -50%;
  }
</style>

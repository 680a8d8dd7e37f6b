<!-- A component that the step points at, in the compact cluster view. The workstation and the load balancer are such tiles too. -->
<script lang="ts">
  import type { MachineInfo } from '#lab';
  import { mapTexts } from '#texts/en/map.ts';
  import { componentLabel, stateStyle } from '#diagnoses';
  import Icon from '../../../../components/icon.svelte';
  import KindIcon from '../../../../components/kind-icon.svelte';
  import type { MapItem } from '../../../../model/spots.ts';
  import { getViews } from '../../../../state/context.ts';
  import { componentDisplay } from '../../map/component-display.ts';
  import SpotBadge from '../../map/spot-badge.svelte';
  import { longName } from '../../map/spot-label.ts';
  import SpotNote from '../../map/spot-note.svelte';

  /** With `isBrief`, it has no note and no ordinary state. */
  const { machine, item, isBrief = false }: { machine: MachineInfo; item: MapItem; isBrief?: boolean } = $props();
  const { router, spotlight } = getViews();
  const component = $derived(item.component!);
  const display = $derived(componentDisplay(machine, component));
  const style = $derived(item.isMachine ? stateStyle(machine.state) : display.style);
  const label = $derived(item.isMachine ? style.label : componentLabel(display.component));
  const isServing = $derived(style.tone === 'serving');
  const spot = $derived(spotlight.at(item));
  const select = (): void =>
    router.select(item.isMachine ? { kind: 'machine', machine: machine.name } : { kind: 'component', machine: machine.name, component });
</script>

<button
  type="button"
  class={[
    'part-tile',
    style.tone,
    { hatched: !isServing && style.tone !== 'waiting', displaced: display.isDisplaced, stacked: item.isMachine },
  ]}
  style:--hue={display.hue}
  data-spot={spot?.look}
  data-thing={item.isMachine ? 'machine' : 'component'}
  data-machine={machine.name}
  data-component={component}
  onclick={select}
>
  <KindIcon kind={display.kind} isQuiet={!isServing || spot?.look === 'quiet'} />
  <b class="truncated">{component === 'kubectl' ? machine.name : longName(component)}</b>
  {#if !item.isMachine}<span class="visually-hidden">{mapTexts().parts.on(machine.name)}</span>{/if}
  <span class="state soft flex-row">
    <Icon name={display.acts ? 'Crown' : style.mark} />
    <SpotNote spot={isBrief ? undefined : spot} keepsState={!isServing}>
      <span class={['truncated', { 'visually-hidden': isBrief && isServing }]}>{label}</span>
    </SpotNote>
  </span>
  <SpotBadge {spot} />
</button>

<style>
  button {
    --kind-icon: 16px;
    display: flex;
    align-items: center;
    gap: 0 5px;
    min-width: 0;
    padding: 2px 6px 2px 2px;
    border-radius: 6px;
  }
  b {
    font-weight: 600;
  }
  .state {
    flex: 1 1 0;
    justify-content: flex-end;
    gap: 3px;
    min-width: 12px;
    text-align: right;
  }
  .failed .state {
    color: var(--bad);
  }
  .stacked {
    flex: 1;
    display: grid;
    grid-template: 'icon name' 16px 'icon state' 16px / auto minmax(0, 1fr);
    align-content: center;
    padding: 0 8px 0 6px;
    border-radius: var(--radius-small);
  }
  .stacked > :global(.kind-icon) {
    grid-area: icon;
  }
  .stacked .state {
    justify-content: flex-start;
    text-align: left;
  }
</style>

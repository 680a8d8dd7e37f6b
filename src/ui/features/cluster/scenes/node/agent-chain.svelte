<!-- Draws a node's chain of calls: the kubelet calls containerd through the CRI, and containerd runs the CNI plugin. -->
<script lang="ts">
  import type { MachineInfo, nodeInside } from '#lab';
  import { nodeSceneTexts } from '#texts/en/node-scene.ts';
  import { getViews } from '../../../../state/context.ts';
  import { componentDisplay } from '../../map/component-display.ts';
  import { isSame } from '../../../../state/router/route.ts';
  import Icon from '../../../../components/icon.svelte';
  import KindIcon from '../../../../components/kind-icon.svelte';
  import SceneNote from '../parts/scene-note.svelte';
  import { sceneLook } from '../parts/scene-spots.ts';
  import { lookOf } from '../../../../components/component-kinds.ts';

  const { machine, runtime }: { machine: MachineInfo; runtime: nodeInside.Runtime | undefined } = $props();
  const { router, spotlight } = getViews();
  const texts = $derived(nodeSceneTexts().agents);
  const isServing = (name: string): boolean => componentDisplay(machine, name).style.tone === 'serving';
</script>

{#snippet agent(component: 'kubelet' | 'containerd')}
  {const { style } = $derived(componentDisplay(machine, component))}
  {const selection = $derived({ kind: 'component', machine: machine.name, component } as const)}
  {const item = $derived({ machine: machine.name, component })}
  <button
    type="button"
    tabindex="-1"
    class={['box agent flex-column', { trouble: style.tone !== 'serving' && style.tone !== 'waiting', hatched: style.tone === 'frozen' }]}
    style:--hue={lookOf(component).hue}
    data-thing="component"
    data-machine={machine.name}
    data-component={component}
    data-spot={sceneLook(spotlight, item)}
    aria-pressed={isSame(router.selection, selection)}
    onclick={() => router.select(selection)}
  >
    <b><KindIcon kind={component} /> {component}</b>
    {#if style.tone !== 'serving'}<span class="status"><Icon name={style.mark} /> {style.label}</span>{/if}
    <SceneNote {item}>
      {#if style.tone === 'serving'}<span class="caption">{texts[component]}</span>{/if}
    </SceneNote>
  </button>
{/snippet}

{#snippet call(name: string, meaning: string, isWorking: boolean)}
  <div class={['call', { broken: !isWorking }]}><abbr title={meaning}>{name}</abbr></div>
{/snippet}

<div class="chain">
  {@render agent('kubelet')}
  {@render call('CRI', 'Container Runtime Interface', isServing('kubelet') && isServing('containerd'))}
  {@render agent('containerd')}
  {@render call('CNI', 'Container Network Interface', isServing('containerd') && !runtime?.networkProblem)}
  <div class={['box agent flex-column', { trouble: runtime?.networkProblem }]} title={runtime?.networkProblem}>
    <b>{texts.cniName}</b>
    {#if runtime?.networkProblem}<span class="status"><Icon name="X" /> {texts.notConfigured}</span>
    {:else}<span class="caption">{texts.cni}</span>{/if}
  </div>
</div>

<style>
  .chain {
    display: grid;
    grid-template-columns: var(--chain);
  }
  .agent {
    justify-content: center;
    align-items: center;
    padding: 5px var(--s0h);
    border-color: var(--hue, var(--line));
    background-color: color-mix(in srgb, var(--hue, var(--line-control)) 8%, var(--panel));
    text-align: center;
  }
  @container node (max-width: 399.98px) {
    .agent :global(.kind-icon) {
      display: block;
      margin-inline: auto;
    }
  }
  .call {
    position: relative;
    align-self: start;
    height: calc(50% + 1px);
    display: flex;
    justify-content: center;
    align-items: end;
    padding: 0 var(--s1h) 1px 0;
    border-bottom: 1.5px solid;
    font-weight: 600;
    line-height: 14px;
  }
  .call::after {
    content: '';
    position: absolute;
    right: 0;
    bottom: -4.5px;
    border: 4px solid transparent;
    border-left: 7px solid;
    border-right: 0;
  }
  .broken {
    border-bottom-style: dashed;
    color: var(--warn);
  }
  abbr {
    text-decoration: none;
  }
</style>

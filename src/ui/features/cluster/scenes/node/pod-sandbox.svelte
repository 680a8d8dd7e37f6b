<!-- A pod's sandbox with its containers and volumes, and labeled arrows from the components that act on it. -->
<script lang="ts">
  import type { MachineInfo } from '#lab';
  import { nodeSceneTexts } from '#texts/en/node-scene.ts';
  import { getViews } from '../../../../state/context.ts';
  import { componentDisplay } from '../../map/component-display.ts';
  import { stateText } from '../../state-chart/texts.ts';
  import { isSame } from '../../../../state/router/route.ts';
  import ContainerBox from './container-box.svelte';
  import type { PodView } from './node-pods.ts';
  import PodVolumes from './pod-volumes.svelte';
  import KindIcon from '../../../../components/kind-icon.svelte';
  import SceneNote from '../parts/scene-note.svelte';
  import { sceneLook } from '../parts/scene-spots.ts';

  const { machine, pod }: { machine: MachineInfo; pod: PodView } = $props();
  const { router, spotlight } = getViews();
  const texts = $derived(nodeSceneTexts());
  const { sandbox } = $derived(pod);
  const selection = $derived({ kind: 'pod', key: pod.key } as const);
  const item = $derived({ machine: machine.name, pod: pod.name });
  const hasProbes = $derived(pod.containers.some(({ probes }) => probes.length > 0));
  const isDown = (name: string): boolean => componentDisplay(machine, name).style.tone !== 'serving';
</script>

<div class={['below', { probed: hasProbes, unattended: isDown('kubelet') }]}>
  <div class="wires" aria-hidden="true">
    <span class="probes">{hasProbes ? texts.wires.probes : ''}</span>
    <span class={['wire creates', { broken: isDown('containerd') }]}><i>{texts.wires.creates}</i></span>
    {#if !sandbox?.isOnHostNetwork}<span class={['wire assigns', { broken: isDown('containerd') }]}><i>{texts.wires.assigns}</i></span>{/if}
  </div>
  <div
    class={['sandbox', { absent: !sandbox?.isRunning }]}
    data-spot={sceneLook(spotlight, item)}
    role="group"
    aria-label="{texts.sandbox.title} {pod.name}"
  >
    <div class="title">
      <b><KindIcon kind="pod" /> {texts.sandbox.title}</b>
      {#if pod.isInApi}
        <button
          type="button"
          tabindex="-1"
          class="mono"
          data-thing="pod"
          data-machine={machine.name}
          data-pod={pod.key}
          aria-pressed={isSame(router.selection, selection)}
          onclick={() => router.select(selection)}
        >
          {pod.name}
        </button>
      {:else}<span class="mono">{pod.name}</span>{/if}
      {#if pod.isStatic}<span class="soft">{texts.sandbox.isStatic}</span>
      {:else if !pod.isInApi}<span class="soft">{texts.sandbox.notInApi}</span>{/if}
      <SceneNote {item} />
    </div>
    {#if sandbox?.isRunning}
      <div class="box pause">
        <b>{texts.sandbox.pauseName}</b>
        <span class="caption">{sandbox.isOnHostNetwork ? texts.sandbox.pauseOnHost : texts.sandbox.pause}</span>
        <b class="mono">{sandbox.isOnHostNetwork ? texts.sandbox.hostAddress(machine.address) : sandbox.ip}</b>
      </div>
    {:else}
      <p class="box pause gone">
        {sandbox ? texts.sandbox.stopped : texts.sandbox.none}
        {pod.stage?.startsWith('pending') ? stateText('pod', pod.stage)[2] : ''}
      </p>
    {/if}
    <div class="containers">
      {#each pod.containers as container (container.name)}<ContainerBox node={machine.name} pod={pod.key} {container} />{/each}
    </div>
    {#if pod.volumes.length > 0}<PodVolumes volumes={pod.volumes} hasSeveralContainers={pod.containers.length > 1} />{/if}
  </div>
</div>

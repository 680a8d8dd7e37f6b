<!-- Draws one node's agents and pods. It polls the node twice a second while visible, and redraws only when something has changed. -->
<script lang="ts">
  import './node-scene.css';
  import { untrack } from 'svelte';
  import type { MachineInfo } from '#lab';
  import { nodeSceneTexts } from '#texts/en/node-scene.ts';
  import { reasonOf } from '#texts/reason-of.ts';
  import { diagnosePod, isTroubled } from '#diagnoses';
  import { getViews } from '../../../../state/context.ts';
  import { moveByArrow } from '../../map/arrow-keys.ts';
  import MenuHost from '../../map/menu-host.svelte';
  import { MachineFeed } from '../../../../state/lab/machine-feed.svelte.ts';
  import { followDiagnoses } from '../../../../state/diagnoses.svelte.ts';
  import { steady } from '../../../../state/updates/steady.ts';
  import SceneHeadline from '../../map/scene-headline.svelte';
  import AgentChain from './agent-chain.svelte';
  import { choosePod } from './choices.ts';
  import ContainerChart from './container-chart.svelte';
  import NodeHead from './node-head.svelte';
  import { nodeHeadline } from './node-headline.ts';
  import { nodePods } from './node-pods.ts';
  import { readNode } from './node-reading.ts';
  import PodChoices from './pod-choices.svelte';
  import PodSandbox from './pod-sandbox.svelte';
  import UnscheduledPods from './unscheduled-pods.svelte';

  const { machine, machines }: { machine: MachineInfo; machines: readonly MachineInfo[] } = $props();
  const { lab, router } = getViews();
  /** Below this height, the captions are hidden. */
  const LOW_PX = 400;
  let frame = $state<HTMLElement>();
  let heightPx = $state(0);
  const texts = $derived(nodeSceneTexts());
  const node = $derived(machine.name);
  const canAnswer = $derived(machine.state === 'running' || machine.state === 'frozen');
  // Create a new feed for each node and each boot, so that an old reading is never drawn.
  const feed = $derived((void node, void lab.spec, canAnswer ? new MachineFeed(readNode) : undefined));
  const isVisible = $derived(heightPx > 0);
  const reading = $derived(feed?.value);
  const inApi = $derived(lab.pods.all.filter(({ spec }) => spec.nodeName === node));
  const pods = $derived.by(steady(() => (reading ? nodePods(reading, inApi, machine) : [])));
  const pod = $derived(choosePod(router.scene, pods));
  const diagnoses = followDiagnoses(getViews());
  const diagnosis = $derived.by(() => {
    // Skip the diagnosis if the machine, the kubelet or the runtime is down. The scene has its own headlines for those cases.
    if (nodeHeadline(machine, pods, undefined)) return undefined;
    const shown = lab.pods.items.get(pod?.key ?? router.scene.pod ?? '');
    if (shown && isTroubled(shown)) return diagnoses.from((facts) => diagnosePod(shown, facts)[0]);
    return router.scene.pod ? undefined : diagnoses.of({ kind: 'Node', name: node })[0];
  });
  const notice = $derived.by(() => {
    if (lab.isPast) return texts.notRecorded;
    if (machine.state !== 'running' && machine.state !== 'frozen') return texts.machineStates[machine.state](node);
    if (feed?.error !== undefined) return texts.notRead(reasonOf(feed.error));
    if (!reading) return texts.loading;
    return pod ? undefined : router.scene.pod === undefined ? texts.noPods(node) : texts.noSuchPod(router.scene.pod, node);
  });

  $effect(() => {
    const current = feed;
    return isVisible ? untrack(() => current?.start(lab, node)) : undefined;
  });

  function takeKey(event: KeyboardEvent & { currentTarget: HTMLElement }): void {
    if (event.key === 'Escape' && router.selection) router.deselect();
    else moveByArrow(event);
  }
</script>

<SceneHeadline now={nodeHeadline(machine, pods, pod) ?? texts.inside(node)} neutral={texts.inside(node)} {diagnosis} />
<section class={['node-scene', { low: heightPx < LOW_PX }]} aria-label={texts.inside(node)} data-pane bind:clientHeight={heightPx}>
  <div class="node-room">
    <!-- svelte-ignore a11y_no_static_element_interactions (the keys are those of the controls in it) -->
    <div
      class={['node-card', { hatched: machine.state !== 'running' && machine.state !== 'booting' }]}
      bind:this={frame}
      onkeydown={takeKey}
    >
      <NodeHead {machine} {machines} />
      <AgentChain {machine} runtime={reading?.runtime} />
      {#if pod && notice === undefined}<PodSandbox {machine} {pod} />{:else}<p class="placeholder">{notice}</p>{/if}
      {#if pods.length > 0}<PodChoices {node} {pods} shown={pod} />{/if}
    </div>
    <UnscheduledPods />
  </div>
  {#if pod && notice === undefined}{#key pod.key}<ContainerChart {node} {pod} scene={frame} />{/key}{/if}
  {#if frame}<MenuHost surface={frame} />{/if}
</section>

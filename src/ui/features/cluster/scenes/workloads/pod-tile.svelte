<!-- Shows a pod, or several in the same state, with their labels and any failing probe. -->
<script lang="ts">
  import { controlPlaneSceneTexts } from '#texts/en/control-plane-scenes.ts';
  import { keyOf, podStatusLabel, podTone, type EventObject, type PodObject } from '#diagnoses';
  import { isLit, podItem } from '../../../../model/spots.ts';
  import { getViews } from '../../../../state/context.ts';
  import { withholdsDiagnoses } from '../../../../state/neutral.ts';
  import SpotNote from '../../map/spot-note.svelte';
  import Outcome from '../parts/outcome.svelte';
  import { shortList } from '../parts/short-list.ts';
  import { failingProbeOf, labelsOf } from './workload-facts.ts';
  import KindIcon from '../../../../components/kind-icon.svelte';

  const LABELS_MAX = 3;
  const MESSAGE_MAX = 200;

  const { pods, probeEvents }: { pods: readonly PodObject[]; probeEvents: readonly EventObject[] } = $props();
  const { router, learning, spotlight } = getViews();
  const texts = $derived(controlPlaneSceneTexts().workloads);
  const pod = $derived(pods[0]!);
  const probe = $derived(failingProbeOf(pod, probeEvents));
  const tone = $derived(pod.metadata.deletionTimestamp ? 'waiting' : podTone(pod));
  const label = $derived(podStatusLabel(pod));
  const isUnready = $derived(label === 'Running' && tone !== 'ready');
  const spot = $derived(pods.map((each) => spotlight.at(podItem(each))).find(isLit));
  const isFaulty = $derived(tone === 'bad' || isUnready);
</script>

<button
  type="button"
  class={['tile', { good: tone === 'ready', faulty: isFaulty }]}
  data-spot={spot?.look}
  onclick={() => router.select({ kind: 'pod', key: keyOf(pod) })}
>
  {#if pods.length > 1}<b><KindIcon kind="pod" /> {texts.pods(pods.length)}</b>
  {:else}
    <span><KindIcon kind="pod" /> <code>{pod.metadata.name}</code></span>
    <span class="soft">{pod.spec.nodeName ? texts.on(pod.spec.nodeName) : texts.noNode}</span>
  {/if}
  <code class="soft">{shortList(labelsOf(pods), LABELS_MAX)}</code>
  <span class="status">
    {#if tone === 'waiting' && !isFaulty}<span>{label}</span>
    {:else}<Outcome isGood={!isFaulty} text={isUnready ? `${label}, ${texts.notReady}` : label} />{/if}
    <SpotNote {spot} />
  </span>
  {#if probe && !withholdsDiagnoses(learning)}<span data-probe>{probe.slice(0, MESSAGE_MAX)}</span>{/if}
  {#if spot?.noted}<span class="visually-hidden">{spot.noted.note}</span>{/if}
</button>

<style>
  .status {
    display: flex;
    gap: var(--s2);
    min-width: 0;
  }
  .status > :global(.spot-note) {
    --ink: var(--accent);
    text-align: right;
  }
</style>

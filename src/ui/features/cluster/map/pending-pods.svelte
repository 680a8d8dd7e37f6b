<!-- The pods that have no node yet, in a tray of their own below the machines. -->
<script lang="ts">
  import { clusterSceneTexts } from '#texts/en/cluster-scene.ts';
  import { keyOf, type PodObject } from '#diagnoses';
  import KindIcon from '../../../components/kind-icon.svelte';
  import { podItem } from '../../../model/spots.ts';
  import { getViews } from '../../../state/context.ts';
  import { spokenSpot } from './component-display.ts';

  const { pods }: { pods: readonly PodObject[] } = $props();
  const { router, spotlight } = getViews();
  const DRAWN_MAX = 3;
  /** The most pods to name in the tooltip and for screen readers. */
  const NAMES_MAX = 50;
  const texts = $derived(clusterSceneTexts());
  const names = $derived(pods.slice(0, NAMES_MAX).map(({ metadata }) => metadata.name));
  const sentence = $derived(texts.legend.pending(pods.length, names.join(', ')));
</script>

<div class="tray flex-row" title={sentence}>
  <p class="visually-hidden" role="status">{sentence}</p>
  <KindIcon kind="pod" />
  <b aria-hidden="true">{texts.strip.noNode}</b>
  {#each pods.slice(0, DRAWN_MAX) as pod (keyOf(pod))}
    {const spot = $derived(spotlight.at(podItem(pod)))}
    <button
      type="button"
      class="truncated"
      data-spot={spot?.look}
      aria-label={pod.metadata.name + spokenSpot(spot)}
      onclick={() => router.select({ kind: 'pod', key: keyOf(pod) })}
    >
      {pod.metadata.name}
    </button>
  {/each}
  {#if pods.length > DRAWN_MAX}<span aria-hidden="true">+{pods.length - DRAWN_MAX}</span>{/if}
</div>

<style>
  .tray {
    position: relative;
    gap: var(--s1h);
    min-width: 0;
    height: 28px;
    padding: 0 var(--s1h);
    border-radius: var(--radius-small);
    background: var(--warn-soft);
    color: var(--warn);
    overflow: hidden;
  }
  b {
    font-weight: 600;
  }
  button {
    min-width: 48px;
    height: 24px;
    padding: 0 5px;
    border: 1.5px dashed var(--warn);
    border-radius: var(--radius-cell);
    background: var(--panel);
    color: var(--ink);
    font-family: var(--mono);
    outline-offset: -2px;
  }
  @container scene (max-width: 599.98px) {
    .tray > :global(.kind-icon) {
      display: none;
    }
  }
</style>

<!-- What the map can't show on a machine: that its pods may be out of date, or the pods that have no node. -->
<script lang="ts">
  import { clusterSceneTexts } from '#texts/en/cluster-scene.ts';
  import { hasLostApi, type PodObject } from '#diagnoses';
  import { announceText } from '../../../components/announce.ts';
  import Icon from '../../../components/icon.svelte';
  import { getViews } from '../../../state/context.ts';
  import PendingPods from './pending-pods.svelte';

  const { pending }: { pending: readonly PodObject[] } = $props();
  const { lab } = getViews();
</script>

{#if hasLostApi(lab.pods, lab.machines.values())}
  <p class="wrong" title={lab.pods.problem} {@attach announceText}><Icon name="X" /> {clusterSceneTexts().legend.unheard}</p>
{:else if pending.length > 0}
  <PendingPods pods={pending} />
{/if}

<style>
  p {
    color: var(--warn);
    line-height: 15px;
    white-space: normal;
  }
</style>
